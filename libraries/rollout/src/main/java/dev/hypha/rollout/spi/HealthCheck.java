package dev.hypha.rollout.spi;

import java.util.Optional;

/// Asks one instance whether it is healthy. The driver asks all instances at once, each on a virtual thread, and
/// repeats this until all pass in the same poll.
@FunctionalInterface
public interface HealthCheck {

    /// Checks an instance. It is interrupted after `health.timeout`.
    ///
    /// @param instance one of `health.instances`
    /// @return what is wrong, or empty if it is healthy
    /// @throws Exception counts as unhealthy
    Optional<String> problem(String instance) throws Exception;
}
