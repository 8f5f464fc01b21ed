package dev.hypha.core.internal.bridge;

import dev.hypha.Failure;
import dev.hypha.spi.ProcessClass;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Starts child processes for the calls in a node's queue, and lends them. The methods run under the lock of that
/// queue, so they neither block nor call the node.
public interface ChildSupply {
    /// A larger amount of a resource is a quantity, such as bytes, whose parts nobody tells apart.
    int UNITS_MAX = 1_024;

    /// What a call needs of a child. It is valid during one method.
    interface Order {
        ProcessClass owner();

        /// What the call requires.
        Map<String, Long> resources();

        /// The units of a resource that other calls hold, and not by a child that keeps them.
        Set<Integer> heldUnits(String resource);

        /// The result may be kept, and may take long.
        Supplier<RelayedCall.Code> code();

        /// Runs an action when the unit of the call is unloaded; never for the class path.
        void whenUnloaded(Runnable action);
    }

    /// What lets a call leave the queue.
    sealed interface Grant {}

    /// A ready child, which is reserved for one call.
    non-sealed interface Lease extends Grant {
        /// The units of resources that the child keeps, and that its call must therefore hold.
        Map<String, List<Integer>> units();

        /// Gives back a child that was not used.
        void cancel();
    }

    /// The node has no such child, and cannot start one. The call goes to another node, if there is one.
    ///
    /// @param isTemporary whether the call should wait for a later start if all nodes refuse it
    record Refusal(Failure.Threw why, boolean isTemporary) implements Grant {}

    /// Returns nothing if the call has to wait.
    Optional<Grant> lend(Order order);

    /// Starts children in the background, as far as there is room.
    ///
    /// @param wanted how many should be starting, including those that already are
    /// @return how many are starting, or will be when others have ended
    int prepare(Order order, int wanted);

    /// The units of a resource that children keep, also between their calls.
    Set<Integer> keptUnits(String resource);
}
