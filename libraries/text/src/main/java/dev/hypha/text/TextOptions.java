package dev.hypha.text;

import static dev.hypha.text.internal.Choices.choice;

import dev.hypha.text.internal.Ambiguities;
import dev.hypha.text.internal.FileOptions;
import dev.hypha.text.internal.TimePattern;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// How the text files of a table are read. `docs/sql.md` describes each option.
///
/// @param format the parts of the format that are not detected
/// @param quotes how quotes within quotes are written
/// @param nulls the words that stand for no value
/// @param timePattern how declared dates and times are written
/// @param renamed the names of columns, by their names in the files
/// @param skipsBroken whether lines that cannot be read are left out
/// @param skipsUnfinished whether a last line without a line end is left out
/// @param hasPathColumns whether folders such as `day=2026-03-01` are columns
/// @param hasOrigin whether the node and the file of a row are columns
public record TextOptions(
        TextFormat format,
        Quotes quotes,
        List<String> nulls,
        Optional<DateTimeFormatter> timePattern,
        Map<String, String> renamed,
        boolean skipsBroken,
        boolean skipsUnfinished,
        boolean hasPathColumns,
        boolean hasOrigin) {
    private static final List<String> OWN = List.of(
            "broken",
            "null",
            "origin",
            "path-columns",
            "quotes",
            "rename",
            "time-pattern",
            "unfinished",
            FileOptions.PRUNE,
            FileOptions.TABLE_LOG,
            Ambiguities.DECIMAL_BY,
            Ambiguities.PLUS,
            Ambiguities.REPEATED_HEADER);

    /// Reads the options.
    ///
    /// @throws IllegalArgumentException with the option that is wrong
    public static TextOptions of(Map<String, String> given) {
        TextFormat format = TextFormat.OPEN;
        for (String name : given.keySet()) {
            TextFormat before = format;
            if (TextFormat.OPTIONS.contains(name)) {
                format = read(given, name, value -> before.with(name, value)).orElseThrow();
            } else if (!OWN.contains(name)) {
                throw new IllegalArgumentException("the option '" + name + "' is unknown; the options are "
                        + Stream.concat(TextFormat.OPTIONS.stream(), OWN.stream())
                                .sorted()
                                .toList());
            }
        }
        var _ = Ambiguities.of(given);
        var _ = FileOptions.of(given);
        return new TextOptions(
                format,
                List.of(Quotes.DOUBLED, Quotes.BACKSLASH, Quotes.NONE)
                        .get(choice(given, "quotes", "doubled", "backslash", "none")),
                read(given, "null", words -> List.of(words.split("\\|", -1))).orElse(List.of()),
                read(given, "time-pattern", TextOptions::pattern),
                read(given, "rename", TextOptions::names).orElse(Map.of()),
                choice(given, "broken", "fail", "skip") > 0,
                choice(given, "unfinished", "read", "skip") > 0,
                flag(given, "path-columns"),
                flag(given, "origin"));
    }

    private static <T> Optional<T> read(Map<String, String> given, String name, Function<String, T> reader) {
        try {
            return Optional.ofNullable(given.get(name)).map(reader);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the option '" + name + "' " + e.getMessage(), e);
        }
    }

    private static boolean flag(Map<String, String> given, String name) {
        return choice(given, name, "no", "yes", "false", "true") % 2 == 1;
    }

    private static DateTimeFormatter pattern(String text) {
        try {
            return TimePattern.of(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("is a pattern such as dd/MM/yyyy, was '" + text + "'", e);
        }
    }

    private static Map<String, String> names(String text) {
        Map<String, String> names = new HashMap<>();
        for (String each : text.split("\\|", -1)) {
            String[] pair = each.split(":", -1);
            if (pair.length != 2 || pair[1].isBlank()) {
                throw new IllegalArgumentException("looks like E:event_time|T:trade_time, was '" + text + "'");
            }
            names.put(pair[0], pair[1]);
        }
        return names;
    }
}
