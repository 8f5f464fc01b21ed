package dev.hypha.cli.internal.support;

import com.fasterxml.jackson.jr.ob.JSON;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;

/// Writes the JSON output of commands.
public final class JsonOutput {
    private static final JSON WRITER =
            JSON.std.with(JSON.Feature.PRETTY_PRINT_OUTPUT, JSON.Feature.WRITE_NULL_PROPERTIES);

    private JsonOutput() {}

    /// Writes maps, lists, strings, numbers, booleans and nulls.
    public static String of(Map<String, Object> tree) {
        try {
            return WRITER.asString(tree);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static double seconds(Duration duration) {
        return duration.toNanos() / 1e9;
    }
}
