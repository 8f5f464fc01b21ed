package dev.hypha.text.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/// Reads as much of Avro's container files as the manifests of Iceberg need. A record is a map, a whole number a
/// `Long`, and any other simple value a string. Arrays are passed over.
final class AvroRecords {
    private static final int SYNC_BYTES = 16;

    private final InputStream in;

    private AvroRecords(byte[] bytes) {
        in = new ByteArrayInputStream(bytes);
    }

    /// Passes on the records of a file.
    ///
    /// @throws IOException also for a codec or a type that Iceberg does not use by default
    static void read(Path file, Consumer<Map<?, ?>> receiver) throws IOException {
        AvroRecords container = new AvroRecords(Files.readAllBytes(file));
        try {
            Map<String, String> header = container.header();
            Object schema =
                    new Load(LoadSettings.builder().build()).loadFromString(header.getOrDefault("avro.schema", ""));
            while (container.in.available() > 0) {
                long count = container.number();
                AvroRecords block = new AvroRecords(
                        decompressed(container.bytes(container.number()), header.getOrDefault("avro.codec", "null")));
                if (count > block.in.available()) {
                    throw new EOFException();
                }
                for (; count > 0; count--) {
                    receiver.accept((Map<?, ?>) block.value(schema));
                }
                container.in.skipNBytes(SYNC_BYTES);
            }
        } catch (YamlEngineException | ClassCastException | IndexOutOfBoundsException e) {
            throw new IOException(file + " does not fit its schema", e);
        }
    }

    private Map<String, String> header() throws IOException {
        if (!text(4).equals("Obj\1")) {
            throw new IOException("the file is not in the format of Avro");
        }
        Map<String, String> header = new HashMap<>();
        for (long left = blockSize(); left > 0; left = left > 1 ? left - 1 : blockSize()) {
            header.put(text(number()), text(number()));
        }
        in.skipNBytes(SYNC_BYTES);
        return header;
    }

    private static byte[] decompressed(byte[] block, String codec) throws IOException {
        if (codec.equals("null")) {
            return block;
        } else if (!codec.equals("deflate")) {
            throw new IOException("the codec " + codec + " of Avro is not supported");
        }
        try (Inflater raw = new Inflater(true);
                InputStream inflated = new InflaterInputStream(new ByteArrayInputStream(block), raw)) {
            return inflated.readAllBytes();
        }
    }

    private Object value(Object schema) throws IOException {
        return switch (schema) {
            case List<?> union -> value(union.get((int) number()));
            case Map<?, ?> complex -> complex(complex);
            case String name ->
                switch (name) {
                    case "null" -> "";
                    case "int", "long" -> number();
                    case "boolean" -> text(1);
                    case "float" -> text(Float.BYTES);
                    case "double" -> text(Double.BYTES);
                    case "string", "bytes" -> text(number());
                    default -> throw new IOException("the type " + name + " of Avro is not supported");
                };
            case null, default -> throw new IOException("the schema " + schema + " is no type of Avro");
        };
    }

    private Object complex(Map<?, ?> schema) throws IOException {
        Object type = part(schema, "type");
        if (type.equals("record")) {
            Map<Object, Object> fields = new HashMap<>();
            for (Object each : (List<?>) part(schema, "fields")) {
                fields.put(part(each, "name"), value(part(each, "type")));
            }
            return fields;
        } else if (type.equals("array")) {
            for (long left = blockSize(); left > 0; left = left > 1 ? left - 1 : blockSize()) {
                var _ = value(part(schema, "items"));
            }
            return "";
        }
        return type.equals("fixed") ? text(((Number) part(schema, "size")).longValue()) : value(type);
    }

    /// A field of a record, or an empty string if it has none.
    static Object part(Object record, String name) {
        return record instanceof Map<?, ?> fields ? Objects.requireNonNullElse(fields.get(name), "") : "";
    }

    /// A negative number of elements is followed by their size in bytes.
    private long blockSize() throws IOException {
        long count = number();
        if (count < 0) {
            var _ = number();
        }
        if (Math.abs(count) > in.available()) {
            throw new EOFException();
        }
        return Math.abs(count);
    }

    private long number() throws IOException {
        long zigzag = 0;
        for (int shift = 0, next = 0x80; next >= 0x80; shift += 7) {
            next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            zigzag |= (next & 0x7FL) << shift;
        }
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }

    private String text(long length) throws IOException {
        return new String(bytes(length), UTF_8);
    }

    private byte[] bytes(long length) throws IOException {
        if (length < 0 || length > in.available()) {
            throw new EOFException();
        }
        return in.readNBytes((int) length);
    }
}
