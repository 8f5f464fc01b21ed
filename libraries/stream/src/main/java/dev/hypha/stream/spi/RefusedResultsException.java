package dev.hypha.stream.spi;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Thrown by a sink that can never take certain results of a call, such as a text that is too long for its column. The
/// job names the first of them and ends, or sets them aside and repeats the call without them.
///
/// A transaction must have published nothing when it throws this.
public final class RefusedResultsException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final TreeMap<Long, String> reasons;

    /// Creates an exception. It need not name all results that the sink would refuse.
    ///
    /// @param reasons why each result is refused and what would help, by its position in the call, from 0
    public RefusedResultsException(Map<Long, String> reasons) {
        super(new TreeMap<>(reasons)
                .values().stream().findFirst().orElseThrow(() -> new IllegalArgumentException("no result is named")));
        this.reasons = new TreeMap<>(reasons);
    }

    /// The reasons, by the positions of their results.
    public SortedMap<Long, String> reasons() {
        return Collections.unmodifiableSortedMap(reasons);
    }
}
