package dev.hypha.stream.jdbc;

import dev.hypha.checkpoint.spi.StoreOptions;
import dev.hypha.spi.internal.TypedPath;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.StreamExtension;
import dev.hypha.text.Options;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;

/// Provides the sink of the type `postgresql` to job files.
public final class PostgresExtension implements StreamExtension {
    /// Called by [java.util.ServiceLoader].
    public PostgresExtension() {}

    @Override
    public Map<String, Function<Options, Sink<?>>> sinks() {
        return Map.of("postgresql", PostgresExtension::sink);
    }

    private static Sink<?> sink(Options options) {
        String passwordFile = options.text(StoreOptions.PASSWORD_FILE, "");
        TypedPath.problem(passwordFile).ifPresent(problem -> options.problem(StoreOptions.PASSWORD_FILE, problem));
        PostgresDatabase database = PostgresDatabase.at(options.text("url"))
                .username(options.text("username", ""))
                .passwordFile(Path.of(passwordFile))
                .passwordVariable(options.text(StoreOptions.PASSWORD_VARIABLE, ""))
                .timeout(options.duration("timeout", PostgresDatabase.TIMEOUT));
        PostgresSink<?> sink = PostgresSink.into(database, options.text("table"))
                .upsertBy(options.texts("key").toArray(String[]::new));
        for (Map.Entry<String, Object> column : options.map("columns").entrySet()) {
            sink = sink.column(
                    column.getKey(), String.valueOf(column.getValue()).strip());
        }
        return sink;
    }
}
