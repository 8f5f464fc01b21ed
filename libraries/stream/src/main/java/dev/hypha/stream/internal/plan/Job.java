package dev.hypha.stream.internal.plan;

import dev.hypha.DistributedRuntime;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.spi.internal.ChargedStore;
import dev.hypha.stream.Delivery;
import dev.hypha.stream.spi.StateStore;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/// Everything that the driver and the workers of a job share.
///
/// @param store the store of checkpoints, if the job makes any
/// @param interval the time between checkpoints
/// @param state opens the working copy of each worker's state
public record Job(
        String name,
        Plan plan,
        Delivery delivery,
        Optional<CheckpointStore> store,
        Duration interval,
        StateStore.Factory state,
        Optional<DistributedRuntime> runtime,
        Resume resume) {
    /// The user's decisions about stored state.
    ///
    /// @param savepoint the savepoint to start from, or empty
    /// @param submission distinguishes several starts from the same savepoint
    /// @param dropped the names whose state may be dropped if it does not fit
    /// @param duplicatesFrom the checkpoint from which the job may continue although later results were published,
    ///     or 0
    /// @param resetsEventTime whether event time begins anew if it is far ahead of the clock, or the job had ended
    public record Resume(
            String savepoint, String submission, Set<String> dropped, long duplicatesFrom, boolean resetsEventTime) {
        public static final Resume PLAIN = dropping(Set.of());

        /// Continues from the job's own checkpoint, and may drop the states with these names.
        public static Resume dropping(Set<String> dropped) {
            return new Resume("", "", dropped, 0, false);
        }
    }

    public boolean isExactlyOnce() {
        return delivery == Delivery.EXACTLY_ONCE;
    }

    /// Whether no checkpoint is made while nothing changes.
    public boolean skipsIdleCheckpoints() {
        return store.filter(ChargedStore.class::isInstance).isPresent();
    }
}
