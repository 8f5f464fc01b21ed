package dev.hypha.wasm.internal;

import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.DeclaredKey.Kind;
import dev.hypha.spi.internal.DeclaredMetric;
import dev.hypha.spi.internal.Library;
import dev.hypha.spi.internal.Section;
import java.util.List;
import java.util.Map;

/// The section `wasm` of the configuration, and its metrics.
public final class WasmLibrary implements Library {
    static final String SECTION = "wasm";

    static final DeclaredKey THREADS = new DeclaredKey(
            "wasm.threads", Kind.NUMBER, "0", "How many WebAssembly calls run at once; 0 for one on each processor.");
    static final DeclaredKey MEMORY_BYTES = new DeclaredKey(
            "wasm.memory-bytes",
            Kind.SIZE,
            "536870912",
            "The most memory and output together that a module's deployment may allow for one call.");

    static final DeclaredMetric RUNNING =
            DeclaredMetric.gauge("hypha.wasm.running", "{call}", "WebAssembly calls that have a thread.");
    static final DeclaredMetric WAITING =
            DeclaredMetric.gauge("hypha.wasm.waiting", "{call}", "WebAssembly calls that wait for a thread.");
    static final DeclaredMetric FUEL = DeclaredMetric.counter(
            "hypha.wasm.fuel", "{instruction}", "Fuel of the metered calls that have succeeded.");

    /// For [java.util.ServiceLoader].
    public WasmLibrary() {}

    @Override
    public String section() {
        return SECTION;
    }

    @Override
    public List<DeclaredKey> keys() {
        return List.of(THREADS, MEMORY_BYTES);
    }

    @Override
    public Map<String, String> check(Section section) {
        Map<String, String> values = section.values();
        long threads = Long.parseLong(values.get(THREADS.text()));
        if (threads < 0 || threads > 4096) {
            section.refuseValue(THREADS, "from 0 to 4096");
        }
        if (Long.parseLong(values.get(MEMORY_BYTES.text())) < 0) {
            section.refuseValue(MEMORY_BYTES, "at least 0");
        }
        return values;
    }

    @Override
    public List<DeclaredMetric> metrics() {
        return List.of(RUNNING, WAITING, FUEL);
    }
}
