package dev.hypha.wasm.internal;

import dev.hypha.spi.internal.Durations;
import dev.hypha.wasm.WasmException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The options of a module's deployment.
///
/// @param fuel 0 unless it is metered
public record Limits(
        long memoryBytes,
        long outputBytes,
        Duration time,
        long fuel,
        boolean reusable,
        boolean hasFolder,
        boolean fixedHost,
        Set<String> idempotent,
        Set<String> hostFunctions) {
    public static final String MEMORY = "memory-bytes";
    public static final String OUTPUT = "output-bytes";
    public static final String TIME = "time";
    public static final String FUEL = "fuel";
    public static final String REUSABLE = "reusable";
    public static final String FOLDER = "folder";
    public static final String FIXED_HOST = "fixed-host";
    public static final String IDEMPOTENT = "idempotent";
    public static final String HOST_FUNCTIONS = "host-functions";

    static final int PAGE_BYTES = 1 << 16;

    /// The entries of all tables of an instance together.
    static final int TABLE_ENTRIES = 200_000;

    private static final long BYTES_MAX = 1 << 30;
    private static final Set<String> NAMES =
            Set.of(MEMORY, OUTPUT, TIME, FUEL, REUSABLE, FOLDER, FIXED_HOST, IDEMPOTENT, HOST_FUNCTIONS);

    /// Reads options.
    ///
    /// @throws WasmException if one is unknown or wrong
    public static Limits of(Map<String, String> options) {
        options.keySet().stream().filter(each -> !NAMES.contains(each)).forEach(each -> {
            throw new WasmException(
                    "HYP-WASM-001 a module has no option '" + each + "'; there are " + new TreeSet<>(NAMES));
        });
        Limits limits = new Limits(
                number(options, MEMORY, 64 << 20, PAGE_BYTES, BYTES_MAX),
                number(options, OUTPUT, 16 << 20, 0, BYTES_MAX),
                time(options.getOrDefault(TIME, "30s")),
                number(options, FUEL, 0, 1, Long.MAX_VALUE / 2),
                Boolean.parseBoolean(options.get(REUSABLE)),
                Boolean.parseBoolean(options.get(FOLDER)),
                Boolean.parseBoolean(options.get(FIXED_HOST)),
                names(options, IDEMPOTENT),
                names(options, HOST_FUNCTIONS));
        if (limits.isMetered() && (limits.reusable || limits.hasFolder)) {
            throw new WasmException(
                    "HYP-WASM-001 a metered module must give the same result everywhere, so it cannot be"
                            + " reusable or have a folder; leave one of these out");
        }
        return limits;
    }

    private static long number(Map<String, String> options, String name, long otherwise, long least, long most) {
        @Nullable String text = options.get(name);
        if (text == null) {
            return otherwise;
        } else if (!text.matches("\\d{1,18}") || Long.parseLong(text) < least || Long.parseLong(text) > most) {
            throw new WasmException(
                    "HYP-WASM-001 the option " + name + " is from " + least + " to " + most + ", was " + text);
        }
        return Long.parseLong(text);
    }

    private static Duration time(String text) {
        try {
            Duration time = Durations.parse(text);
            if (time.isPositive() && time.toDays() <= 365) {
                return time;
            }
        } catch (RuntimeException e) {
            // The same remedy fits.
        }
        throw new WasmException(
                "HYP-WASM-001 the option time is a duration of at most a year, such as 30s, was " + text);
    }

    private static Set<String> names(Map<String, String> options, String name) {
        return Stream.of(options.getOrDefault(name, "").split(","))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .collect(Collectors.toSet());
    }

    boolean isMetered() {
        return fuel > 0;
    }

    boolean isIdempotent(String export) {
        return idempotent.contains("*") || idempotent.contains(export);
    }

    int pages() {
        return (int) (memoryBytes / PAGE_BYTES);
    }
}
