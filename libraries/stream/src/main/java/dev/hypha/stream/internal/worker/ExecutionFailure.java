package dev.hypha.stream.internal.worker;

import dev.hypha.ChannelException;
import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.jobs.internal.JobJournal;
import dev.hypha.jobs.internal.StorePatience;
import dev.hypha.stream.StreamException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Why an execution has ended.
public final class ExecutionFailure extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final Logger LOG = LoggerFactory.getLogger(ExecutionFailure.class);

    /// What the driver must do about it.
    public enum Cause {
        /// A node, a connection or a store has failed. Another execution may succeed.
        LOST,
        /// The restored checkpoint cannot be read.
        DAMAGED,
        /// A sink has results of a later checkpoint than the restored one.
        OVERTAKEN,
        /// The job cannot continue.
        FATAL
    }

    private final Cause why;

    private final boolean isOfStore;

    public ExecutionFailure(Cause why, String message) {
        this(why, message, false);
    }

    private ExecutionFailure(Cause why, String message, boolean isOfStore) {
        super(JobJournal.cut(message), null, false, false);
        this.why = why;
        this.isOfStore = isOfStore;
    }

    /// The failure that a worker has sent. Released nodes would not know a further [Cause], so only the code in its
    /// message shows an outage of the store.
    public static ExecutionFailure reported(Cause why, String message) {
        return new ExecutionFailure(why, message, message.contains(CheckpointException.Kind.UNAVAILABLE.code()));
    }

    /// Classifies a failure.
    ///
    /// @param where the step or worker that has failed
    public static ExecutionFailure of(String where, Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        return switch (failure) {
            case ExecutionFailure known -> known;
            case StreamException _ -> new ExecutionFailure(Cause.FATAL, message);
            case CheckpointException e
            when e.kind() == CheckpointException.Kind.CORRUPT -> new ExecutionFailure(Cause.DAMAGED, message);
            case CheckpointException e ->
                new ExecutionFailure(
                        StorePatience.isLoss(e) ? Cause.LOST : Cause.FATAL, message, StorePatience.isLoss(e));
            case IOException _, UncheckedIOException _, ChannelException _ ->
                new ExecutionFailure(Cause.LOST, where + ": " + failure, isCausedByStore(failure));
            case OutOfMemoryError _ ->
                new ExecutionFailure(
                        Cause.FATAL,
                        where + " ran out of memory; use more workers, a larger heap, or the state type rocksdb");
            default -> {
                LOG.error("{} has failed", where, failure);
                yield new ExecutionFailure(Cause.FATAL, where + " threw " + failure + origin(failure));
            }
        };
    }

    private static boolean isCausedByStore(Throwable failure) {
        @Nullable Throwable cause = failure.getCause();
        return cause != null
                && ((cause instanceof RuntimeException e && StorePatience.isLoss(e)) || isCausedByStore(cause));
    }

    private static String origin(Throwable failure) {
        return Stream.of(failure.getStackTrace())
                .filter(frame -> !frame.getClassName().startsWith("java."))
                .findFirst()
                .map(frame -> " at " + frame)
                .orElse("");
    }

    /// Whether the checkpoint store was not available.
    public boolean isOfStore() {
        return isOfStore;
    }

    public Cause why() {
        return why;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
