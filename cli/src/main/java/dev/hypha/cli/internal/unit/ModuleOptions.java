package dev.hypha.cli.internal.unit;

import dev.hypha.cluster.ClientOptions;
import dev.hypha.wasm.WasmOptions;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/// The options of a WebAssembly module, for `hypha unit deploy` and `hypha wasm run`.
final class ModuleOptions {
    private static final Pattern SIZE = Pattern.compile("(?i)(\\d{1,10}) ?(?:([kmg])i?)?b?");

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
        options = memory.map(ModuleOptions::bytes).map(options::memory).orElse(options);
        options = output.map(ModuleOptions::bytes).map(options::output).orElse(options);
        options = time.map(ClientOptions::duration).map(options::time).orElse(options);
        options = fuel.map(options::metered).orElse(options);
        return folder.map(base::resolve).map(options::folder).orElse(options);
    }

    private static long bytes(String text) {
        Matcher size = SIZE.matcher(text.strip());
        if (!size.matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a size such as 65536, 512k or 64m");
        }
        int steps = size.group(2) == null ? 0 : "kmg".indexOf(size.group(2).toLowerCase(Locale.ROOT)) + 1;
        return Math.min(Long.parseLong(size.group(1)), Integer.MAX_VALUE) << (10 * steps);
    }
}
