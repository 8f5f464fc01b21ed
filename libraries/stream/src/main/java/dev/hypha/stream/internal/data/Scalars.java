package dev.hypha.stream.internal.data;

import dev.hypha.stream.Window;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// The codecs of types without parts.
final class Scalars {
    private static final Map<Class<?>, Codec> ALL = new HashMap<>();

    static {
        add(Long.class, (value, out) -> out.number(value), ByteReader::number);
        add(Integer.class, (value, out) -> out.number(value), in -> (int) in.number());
        add(Short.class, (value, out) -> out.number(value), in -> (short) in.number());
        add(Byte.class, (value, out) -> out.number(value), in -> (byte) in.number());
        add(Character.class, (value, out) -> out.number(value), in -> (char) in.number());
        add(Double.class, (value, out) -> out.decimal(value), ByteReader::decimal);
        add(Float.class, (value, out) -> out.decimal(value), in -> (float) in.decimal());
        add(Boolean.class, (value, out) -> out.flag(value), ByteReader::flag);
        add(String.class, (value, out) -> out.text(value), ByteReader::text);
        add(byte[].class, (value, out) -> out.block(value), ByteReader::block);
        add(
                Instant.class,
                (value, out) -> out.number(value.getEpochSecond()).number(value.getNano()),
                in -> Instant.ofEpochSecond(in.number(), in.number()));
        add(LocalDate.class, (value, out) -> out.number(value.toEpochDay()), in -> LocalDate.ofEpochDay(in.number()));
        // Nearly every result has one, so it is shorter than other records.
        add(Window.class, Scalars::writeWindow, Scalars::readWindow);
        addAsText(BigDecimal.class, BigDecimal::new);
        addAsText(BigInteger.class, BigInteger::new);
        addAsText(UUID.class, UUID::fromString);
        addAsText(URI.class, URI::create);
        addAsText(Duration.class, Duration::parse);
        addAsText(YearMonth.class, YearMonth::parse);
        addAsText(LocalTime.class, LocalTime::parse);
        addAsText(LocalDateTime.class, LocalDateTime::parse);
        addAsText(OffsetDateTime.class, OffsetDateTime::parse);
        addAsText(ZonedDateTime.class, ZonedDateTime::parse);
    }

    private Scalars() {}

    static Optional<Codec> of(Class<?> type) {
        return Optional.ofNullable(
                ALL.get(java.lang.invoke.MethodType.methodType(type).wrap().returnType()));
    }

    private static void writeWindow(Window window, ByteWriter out) {
        Instant start = window.start();
        Instant end = window.end();
        out.number(start.getEpochSecond()).number(start.getNano());
        out.number(end.getEpochSecond() - start.getEpochSecond()).number(end.getNano());
    }

    private static Window readWindow(ByteReader in) {
        Instant start = Instant.ofEpochSecond(in.number(), in.number());
        return new Window(start, Instant.ofEpochSecond(start.getEpochSecond() + in.number(), in.number()));
    }

    private static <T> void add(Class<T> type, BiConsumer<T, ByteWriter> writer, Function<ByteReader, T> reader) {
        ALL.put(type, new Scalar<>(type, writer, reader));
    }

    private static <T> void addAsText(Class<T> type, Function<String, T> parser) {
        add(type, (value, out) -> out.text(value.toString()), in -> parser.apply(in.text()));
    }

    private record Scalar<T>(Class<T> type, BiConsumer<T, ByteWriter> writer, Function<ByteReader, T> reader)
            implements Codec {
        @Override
        public void write(Object value, ByteWriter out) {
            writer.accept(type.cast(value), out);
        }

        @Override
        public Object read(ByteReader in) {
            return reader.apply(in);
        }

        @Override
        public void describe(String path, Shape shape) {
            shape.with(path, type.getSimpleName());
        }
    }
}
