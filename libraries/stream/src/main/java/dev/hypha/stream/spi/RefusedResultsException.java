package dev.hypha.stream.spi;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Thrown by a sink that can never take certain results of a call, such as a text that is too long for its column. The
/// job names the first of them and ends, or sets them aside and repeats the call without them.
///
/// A transaction must have published nothing when it throws this.
public final class RefusedResultsException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final TreeMap<Long, String> reasons;
    private final transient Sink.@Nullable Writer<?> ofOthers;

    /// Creates an exception. It need not name all results that the sink would refuse.
    ///
    /// @param reasons why each result is refused and what would help, by its position in the call, from 0
    public RefusedResultsException(Map<Long, String> reasons) {
        this(reasons, null);
    }

    /// Creates the exception of a writer that has written all other results of the call, which is then not repeated.
    ///
    /// @param writer the one that throws. A writer that only delegates to it gets the call again
    /// @param reasons as for the constructor, and for all results that it refuses
    public static RefusedResultsException afterWritingOthers(Sink.Writer<?> writer, Map<Long, String> reasons) {
        return new RefusedResultsException(reasons, writer);
    }

    private RefusedResultsException(Map<Long, String> reasons, Sink.@Nullable Writer<?> ofOthers) {
        super(new TreeMap<>(reasons)
                .values().stream().findFirst().orElseThrow(() -> new IllegalArgumentException("no result is named")));
        this.reasons = new TreeMap<>(reasons);
        this.ofOthers = ofOthers;
    }

    /// Whether a writer has written all other results of the call.
    public boolean hasWrittenOthers(Sink.Writer<?> writer) {
        return writer.equals(ofOthers);
    }

    /// The reasons, by the positions of their results.
    public SortedMap<Long, String> reasons() {
        return Collections.unmodifiableSortedMap(reasons);
    }
}
