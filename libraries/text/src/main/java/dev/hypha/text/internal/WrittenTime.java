package dev.hypha.text.internal;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A date and a time as people and programs write them, before the order of day and month is known.
///
/// @param first the month, or perhaps the day if `isOrderOpen`
/// @param second the other of the two
public record WrittenTime(
        int year, int first, int second, boolean isOrderOpen, LocalTime clock, Optional<ZoneId> zone) {
    private static final Pattern ISO = Pattern.compile("(\\d{4})-(\\d\\d)-(\\d\\d)[T ](\\d\\d):(\\d\\d):(\\d\\d)(Z?)");
    private static final Pattern COMPACT =
            Pattern.compile("^(\\d{4})(\\d\\d)(\\d\\d)(?:[T _-]?(\\d\\d):?(\\d\\d):?(\\d\\d)?)?(?!\\d)");
    private static final Pattern CLOCK = Pattern.compile(
            "(?i)(?<![\\d+])(\\d{1,2}):(\\d\\d)(?::(\\d\\d)(?:[.,](\\d{1,9}))?)?(?!\\d)\\s*(?:([ap])\\.?m\\b\\.?)?"
                    + "\\s*(?:(?:GMT|UTC)?([+-])(\\d{1,2})(?::?(\\d\\d))?(?!\\d))?");
    private static final Pattern DIGITS_OF_DATE =
            Pattern.compile("(19|20)\\d\\d(0[1-9]|1[0-2])[0-3]\\d(\\d{4}|\\d{6})?");
    private static final Pattern REGION = Pattern.compile("\\[?\\b([A-Z][a-z]+/[A-Z][\\w/-]+)]?");
    private static final Pattern REMARK = Pattern.compile("\\([A-Za-z ]{8,}\\)");
    private static final Pattern WORD = Pattern.compile("\\d{1,9}|\\p{L}+");
    private static final Set<String> FILLERS = Set.of("t", "at", "of", "st", "nd", "rd", "th", "uhr");

    /// Abbreviations that mean several zones, such as CST and IST, are missing on purpose.
    private static final Map<String, Integer> ZONES = Map.ofEntries(
            Map.entry("z", 0),
            Map.entry("utc", 0),
            Map.entry("gmt", 0),
            Map.entry("bst", 1),
            Map.entry("cet", 1),
            Map.entry("cest", 2),
            Map.entry("eet", 2),
            Map.entry("eest", 3),
            Map.entry("jst", 9),
            Map.entry("est", -5),
            Map.entry("edt", -4),
            Map.entry("cdt", -5),
            Map.entry("mst", -7),
            Map.entry("mdt", -6),
            Map.entry("pst", -8),
            Map.entry("pdt", -7));

    /// Whether a number is like `20260415`, perhaps with a time of day.
    public static boolean isDigitsOfDate(String number) {
        return DIGITS_OF_DATE.matcher(number).matches();
    }

    /// Empty if a text is no date.
    public static Optional<WrittenTime> parse(String text) {
        try {
            Matcher iso = ISO.matcher(text);
            return iso.matches() && number(iso, 4) < 24
                    ? Optional.of(new WrittenTime(
                            number(iso, 1),
                            number(iso, 2),
                            number(iso, 3),
                            false,
                            LocalTime.of(number(iso, 4), number(iso, 5), number(iso, 6)),
                            iso.group(7).isEmpty() ? Optional.empty() : Optional.of(ZoneOffset.UTC)))
                    : parseAny(expanded(text.replace('\u202f', ' ').replace('\u00a0', ' ')));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static String expanded(String text) {
        Matcher compact = COMPACT.matcher(text);
        return compact.find()
                ? compact.replaceFirst(
                        "$1-$2-$3 " + (compact.group(4) == null ? "" : compact.group(6) == null ? "$4:$5" : "$4:$5:$6"))
                : text;
    }

    private static Optional<WrittenTime> parseAny(String text) {
        Matcher region = REGION.matcher(text);
        Optional<ZoneId> zone = region.find() ? Optional.of(ZoneId.of(region.group(1))) : Optional.empty();
        String rest = REMARK.matcher(region.replaceFirst(" ")).replaceFirst(" ");
        LocalTime time = LocalTime.MIDNIGHT;
        Matcher clock = CLOCK.matcher(rest);
        if (clock.find()) {
            time = clock(clock);
            if (clock.group(6) != null) {
                int sign = clock.group(6).equals("-") ? -1 : 1;
                zone = Optional.of(ZoneOffset.ofHoursMinutes(sign * number(clock, 7), sign * number(clock, 8)));
            }
            rest = clock.replaceFirst(" ");
        }
        return date(rest, time, zone);
    }

    private static LocalTime clock(Matcher clock) {
        int hour = number(clock, 1);
        if (clock.group(5) != null && hour <= 12) {
            hour = hour % 12 + (clock.group(5).equalsIgnoreCase("p") ? 12 : 0);
        }
        int nanos = clock.group(4) == null ? 0 : Integer.parseInt((clock.group(4) + "00000000").substring(0, 9));
        return LocalTime.of(hour, number(clock, 2), number(clock, 3), nanos);
    }

    private static Optional<WrittenTime> date(String text, LocalTime clock, Optional<ZoneId> offset) {
        List<String> numbers = new ArrayList<>();
        Optional<ZoneId> zone = offset;
        int month = 0;
        for (Matcher words = WORD.matcher(text); words.find(); ) {
            String word = words.group().toLowerCase(Locale.ROOT);
            Integer hours = ZONES.get(word);
            if (Character.isDigit(word.charAt(0))) {
                numbers.add(word);
            } else if (hours != null) {
                zone = zone.or(() -> Optional.of(ZoneOffset.ofHours(hours)));
            } else if (named(word, Month.values()) > 0) {
                month = named(word, Month.values());
            } else if (!FILLERS.contains(word) && named(word, DayOfWeek.values()) == 0 && offset.isEmpty()) {
                return Optional.empty();
            }
        }
        if (numbers.size() != (month == 0 ? 3 : 2)) {
            return Optional.empty();
        }
        boolean isYearFirst = numbers.getFirst().length() == 4;
        String yearText = isYearFirst ? numbers.removeFirst() : numbers.removeLast();
        if (yearText.length() != 2 && yearText.length() != 4) {
            return Optional.empty();
        }
        int year = Integer.parseInt(yearText);
        year += yearText.length() == 4 ? 0 : year < 70 ? 2000 : 1900;
        int first = Integer.parseInt(numbers.getFirst());
        int last = Integer.parseInt(numbers.getLast());
        if (month > 0 || isYearFirst) {
            return Optional.of(new WrittenTime(year, month > 0 ? month : first, last, false, clock, zone));
        }
        // Whoever writes dates with points puts the day first.
        return Optional.of(
                text.contains(".")
                        ? new WrittenTime(year, last, first, false, clock, zone)
                        : new WrittenTime(year, first, last, true, clock, zone));
    }

    /// The number from 1 of the constant that a word abbreviates; otherwise 0.
    private static int named(String word, Enum<?>[] constants) {
        for (int i = 0; i < constants.length; i++) {
            if (word.length() >= 3 && constants[i].name().regionMatches(true, 0, word, 0, word.length())) {
                return i + 1;
            }
        }
        return 0;
    }

    private static int number(Matcher matcher, int group) {
        return matcher.group(group) == null ? 0 : Integer.parseInt(matcher.group(group));
    }

    /// Empty if there is no such day.
    public Optional<ZonedDateTime> resolve(boolean dayFirst, ZoneId otherwise) {
        boolean swaps = dayFirst && isOrderOpen;
        try {
            return Optional.of(ZonedDateTime.of(
                    LocalDate.of(year, swaps ? second : first, swaps ? first : second), clock, zone.orElse(otherwise)));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
