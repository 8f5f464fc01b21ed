package dev.hypha.bench.alerts;

import java.util.List;

/// A series with the incidents that a generator has put into it.
///
/// @param kind the kind of metric
@SuppressWarnings("ArrayRecordComponent") // they are never compared
record LabelledSeries(String kind, long[] millis, double[] values, List<Label> labels) {
    /// An incident, from its first point to the one after its last.
    record Label(Fault fault, int from, int to) {}
}
