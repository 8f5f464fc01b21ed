package dev.hypha.spring.internal;

import dev.hypha.cluster.ClusterConfig;
import java.time.Duration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;

/// The checked properties below `hypha`.
///
/// @param config those that every runtime has
/// @param failFast whether the application's start fails if the node does not become ready
/// @param readyTimeout how long calls of other nodes wait for the application to become ready
public record HyphaSettings(ClusterConfig config, boolean failFast, Duration readyTimeout) {
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(30);

    /// Reads the properties, and throws a [dev.hypha.cluster.ConfigException] with all their mistakes.
    public static HyphaSettings of(ConfigurableEnvironment environment) {
        return new HyphaSettings(
                new PropertyReader(environment).read(),
                Binder.get(environment).bind("hypha.fail-fast", Boolean.class).orElseGet(() -> false),
                Binder.get(environment)
                        .bind("hypha.ready-timeout", Duration.class)
                        .orElseGet(() -> READY_TIMEOUT));
    }
}
