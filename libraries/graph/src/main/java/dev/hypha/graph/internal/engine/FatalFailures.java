package dev.hypha.graph.internal.engine;

import dev.hypha.Failure;
import dev.hypha.Outcome;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.Report;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Describes a worker's failure that would also happen to another worker in its place, so that the job ends.
public final class FatalFailures {
    private static final Logger LOG = LoggerFactory.getLogger(FatalFailures.class);
    private static final int MEGABYTE_BITS = 20;

    private FatalFailures() {}

    /// Creates the last report of a worker.
    ///
    /// @param who such as `worker 0 on node one`
    /// @param failure the exception, which is not the loss of another worker or of the store
    public static Report.Broken of(String who, Throwable failure) {
        return new Report.Broken(text(who, failure));
    }

    /// Recognizes the same failure in the outcome of a worker's call: workers of older releases throw such an
    /// error.
    public static Optional<Report.Broken> of(Outcome<Report> outcome) {
        return switch (outcome) {
            case Outcome.Success<Report>(Report last) ->
                last instanceof Report.Broken broken ? Optional.of(broken) : Optional.empty();
            case Outcome.Failed<Report> failed ->
                failed.failure() instanceof Failure.Threw threw
                                && threw.thrown().type().matches("java\\.lang\\.\\w+Error")
                        ? Optional.of(new Report.Broken(Kind.FAILED.code() + " " + threw.message()))
                        : Optional.empty();
        };
    }

    /// Explains why the job ends, with a code.
    public static String text(String who, Throwable failure) {
        return switch (failure) {
            case GraphException known -> String.valueOf(known.getMessage());
            case OutOfMemoryError memory ->
                Kind.FAILED.code() + " " + who + " has no memory left (" + memory.getMessage() + "), of at most "
                        + (Runtime.getRuntime().maxMemory() >> MEGABYTE_BITS)
                        + " MB; start its node with more (-Xmx), give the job more workers on more nodes, or have edges"
                        + " on a disk (state.type)";
            default -> {
                LOG.warn("{} failed", who, failure);
                yield Kind.FAILED.code() + " " + who + " failed: " + failure
                        + "; the log of its node says where, and 'hypha job resume' runs the job again";
            }
        };
    }
}
