package dev.hypha.cli.internal.unit;

import dev.hypha.cluster.ClientOptions;
import dev.hypha.spi.MemorySizes;
import dev.hypha.wasm.WasmOptions;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The options of a WebAssembly module, for `hypha unit deploy` and `hypha wasm run`.
final class ModuleOptions {
    @Option(names = "--memory", paramLabel = "SIZE", description = "WebAssembly: the most memory (default: 64m).")
    private Optional<String> memory = Optional.empty();

    @Option(
            names = "--output-limit",
            paramLabel = "SIZE",
            description = "WebAssembly: the most output, blocks and variables (default: 16m).")
    private Optional<String> output = Optional.empty();

    @Option(names = "--time", paramLabel = "DURATION", description = "WebAssembly: the longest call (default: 30s).")
    private Optional<String> time = Optional.empty();

    @Option(names = "--fuel", paramLabel = "N", description = "WebAssembly: meter calls, and stop them after N units.")
    private Optional<Long> fuel = Optional.empty();

    @Option(names = "--folder", paramLabel = "DIR", description = "WebAssembly: a folder to read a copy of, as /data.")
    private Optional<Path> folder = Optional.empty();

    @Option(
            names = "--setting",
            paramLabel = "NAME=VALUE",
            description = "A setting for the unit's NodeSetups, or the module's configuration; repeat for more.")
    private Map<String, String> settings = new LinkedHashMap<>();

    Map<String, String> settings() {
        return settings;
    }

    /// @param base the folder of relative paths
    WasmOptions options(Path base) {
        WasmOptions options = WasmOptions.DEFAULT;
        options = memory.map(MemorySizes::parseBytes).map(options::memory).orElse(options);
        options = output.map(MemorySizes::parseBytes).map(options::output).orElse(options);
        options = time.map(ClientOptions::duration).map(options::time).orElse(options);
        options = fuel.map(options::metered).orElse(options);
        return folder.map(base::resolve).map(options::folder).orElse(options);
    }
}
