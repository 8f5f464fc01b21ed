package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.duckdb.internal.process.SqlText;
import dev.hypha.text.internal.WrittenTime;
import java.time.DayOfWeek;
import java.time.Month;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One way to write a date, perhaps with a time of day.
///
/// @param format for DuckDB's `strptime`; it has the day first where the text leaves that open
record DateForm(String format) {
    private static final Pattern PART = Pattern.compile(
            "(?<![0-9])(?<clock>[0-9]{1,2}:[0-9]{2}(?<seconds>:[0-9]{2}(?<fraction>[.,][0-9]{1,9})?)?)(?![0-9])"
                    + "(?<half> ?[AaPp][Mm]\\b)?(?<offset> ?(?:GMT|UTC)?[-+][0-9]{2}(?::?[0-9]{2})?$)?"
                    + "|(?<digits>[0-9]+)|(?<word>\\p{L}+)|(?s:.)");
    private static final String WITH_OFFSET = "'^(.*?) ?(?:GMT|UTC)?([-+][0-9]{2}(?::?[0-9]{2})?)$'";
    private static final Pattern FILLER = Pattern.compile("(?i)t|at|of|st|nd|rd|th|uhr|z|utc|gmt");
    private static final Pattern DAY_FIRST = Pattern.compile("%d(\\W+)%m");
    private static final Pattern MONTH_FIRST = Pattern.compile("%m\\W+%d");
    private static final Pattern FIELD = Pattern.compile("%(.)|\\p{L}+");
    private static final Map<String, String> LETTERS = Map.ofEntries(
            Map.entry("Y", "yyyy"),
            Map.entry("y", "yy"),
            Map.entry("m", "M"),
            Map.entry("b", "MMM"),
            Map.entry("B", "MMMM"),
            Map.entry("a", "EEE"),
            Map.entry("A", "EEEE"),
            Map.entry("I", "h"),
            Map.entry("M", "mm"),
            Map.entry("S", "ss"),
            Map.entry("f", "SSS"),
            Map.entry("n", "SSSSSSSSS"),
            Map.entry("p", "a"),
            Map.entry("z", "XXX"),
            Map.entry("Z", "z"));

    /// Returns the form of a text; empty if it is no date.
    static Optional<DateForm> of(String text) {
        return WrittenTime.parse(text).flatMap(time -> of(text.strip(), time));
    }

    private static Optional<DateForm> of(String text, WrittenTime time) {
        boolean hasName = PART.matcher(text).results().anyMatch(each -> isName(each.group(), Month.values()));
        boolean isYearFirst = text.matches("(?s)\\D*[0-9]{4}.*");
        String letters = isYearFirst ? (hasName ? "Yd" : "Ymd") : (hasName ? "dY" : "dmY");
        StringBuilder format = new StringBuilder();
        int next = 0;
        for (Matcher part = PART.matcher(text); part.find(); ) {
            String found = part.group();
            if (part.group("clock") != null) {
                format.append(clock(part));
            } else if (part.group("digits") != null) {
                if (next == letters.length() || found.length() > 4) {
                    return Optional.empty();
                }
                char letter = letters.charAt(next++);
                format.append('%').append(letter == 'Y' && found.length() < 4 ? 'y' : letter);
            } else if (part.group("word") != null) {
                Optional<String> word = word(found, time);
                if (word.isEmpty()) {
                    return Optional.empty();
                }
                format.append(word.get());
            } else {
                format.append(found.replace("%", "%%"));
            }
        }
        return Optional.of(new DateForm(format.toString()));
    }

    private static String clock(Matcher part) {
        String fraction = Optional.ofNullable(part.group("fraction"))
                .map(it -> it.charAt(0) + (it.length() > 7 ? "%n" : "%f"))
                .orElse("");
        String half = Optional.ofNullable(part.group("half"))
                .map(it -> it.startsWith(" ") ? " %p" : "%p")
                .orElse("");
        return (half.isEmpty() ? "%H" : "%I") + ":%M" + (part.group("seconds") == null ? "" : ":%S") + fraction + half
                + (part.group("offset") == null ? "" : "%z");
    }

    /// Empty for a word whose meaning a format would lose, as that of `p.m.`.
    private static Optional<String> word(String word, WrittenTime time) {
        if (isName(word, Month.values())) {
            return Optional.of(isWhole(word, Month.values()) ? "%B" : "%b" + word.substring(3));
        } else if (isName(word, DayOfWeek.values())) {
            return Optional.of(isWhole(word, DayOfWeek.values()) ? "%A" : "%a" + word.substring(3));
        }
        return FILLER.matcher(word).matches() ? Optional.of(word) : time.zone().map(_ -> "%Z");
    }

    private static boolean isName(String word, Enum<?>[] names) {
        return word.length() >= 3
                && Stream.of(names).anyMatch(each -> each.name().startsWith(word.toUpperCase(Locale.ROOT)));
    }

    private static boolean isWhole(String word, Enum<?>[] names) {
        return word.length() > 3
                && Stream.of(names).anyMatch(each -> each.name().equalsIgnoreCase(word));
    }

    /// Says what would have to be guessed, apart from the order of day and month.
    Optional<String> doubt() {
        return format.contains("%y")
                ? Optional.of("whose year has only two digits")
                : Optional.of("which has the name of a time zone").filter(_ -> format.contains("%Z"));
    }

    boolean hasClock() {
        return format.contains("%M");
    }

    boolean hasOffset() {
        return format.endsWith("%z");
    }

    /// What stands between day and month, if these are numbers before the year.
    Optional<String> separator() {
        return Optional.of(DAY_FIRST.matcher(format)).filter(Matcher::find).map(it -> it.group(1));
    }

    /// Whether day and month may be the other way round. Whoever writes dates with points puts the day first.
    boolean isOrderOpen() {
        return separator().filter(it -> !it.contains(".")).isPresent();
    }

    DateForm monthFirst() {
        return new DateForm(DAY_FIRST.matcher(format).replaceFirst("%m$1%d"));
    }

    /// It as the option `time-pattern`.
    String pattern() {
        return FIELD.matcher(format)
                .replaceAll(field -> field.group(1) == null
                        ? "'" + field.group() + "'"
                        : LETTERS.getOrDefault(field.group(1), field.group(1)));
    }

    /// Whether a format has day and month the other way round than the option `time-pattern`.
    static boolean contradicts(String format, String pattern) {
        return DAY_FIRST.matcher(format).find()
                ? pattern.matches("[^yu]*M+\\W+d.*")
                : !format.startsWith("%Y") && MONTH_FIRST.matcher(format).find() && pattern.matches(".*d\\W+M.*");
    }

    /// Returns the expression that reads a text in one of some formats, and is NULL if it fits none.
    ///
    /// `strptime` alone would read `epoch` and a year of two digits. With an offset it takes the 31st of February
    /// for a day of March, and with a list of formats it applies the offset of one row to later ones.
    static String reading(String text, List<String> formats, String type) {
        return formats.stream()
                .map(each -> new DateForm(each).hasOffset()
                        ? "TRY_CAST(CAST(try_strptime(regexp_extract(" + text + ", " + WITH_OFFSET + ", 1), "
                                + SqlText.literal(each.replace("%z", "")) + ") AS VARCHAR) || regexp_extract(" + text
                                + ", " + WITH_OFFSET + ", 2) AS " + type + ")"
                        : "CAST(try_strptime(" + text + ", " + SqlText.literal(each) + ") AS " + type + ")")
                .collect(Collectors.joining(
                        ", ",
                        "CASE WHEN regexp_matches(" + text + ", '^[^:]*[0-9]{4}| [0-9]{4}$') THEN coalesce(",
                        ") END"));
    }
}
