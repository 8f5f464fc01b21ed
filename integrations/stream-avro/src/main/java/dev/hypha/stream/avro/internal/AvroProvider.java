package dev.hypha.stream.avro.internal;

import dev.hypha.spi.internal.TypedPath;
import dev.hypha.stream.kafka.KafkaFormat;
import dev.hypha.stream.kafka.SchemaRegistry;
import dev.hypha.text.Options;
import dev.hypha.text.RowFields;
import dev.hypha.text.YamlValues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.avro.Schema;

/// Provides the format `avro` to job files.
public final class AvroProvider implements KafkaFormat.Provider {
    private static final int SCHEMA_LENGTH_MAX = 4 << 20;

    /// For [java.util.ServiceLoader].
    public AvroProvider() {}

    @Override
    public String name() {
        return "avro";
    }

    @Override
    public KafkaFormat create(Options options, Optional<SchemaRegistry> registry) {
        String file = options.text("schema-file", "");
        TypedPath.problem(file).ifPresent(problem -> options.problem("schema-file", problem));
        if (file.isEmpty() && registry.isEmpty()) {
            options.problem("schema-file", "is missing; give it, or the registry that has the topic's schemas");
        }
        return new AvroCodec(registry, file.isEmpty() ? Optional.empty() : Optional.of(() -> read(Path.of(file))));
    }

    private static Schema read(Path file) {
        try {
            return new Schema.Parser()
                    .parse(YamlValues.text(file, SCHEMA_LENGTH_MAX).replaceFirst("^\uFEFF", ""));
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "the schema-file '" + file + "' cannot be read ("
                            + e.getClass().getSimpleName() + "); provide it on every node",
                    e);
        } catch (RuntimeException e) { // the parser throws many kinds
            throw new IllegalArgumentException(
                    "the schema-file '" + file + "' is no Avro schema in JSON: "
                            + RowFields.shown(String.valueOf(e.getMessage())),
                    e);
        }
    }
}
