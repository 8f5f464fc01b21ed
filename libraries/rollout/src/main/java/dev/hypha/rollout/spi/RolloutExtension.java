package dev.hypha.rollout.spi;

import dev.hypha.text.Options;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;

/// Adds parts to the drivers of rollouts. Give it to the builder of a driver, or list it in
/// `META-INF/services/dev.hypha.rollout.spi.RolloutExtension`. All nodes that drive need the same ones.
@FunctionalInterface
public interface RolloutExtension {

    /// Registers the parts, once for each driver.
    ///
    /// @param registry takes them; a later part replaces an earlier one of the same name
    void extend(Registry registry);

    /// The parts of a driver. Their factories are called at submission, to check the options, and again before each
    /// use. So a factory must only read its options.
    interface Registry {
        /// Adds a kind of step.
        ///
        /// @param type the value of a step's `type`
        /// @param factory creates the step for one tenant
        /// @return this
        Registry step(String type, Function<Options, Step> factory);

        /// Adds a kind of health check.
        ///
        /// @param type the value of `health.type`
        /// @param factory creates the check for one tenant
        /// @return this
        Registry health(String type, Function<Options, HealthCheck> factory);

        /// Adds a store for the step `set-configuration`.
        ///
        /// @param scheme the beginning of its targets, without the colon
        /// @param store the store
        /// @return this
        Registry configuration(String scheme, ConfigurationStore store);

        /// Adds a factory of stages. It runs once, at submission, and the plan stores its result.
        ///
        /// @param type the value of a stage's `type`
        /// @param factory returns the stages; `${...}` in its options is replaced later, for each tenant
        /// @return this
        Registry stages(String type, Function<Options, List<Stage>> factory);

        /// Lets a step read a document that one of its options names, within `rollout.allow`. Call it in the step's
        /// factory.
        ///
        /// @param options those of the step, which get a problem if the address is not allowed
        /// @param key the option with a path, or an address of one of the stores
        /// @return reads the document at each call; empty if it does not exist
        default Callable<Optional<byte[]>> document(Options options, String key) {
            options.problem(key, "names a document, which a step of a unit cannot read through the driver");
            return Optional::empty;
        }
    }
}
