package dev.hypha.codec;

import dev.hypha.spi.WireReader;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The fixed forms of the JDK's types. Only those of texts and arrays can be null by themselves.
enum FixedLeaf implements FixedForm {
    BOOLEAN(boolean.class),
    BYTE(byte.class),
    SHORT(short.class),
    CHAR(char.class),
    INT(int.class),
    LONG(long.class),
    FLOAT(float.class),
    DOUBLE(double.class),
    STRING(String.class),
    BOOLEANS(boolean[].class),
    BYTES(byte[].class),
    SHORTS(short[].class),
    CHARS(char[].class),
    INTS(int[].class),
    LONGS(long[].class),
    FLOATS(float[].class),
    DOUBLES(double[].class),
    INSTANT(Instant.class),
    DURATION(Duration.class),
    DATE(LocalDate.class),
    TIME(LocalTime.class),
    DATE_TIME(LocalDateTime.class),
    OFFSET_DATE_TIME(OffsetDateTime.class),
    ID(UUID.class),
    DECIMAL(BigDecimal.class);

    private static final Map<Class<?>, FixedForm> BY_TYPE = new HashMap<>();

    static {
        for (FixedLeaf each : values()) {
            boolean hasNull = each == STRING || each.type.isArray();
            BY_TYPE.put(each.type, each);
            if (!hasNull) {
                BY_TYPE.put(MethodType.methodType(each.type).wrap().returnType(), new FixedParts.OrNull(each));
            }
        }
    }

    private final Class<?> type;

    FixedLeaf(Class<?> type) {
        this.type = type;
    }

    static @Nullable FixedForm of(Class<?> type) {
        return BY_TYPE.get(type);
    }

    @Override
    public String definition() {
        return type.getSimpleName();
    }

    @Override
    public void write(@Nullable Object value, FixedWriter out) {
        switch (this) {
            case BOOLEAN -> out.writeBoolean((Boolean) present(value));
            case BYTE -> out.writeByte((Byte) present(value));
            case SHORT -> out.writeShort((Short) present(value));
            case CHAR -> out.writeChar((Character) present(value));
            case INT -> out.writeInt((Integer) present(value));
            case LONG -> out.writeLong((Long) present(value));
            case FLOAT -> out.writeFloat((Float) present(value));
            case DOUBLE -> out.writeDouble((Double) present(value));
            case STRING -> out.writeString((String) value);
            case BOOLEANS -> out.writeBooleans((boolean[]) value);
            case BYTES -> out.writeBytes((byte[]) value);
            case SHORTS -> out.writeShorts((short[]) value);
            case CHARS -> out.writeChars((char[]) value);
            case INTS -> out.writeInts((int[]) value);
            case LONGS -> out.writeLongs((long[]) value);
            case FLOATS -> out.writeFloats((float[]) value);
            case DOUBLES -> out.writeDoubles((double[]) value);
            case INSTANT -> {
                Instant time = (Instant) present(value);
                writePair(time.getEpochSecond(), time.getNano(), out);
            }
            case DURATION ->
                writePair(((Duration) present(value)).toSeconds(), ((Duration) present(value)).toNanosPart(), out);
            case DATE -> out.writeLong(((LocalDate) present(value)).toEpochDay());
            case TIME -> out.writeLong(((LocalTime) present(value)).toNanoOfDay());
            case DATE_TIME -> writeDateTime((LocalDateTime) present(value), out);
            case OFFSET_DATE_TIME -> {
                OffsetDateTime time = (OffsetDateTime) present(value);
                writeDateTime(time.toLocalDateTime(), out);
                out.writeInt(time.getOffset().getTotalSeconds());
            }
            case ID -> {
                out.writeLong(((UUID) present(value)).getMostSignificantBits());
                out.writeLong(((UUID) present(value)).getLeastSignificantBits());
            }
            case DECIMAL -> writeDecimal((BigDecimal) present(value), out);
        }
    }

    private static Object present(@Nullable Object value) {
        return Objects.requireNonNull(value);
    }

    private static void writePair(long whole, int nanos, FixedWriter out) {
        out.writeLong(whole);
        out.writeInt(nanos);
    }

    private static void writeDateTime(LocalDateTime value, FixedWriter out) {
        DATE.write(value.toLocalDate(), out);
        TIME.write(value.toLocalTime(), out);
    }

    private static LocalDateTime readDateTime(WireReader in) {
        return LocalDate.ofEpochDay(in.readLong()).atTime(LocalTime.ofNanoOfDay(in.readLong()));
    }

    private static void writeDecimal(BigDecimal value, FixedWriter out) {
        if (value.getClass() != BigDecimal.class || value.scale() != (byte) value.scale()) {
            throw new IllegalArgumentException("no usual decimal");
        }
        out.writeLong(value.unscaledValue().longValueExact());
        out.writeByte((byte) value.scale());
    }

    @Override
    public @Nullable Object read(WireReader in, Budget budget) {
        return switch (this) {
            case BOOLEAN -> in.readBoolean();
            case BYTE -> in.readByte();
            case SHORT -> in.readShort();
            case CHAR -> in.readChar();
            case INT -> in.readInt();
            case LONG -> in.readLong();
            case FLOAT -> in.readFloat();
            case DOUBLE -> in.readDouble();
            case STRING -> in.readString();
            case BOOLEANS -> in.readBooleans();
            case BYTES -> in.readBytes();
            case SHORTS -> in.readShorts();
            case CHARS -> in.readChars();
            case INTS -> in.readInts();
            case LONGS -> in.readLongs();
            case FLOATS -> in.readFloats();
            case DOUBLES -> in.readDoubles();
            case INSTANT -> Instant.ofEpochSecond(in.readLong(), in.readInt());
            case DURATION -> Duration.ofSeconds(in.readLong(), in.readInt());
            case DATE -> LocalDate.ofEpochDay(in.readLong());
            case TIME -> LocalTime.ofNanoOfDay(in.readLong());
            case DATE_TIME -> readDateTime(in);
            case OFFSET_DATE_TIME -> readDateTime(in).atOffset(ZoneOffset.ofTotalSeconds(in.readInt()));
            case ID -> new UUID(in.readLong(), in.readLong());
            case DECIMAL -> BigDecimal.valueOf(in.readLong(), in.readByte());
        };
    }
}
