package dev.hypha.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.ReadinessState;

/// The availability of an application that takes traffic only while its node is ready.
record NodeAvailability(ApplicationAvailability application, ObjectProvider<HyphaRuntime> runtime)
        implements ApplicationAvailability {
    @Override
    public ReadinessState getReadinessState() {
        return runtime.stream().allMatch(node -> node.whyNotReady().isEmpty())
                ? application.getReadinessState()
                : ReadinessState.REFUSING_TRAFFIC;
    }

    @Override
    public <S extends AvailabilityState> S getState(Class<S> type, S otherwise) {
        return application.getState(type, otherwise);
    }

    @Override
    public <S extends AvailabilityState> @Nullable S getState(Class<S> type) {
        return application.getState(type);
    }

    @Override
    public <S extends AvailabilityState> @Nullable AvailabilityChangeEvent<S> getLastChangeEvent(Class<S> type) {
        return application.getLastChangeEvent(type);
    }
}
