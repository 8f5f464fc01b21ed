package dev.hypha.spring.internal;

import dev.hypha.durable.Durable;
import dev.hypha.durable.internal.ApplicationSchedules;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spring.HyphaRuntime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;

/// Opens the store right after the node has started, or when a call that arrives earlier needs it.
final class ManagedDurable implements SmartLifecycle {
    private final DurableLauncher launcher;
    private final ObjectProvider<ManagedRuntime> runtime;
    private final DurableStoreChoice store;
    private final Supplier<List<DeclaredSchedule>> schedules;
    private final List<Consumer<ApplicationSchedules>> checks = new CopyOnWriteArrayList<>();
    private volatile @Nullable Durable durable;
    private volatile @Nullable BackgroundLoop watch;
    private boolean wasStarted;

    ManagedDurable(
            DurableLauncher launcher,
            ObjectProvider<ManagedRuntime> runtime,
            DurableStoreChoice store,
            Supplier<List<DeclaredSchedule>> schedules) {
        this.store = store;
        this.runtime = runtime;
        this.schedules = schedules;
        this.launcher = launcher;
    }

    private Durable launched() {
        Durable known = durable;
        return known != null ? known : launch();
    }

    private synchronized Durable launch() {
        if (durable == null) {
            durable = launcher.launch();
        }
        return durable;
    }

    /// The bean, which exists before the node does.
    Durable standIn() {
        return StandIn.of(Durable.class, this::launched);
    }

    /// Adds a check of the stored schedules, which runs once after each start.
    void whenStoreAnswers(Consumer<ApplicationSchedules> check) {
        checks.add(check);
    }

    @Override
    public synchronized void start() {
        if (wasStarted) {
            durable = null; // a context that starts again has a new node
        }
        wasStarted = true;
        List<DeclaredSchedule> declared = schedules.get();
        runtime.ifAvailable(node -> {
            var _ = launched();
            watch = DurableStoreWatch.start(node, store, declared, checks);
        });
    }

    /// The store closes with the node, after its drain.
    @Override
    public void stop() {
        Optional.ofNullable(watch).ifPresent(BackgroundLoop::close);
        watch = null;
    }

    @Override
    public boolean isRunning() {
        return watch != null;
    }

    @Override
    public boolean isPauseable() {
        return false;
    }

    @Override
    public int getPhase() {
        return HyphaRuntime.PHASE + 1;
    }
}
