package dev.hypha.codec;

import dev.hypha.ChannelAddress;
import dev.hypha.NodeId;
import dev.hypha.Progress;
import dev.hypha.Shared;
import dev.hypha.TaskId;
import dev.hypha.ThrowableData;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/// Values that hold no others, and are as extreme and as odd as their types allow.
@SuppressWarnings({"JavaUtilDate", "UnnecessaryStringBuilder"}) // applications may send such values
final class OddValues {
    private static final List<String> TAGS = List.of(
            "und",
            "de-CH-1996",
            "zh-Hant-TW",
            "sr-Latn-RS",
            "th-TH-u-nu-thai",
            "en-US-u-ca-buddhist-x-foo",
            "x-private",
            "ja-Latn-JP-hepburn-heploc-t-en-y-zz-x-lvariant-odd");

    private OddValues() {}

    /// All of them, some made anew by the seed.
    static List<Object> all(Random random) {
        List<Object> values = new ArrayList<>(numbers(random));
        values.addAll(texts(random));
        values.addAll(times(random));
        values.addAll(others(random));
        values.addAll(ofTheRuntime(random));
        values.addAll(arrays());
        return values;
    }

    private static List<Object> numbers(Random random) {
        return List.of(
                true,
                false,
                Byte.MIN_VALUE,
                Short.MAX_VALUE,
                Character.MAX_VALUE,
                '\ud83d',
                '\0',
                Integer.MIN_VALUE,
                random.nextInt(),
                Long.MIN_VALUE,
                random.nextLong() >> random.nextInt(64),
                -0.0f,
                Float.MIN_VALUE,
                Float.intBitsToFloat(random.nextInt()),
                -0.0,
                Double.NaN,
                Double.longBitsToDouble(random.nextLong()),
                new BigDecimal("0E-9999"),
                new BigDecimal("1E+10000"),
                new BigDecimal(new BigInteger(random.nextInt(1, 200), random), random.nextInt(-50, 50)),
                BigDecimal.ONE.divide(BigDecimal.valueOf(3), new java.math.MathContext(40_000)),
                new BigDecimal("1.10"),
                BigInteger.ZERO,
                BigInteger.TWO.pow(100_000).negate(),
                new BigInteger(random.nextInt(1, 300), random).negate(),
                OptionalInt.empty(),
                OptionalInt.of(Integer.MIN_VALUE),
                OptionalLong.empty(),
                OptionalLong.of(Long.MIN_VALUE),
                OptionalDouble.empty(),
                OptionalDouble.of(Double.NaN),
                OptionalDouble.of(-0.0));
    }

    private static List<Object> texts(Random random) {
        StringBuilder shrunk = new StringBuilder("x日");
        shrunk.setLength(1);
        return List.of(
                "",
                "\0",
                "x\ud83d",
                "\ude00x",
                "a long text with one half of an emoji \ud83d in it",
                "\ude00\ud83d",
                "\ufffd?",
                "mostly latin “quoted” 😀",
                "日本語".repeat(random.nextInt(100)),
                text(random, 0x100),
                text(random, 0x10000),
                shrunk,
                new StringBuilder("\ud83d"));
    }

    private static String text(Random random, int chars) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(50); i > 0; i--) {
            text.append((char) random.nextInt(random.nextBoolean() ? 0x80 : chars));
        }
        return text.toString();
    }

    private static List<Object> times(Random random) {
        ZoneId berlin = ZoneId.of("Europe/Berlin");
        LocalDateTime twice =
                LocalDateTime.of(2026, 10, 25, 2, 30, 0, random.nextInt(2) * random.nextInt(1_000_000_000));
        return List.of(
                ZonedDateTime.ofLocal(twice, berlin, ZoneOffset.ofHours(1)),
                ZonedDateTime.ofLocal(twice, berlin, ZoneOffset.ofHours(2)),
                ZonedDateTime.ofLocal(
                        LocalDateTime.of(1991, 3, 2, 23, 30, 1),
                        ZoneId.of("America/Argentina/ComodRivadavia"),
                        ZoneOffset.ofHours(-3)),
                ZonedDateTime.of(twice, ZoneOffset.ofTotalSeconds(-64_799)),
                ZonedDateTime.of(twice, ZoneId.of("UTC+01:30")),
                ZonedDateTime.of(LocalDateTime.MIN, ZoneOffset.MIN),
                ZonedDateTime.ofInstant(
                        Instant.ofEpochSecond(random.nextInt(), random.nextInt(1_000_000_000)), ZoneId.of("Asia/Gaza")),
                LocalDateTime.MIN,
                LocalDateTime.MAX,
                twice,
                LocalDate.MIN,
                LocalDate.MAX,
                LocalTime.MAX,
                LocalTime.MIDNIGHT,
                LocalTime.of(0, 0, 1),
                LocalTime.of(0, 0, 0, 1),
                OffsetTime.MIN,
                OffsetTime.MAX,
                OffsetTime.of(1, 2, 0, 0, ZoneOffset.ofTotalSeconds(random.nextInt(-64_800, 64_801))),
                OffsetDateTime.MIN,
                OffsetDateTime.MAX,
                Instant.MIN,
                Instant.MAX,
                Duration.ofSeconds(Long.MIN_VALUE),
                Duration.ofSeconds(Long.MAX_VALUE, 999_999_999),
                Duration.ofNanos(-1),
                Year.of(Year.MIN_VALUE),
                YearMonth.of(Year.MAX_VALUE, 12),
                MonthDay.of(2, 29),
                Period.of(Integer.MIN_VALUE, Integer.MAX_VALUE, -1),
                ZoneOffset.MAX,
                ZoneOffset.ofTotalSeconds(1),
                ZoneId.of("GMT0"),
                ZoneId.of("UT-18:00"),
                DayOfWeek.SUNDAY,
                Month.DECEMBER,
                ChronoUnit.FOREVER,
                ChronoField.EPOCH_DAY,
                TimeUnit.DAYS,
                new Date(Long.MIN_VALUE),
                new Date(random.nextLong()));
    }

    @SuppressWarnings("deprecation") // locales that only the constructor admits
    private static List<Object> others(Random random) {
        List<Object> values = new ArrayList<>(List.of(
                new UUID(random.nextLong(), random.nextLong()),
                URI.create(""),
                URI.create("mailto:a@b?subject=x%20y"),
                URI.create("//host/日本?q=%E6#f"),
                URI.create("http://[::1]:80/a/../b"),
                Currency.getInstance("XXX"),
                new Locale("th", "TH", "TH"),
                new Locale("ja", "JP", "JP"),
                new Locale("no", "NO", "NY"),
                new Locale("", "", "POSIX"),
                new Locale("a", "#b", "c_#d#"),
                new Locale("iw"),
                BitSet.valueOf(new long[] {0, 0, random.nextLong()}),
                new BitSet(1000),
                Comparator.naturalOrder(),
                Collections.reverseOrder(),
                String.CASE_INSENSITIVE_ORDER,
                String.CASE_INSENSITIVE_ORDER.reversed()));
        TAGS.forEach(tag -> values.add(Locale.forLanguageTag(tag)));
        Locale[] known = Locale.getAvailableLocales();
        Arrays.sort(known, Comparator.comparing(Locale::toLanguageTag));
        values.add(known[random.nextInt(known.length)]);
        return values;
    }

    private static List<Object> ofTheRuntime(Random random) {
        NodeId longest = new NodeId("-".repeat(NodeId.NAME_LENGTH_MAX));
        StackTraceElement bare = new StackTraceElement("", "", null, Integer.MIN_VALUE);
        StackTraceElement full =
                new StackTraceElement("app", "a.module", "1-\ud83d", "a.B$\ud83d", "<init>", "日本.java", -2);
        IllegalStateException thrown = new IllegalStateException("\ude00x", new StackOverflowError());
        thrown.addSuppressed(new Throwable());
        ThrowableData empty = new ThrowableData("", "", List.of(), Optional.empty(), List.of());
        return List.of(
                longest,
                new NodeId("."),
                new Shared<String>("1 key"),
                new ChannelAddress(longest, "\ud83d".repeat(ChannelAddress.NAME_LENGTH_MAX)),
                new ChannelAddress(new NodeId("_"), "\0"),
                Progress.NONE,
                new Progress(Long.MAX_VALUE, Long.MAX_VALUE, text(random, 0x10000)),
                new Progress(1, 0, "x\ud83d"),
                new TaskId(Long.MIN_VALUE, Long.MAX_VALUE),
                new TaskId(random.nextLong(), -1),
                bare,
                full,
                empty,
                new ThrowableData("\ud83d", "\0", List.of(bare, full), Optional.of(empty), List.of(empty, empty)),
                ThrowableData.of(thrown));
    }

    private static List<Object> arrays() {
        return List.of(
                new boolean[] {true, false},
                new byte[] {Byte.MIN_VALUE},
                new char[] {'\ud83d', 0, Character.MAX_VALUE},
                new short[] {Short.MIN_VALUE},
                new int[] {Integer.MIN_VALUE, Integer.MAX_VALUE},
                new long[] {Long.MIN_VALUE, -1},
                new float[] {-0.0f, Float.NaN},
                new double[] {-0.0, Double.NaN},
                new int[0],
                new double[0]);
    }
}
