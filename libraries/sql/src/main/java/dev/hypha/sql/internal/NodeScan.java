package dev.hypha.sql.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.sql.spi.Comparison;
import dev.hypha.sql.spi.Scan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// A scan, with what its reader has said about the rows.
class NodeScan implements Scan {
    private final DistributedRuntime runtime;
    private final ScanRequest request;
    private final long begunNanos;
    private final Map<String, String> missing = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();

    NodeScan(DistributedRuntime runtime, ScanRequest request, long begunNanos) {
        this.runtime = runtime;
        this.request = request;
        this.begunNanos = begunNanos;
    }

    @Override
    public final DistributedRuntime runtime() {
        return runtime;
    }

    @Override
    public final Set<String> columns() {
        return Set.copyOf(request.columns());
    }

    @Override
    public final List<Comparison> comparisons() {
        return request.comparisons();
    }

    @Override
    public final Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - begunNanos);
    }

    @Override
    public final void missing(String source, String reason) {
        missing.putIfAbsent(source, reason);
    }

    @Override
    public final void note(String text) {
        notes.add(text);
    }

    final Map<String, String> missing() {
        return missing;
    }

    final List<String> notes() {
        return notes;
    }
}
