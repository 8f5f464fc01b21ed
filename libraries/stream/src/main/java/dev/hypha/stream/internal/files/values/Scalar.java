package dev.hypha.stream.internal.files.values;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import dev.hypha.stream.EventFormat;
import dev.hypha.text.RowFields;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How a value without parts is read from text, in JSON and CSV alike. A value that does not fit is refused.
///
/// @param expected what the text must be, for messages
/// @param shortcut gives what the parser gives, for the usual forms
public record Scalar(String expected, Function<String, Object> parser, Shortcut shortcut) {
    /// Reads a value from bytes, or returns null.
    @FunctionalInterface
    public interface Shortcut {
        Shortcut NONE = (_, _, _) -> null;

        @Nullable
        Object read(byte[] bytes, int from, int to);
    }

    private static final int DIGITS_MAX = 1000;

    private static final Map<Class<?>, Scalar> TIMELESS = Map.ofEntries(
            entry(
                    Long.class,
                    "a whole number of 64 bits, with all its digits",
                    RowFields::wholeNumber,
                    Shortcuts::readLong),
            entry(
                    Integer.class,
                    "a whole number of 32 bits",
                    text -> Math.toIntExact(RowFields.wholeNumber(text)),
                    Shortcuts::readInt),
            entry(Short.class, "a whole number of 16 bits", text -> whole(text).shortValueExact()),
            entry(
                    Byte.class,
                    "a whole number from -128 to 127",
                    text -> whole(text).byteValueExact()),
            entry(BigInteger.class, "a whole number", text -> decimal(text).toBigIntegerExact()),
            entry(BigDecimal.class, "a number", Scalar::decimal),
            entry(
                    Double.class,
                    "a number that fits a double",
                    text -> inRange(text, Double.valueOf(spelledOut(text))),
                    Shortcuts::readDouble),
            entry(Float.class, "a number that fits a float", text -> inRange(text, Float.valueOf(spelledOut(text)))),
            entry(Boolean.class, "true or false", Scalar::flag),
            entry(YearMonth.class, "a month such as 2026-03", YearMonth::parse),
            entry(Duration.class, "a duration such as PT5S", Duration::parse),
            entry(UUID.class, "a UUID", Scalar::uuid),
            entry(URI.class, "a URI", URI::create));

    /// The scalars of the default format.
    public static final Map<Class<?>, Scalar> ALL = all(EventFormat.DEFAULT);

    /// The scalars of a format, by their types.
    public static Map<Class<?>, Scalar> all(EventFormat format) {
        Times times = new Times(format);
        String own = format.timePattern().map(pattern -> " or " + pattern).orElse("");
        String moment = "a time such as 2026-03-01T12:00:00Z" + own + ", or "
                + format.timeUnit().name().toLowerCase(Locale.ROOT)
                + " since 1970 (see the options time-unit, time-pattern and time-zone)";
        String local = own + " (see the option time-pattern)";
        Map<Class<?>, Scalar> all = new HashMap<>(TIMELESS);
        all.putAll(Map.ofEntries(
                entry(Instant.class, moment, text -> times.zoned(text).toInstant(), times::usual),
                entry(ZonedDateTime.class, moment, times::zoned),
                entry(OffsetDateTime.class, moment, text -> times.zoned(text).toOffsetDateTime()),
                entry(
                        LocalDateTime.class,
                        "a time such as 2026-03-01T12:00" + local,
                        text -> times.byPattern(text, LocalDateTime::from)
                                .orElseGet(() -> LocalDateTime.parse(Times.withT(text)))),
                entry(
                        LocalDate.class,
                        "a date such as 2026-03-01" + local,
                        text -> times.byPattern(text, LocalDate::from).orElseGet(() -> LocalDate.parse(text))),
                entry(
                        LocalTime.class,
                        "a time of day such as 12:00:00" + local,
                        text -> times.byPattern(text, LocalTime::from).orElseGet(() -> LocalTime.parse(text)))));
        return Map.copyOf(all);
    }

    private static Map.Entry<Class<?>, Scalar> entry(Class<?> type, String expected, Function<String, Object> parser) {
        return entry(type, expected, parser, Shortcut.NONE);
    }

    private static Map.Entry<Class<?>, Scalar> entry(
            Class<?> type, String expected, Function<String, Object> parser, Shortcut shortcut) {
        return Map.entry(type, new Scalar(expected, parser, shortcut));
    }

    /// The scalar of a type, if it has one.
    ///
    /// @param scalars the result of [#all]
    public static Optional<Scalar> of(Class<?> type, Map<Class<?>, Scalar> scalars) {
        if (type.isEnum()) {
            List<Enum<?>> all = Stream.of(type.getEnumConstants())
                    .<Enum<?>>map(each -> (Enum<?>) each)
                    .toList();
            Optional<Enum<?>> otherwise = Stream.of(type.getDeclaredFields())
                    .filter(field -> field.isAnnotationPresent(JsonEnumDefaultValue.class))
                    .flatMap(field -> all.stream().filter(each -> each.name().equals(field.getName())))
                    .findFirst();
            return Optional.of(new Scalar(
                    "one of " + all.stream().map(Enum::name).toList(),
                    text -> all.stream()
                            .filter(each -> each.name().equalsIgnoreCase(text))
                            .max(Comparator.comparing(each -> each.name().equals(text)))
                            .or(() -> otherwise.filter(_ -> !text.isEmpty()))
                            .orElseThrow(IllegalArgumentException::new),
                    Shortcut.NONE));
        }
        return Optional.ofNullable(
                scalars.get(MethodType.methodType(type).wrap().returnType()));
    }

    /// Reads a value.
    ///
    /// @throws IllegalArgumentException with a message that continues after the name of a field
    public Object parse(String text) {
        try {
            // A letter that this encoding lacks becomes a question mark, which no shortcut takes.
            byte[] bytes = text.getBytes(ISO_8859_1);
            @Nullable Object usual = shortcut.read(bytes, 0, bytes.length);
            return usual != null ? usual : parser.apply(text.strip());
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
            throw new IllegalArgumentException("must be " + expected + ", was '" + RowFields.shown(text) + "'", e);
        }
    }

    /// Reads a value from valid UTF-8, or returns null where [#parse] refuses it.
    public @Nullable Object parseOrNull(byte[] bytes, int from, int to) {
        try {
            @Nullable Object usual = shortcut.read(bytes, from, to);
            return usual != null ? usual : parser.apply(new String(bytes, from, to - from, UTF_8).strip());
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
            return null;
        }
    }

    private static BigInteger whole(String text) {
        return BigInteger.valueOf(RowFields.wholeNumber(text));
    }

    /// The limits keep out numbers such as `1e999999999`, with which one addition takes minutes.
    private static BigDecimal decimal(String text) {
        require(text.length() <= DIGITS_MAX);
        BigDecimal number = new BigDecimal(text);
        require(number.scale() >= -DIGITS_MAX && number.scale() <= DIGITS_MAX);
        return number;
    }

    /// Python writes infinity as `inf`, and R as `Inf`.
    private static String spelledOut(String number) {
        int sign = number.startsWith("-") ? 1 : 0;
        return number.length() == sign + 3 && number.regionMatches(true, sign, "inf", 0, 3)
                ? number.substring(0, sign) + "Infinity"
                : number;
    }

    /// Refuses an overflow, and Java's own suffixes as in `7d`.
    private static Number inRange(String text, Number number) {
        require(Double.isFinite(number.doubleValue()) != Character.isLetter(text.charAt(text.length() - 1)));
        return number;
    }

    private static UUID uuid(String text) {
        UUID id = UUID.fromString(text);
        require(id.toString().equalsIgnoreCase(text));
        return id;
    }

    private static boolean flag(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "t", "yes", "y", "1" -> true;
            case "false", "f", "no", "n", "0" -> false;
            default -> throw new IllegalArgumentException();
        };
    }

    private static void require(boolean holds) {
        if (!holds) {
            throw new IllegalArgumentException();
        }
    }
}
