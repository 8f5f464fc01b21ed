package dev.hypha.sql.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The values of rows and parameters as bytes: between nodes, and between a process and its engine. The first byte is
/// the kind of value. Nodes of different releases exchange these bytes, so kinds can only be added.
public final class Values {
    private static final int DEPTH_MAX = 100;

    private Values() {}

    /// Writes one of the values that `SqlResult` describes.
    public static void write(DataOutput out, @Nullable Object value) throws IOException {
        switch (value) {
            case null -> out.write('0');
            case Boolean flag -> out.write(flag ? 't' : 'f');
            case Long number -> write(out, 'l', number);
            case Double number -> write(out, 'd', Double.doubleToRawLongBits(number));
            case String text -> write(out, 's', text.getBytes(UTF_8));
            case byte[] bytes -> write(out, 'b', bytes);
            case BigInteger number -> write(out, 'I', number.toByteArray());
            case BigDecimal number -> {
                write(out, 'N', number.unscaledValue().toByteArray());
                out.writeInt(number.scale());
            }
            case Instant time -> {
                write(out, 'i', time.getEpochSecond());
                out.writeInt(time.getNano());
            }
            case LocalDateTime time -> {
                Instant inUtc = time.toInstant(ZoneOffset.UTC);
                write(out, 'S', inUtc.getEpochSecond());
                out.writeInt(inUtc.getNano());
            }
            case LocalDate date -> write(out, 'D', date.toEpochDay());
            case LocalTime time -> write(out, 'T', time.toNanoOfDay());
            case UUID id -> {
                write(out, 'u', id.getMostSignificantBits());
                out.writeLong(id.getLeastSignificantBits());
            }
            case List<?> list -> {
                write(out, '[', list.size());
                for (Object each : list) {
                    write(out, each);
                }
            }
            case Map<?, ?> map -> {
                write(out, '{', map.size());
                for (Map.Entry<?, ?> each : map.entrySet()) {
                    write(out, each.getKey());
                    write(out, each.getValue());
                }
            }
            default -> throw new IllegalArgumentException(value.getClass().getName() + " is no value of SQL");
        }
    }

    private static void write(DataOutput out, char kind, long number) throws IOException {
        out.write(kind);
        out.writeLong(number);
    }

    private static void write(DataOutput out, char kind, byte[] bytes) throws IOException {
        out.write(kind);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /// Returns the bytes of one value.
    public static byte[] bytesOf(@Nullable Object value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            write(new DataOutputStream(bytes), value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /// Reads a list.
    ///
    /// @throws IllegalArgumentException if the bytes are anything else
    public static List<@Nullable Object> readList(ByteBuffer in) {
        try {
            if (in.get() != '[') {
                throw new IllegalArgumentException("the bytes are no list of values");
            }
            return list(in, 0);
        } catch (BufferUnderflowException | DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException("the bytes of a value are damaged", e);
        }
    }

    private static @Nullable Object read(ByteBuffer in, int depth) {
        byte kind = in.get();
        return switch (kind) {
            case '0' -> null;
            case 't' -> true;
            case 'f' -> false;
            case 'l' -> in.getLong();
            case 'd' -> in.getDouble();
            case 's' -> new String(bytes(in), UTF_8);
            case 'b' -> bytes(in);
            case 'I' -> new BigInteger(bytes(in));
            case 'N' -> new BigDecimal(new BigInteger(bytes(in)), in.getInt());
            case 'i' -> Instant.ofEpochSecond(in.getLong(), in.getInt());
            case 'S' -> LocalDateTime.ofEpochSecond(in.getLong(), in.getInt(), ZoneOffset.UTC);
            case 'D' -> LocalDate.ofEpochDay(in.getLong());
            case 'T' -> LocalTime.ofNanoOfDay(in.getLong());
            case 'u' -> new UUID(in.getLong(), in.getLong());
            case '[' -> list(in, depth + 1);
            case '{' -> map(in, depth + 1);
            default -> throw new IllegalArgumentException("there is no value of kind " + kind);
        };
    }

    private static List<@Nullable Object> list(ByteBuffer in, int depth) {
        List<@Nullable Object> list = new ArrayList<>();
        for (int left = size(in.getLong(), in, depth); left > 0; left--) {
            list.add(read(in, depth));
        }
        return Collections.unmodifiableList(list);
    }

    private static Map<@Nullable Object, @Nullable Object> map(ByteBuffer in, int depth) {
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        for (int left = size(in.getLong(), in, depth); left > 0; left--) {
            map.put(read(in, depth), read(in, depth));
        }
        return Collections.unmodifiableMap(map);
    }

    private static byte[] bytes(ByteBuffer in) {
        byte[] bytes = new byte[size(in.getInt(), in, 0)];
        in.get(bytes);
        return bytes;
    }

    private static int size(long claimed, ByteBuffer in, int depth) {
        if (claimed < 0 || claimed > in.remaining() || depth > DEPTH_MAX) {
            throw new IllegalArgumentException(
                    "a value is longer than its bytes, or nested more than " + DEPTH_MAX + " times");
        }
        return (int) claimed;
    }
}
