package dev.hypha.core.internal.bridge;

import dev.hypha.Outcome;
import dev.hypha.security.Identity;
import dev.hypha.spi.TraceContext;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// One run of a call that a library has stored: what the node needs to start it, and where it reports.
public interface StoredRun {
    /// On whose behalf it runs. The node's policy decides about them at the start.
    List<Identity> callers();

    /// The worker whose own program has submitted it, if it has no callers. Other nodes treat that one as its caller.
    default Optional<Identity> submitter() {
        return Optional.empty();
    }

    /// The function of the workflow whose step or compensation it is.
    default Optional<String> workflow() {
        return Optional.empty();
    }

    /// What it has taken from the thread that submitted it.
    CallerContext callerContext();

    /// The number of the attempt, from 1.
    int attempt();

    /// The span that the run continues.
    Optional<TraceContext> trace();

    /// The checkpoint of an earlier run.
    Optional<ByteBuffer> checkpoint();

    /// Learns that the function has asked for that checkpoint. Until then, it has done what a run from the top does.
    void checkpointWasRead();

    /// Receives a checkpoint, on the function's thread. Must not block.
    void checkpointed(ByteBuffer checkpoint);

    /// Learns that the function has reported progress. Must not block.
    void progressed();

    /// Receives the outcome, once. Must not block.
    void ended(Outcome<?> outcome);

    /// What it waits for in the store now, as words that continue "it".
    Optional<String> waitsFor();

    /// The time that it has spent in such waits, including the current one.
    Duration waited();

    /// Whether it ends only to leave memory, whatever its function makes of that.
    boolean isSuspended();

    /// Stops a run. Its methods return at once, and do nothing if it has ended.
    interface Control {
        /// Asks the function to stop, because its call is cancelled.
        void cancel();

        /// Asks the function to stop, because its call continues elsewhere.
        void move();

        /// Like [#move], but the actions of `Cancellation.onRequest` do not run, because the call only leaves memory.
        void unload();

        /// Asks the function to stop, because the deadline of its call has passed.
        void expire();

        /// Whether calls that the function has spawned have not ended.
        boolean hasSpawned();
    }
}
