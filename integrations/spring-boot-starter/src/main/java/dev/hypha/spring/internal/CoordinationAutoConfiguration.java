package dev.hypha.spring.internal;

import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.ValueType;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/// Provides [Coordination] if the application has that library, and the starter provides its runtime.
@AutoConfiguration(afterName = "dev.hypha.spring.HyphaAutoConfiguration")
@ConditionalOnClass(Coordination.class)
@ConditionalOnBean(ManagedRuntime.class)
public final class CoordinationAutoConfiguration {
    CoordinationAutoConfiguration() {}

    /// Constructors may ask it for registers, which need the node only when they are used.
    @Bean
    @ConditionalOnMissingBean
    Coordination hyphaCoordination(ObjectProvider<ManagedRuntime> runtime) {
        Supplier<Coordination> started = () -> Coordination.of(runtime.getObject());
        return StandIn.of(
                Coordination.class,
                started,
                (method, arguments) -> method.getName().equals("registers")
                                && !runtime.getObject().isRunning()
                        ? Optional.of(StandIn.of(Registers.class, () -> registers(started.get(), arguments)))
                        : Optional.empty());
    }

    private static Registers<?> registers(Coordination coordination, Object[] arguments) {
        String space = (String) arguments[0];
        return arguments[1] instanceof Class<?> type
                ? coordination.registers(space, type)
                : coordination.registers(space, (ValueType<?>) arguments[1]);
    }
}
