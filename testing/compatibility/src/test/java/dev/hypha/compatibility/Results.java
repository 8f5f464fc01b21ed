package dev.hypha.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What one version of Hypha gives for the cases of the [Corpus]. Its file has a line for each case: the name, the
/// checksum of the input and the result, with tabs between them.
record Results(SortedMap<String, Result> byCase) {
    static final String NO_INPUT = "-";

    /// One line of the file.
    ///
    /// @param text has escapes for line ends and other control characters
    record Result(String input, String text) {}

    private static final Pattern ESCAPED = Pattern.compile("[\\\\\\p{Cc}\\p{Cf}\\p{Cs}]");

    /// Reads a file, which need not exist.
    static Results read(Path file) throws IOException {
        SortedMap<String, Result> all = new TreeMap<>();
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            String[] cells = line.split("\t", 3);
            all.put(cells[0], new Result(cells[1], cells[2]));
        }
        return new Results(all);
    }

    void write(Path file) throws IOException {
        StringBuilder lines = new StringBuilder();
        byCase.forEach((name, result) ->
                lines.append(String.join("\t", name, result.input, result.text)).append('\n'));
        Files.writeString(file, lines);
    }

    boolean has(String name) {
        return byCase.containsKey(name);
    }

    void put(String name, String input, String text) {
        byCase.put(
                name,
                new Result(
                        input,
                        ESCAPED.matcher(text).replaceAll(each -> Matcher.quoteReplacement(escape(each.group())))));
    }

    private static String escape(String character) {
        return switch (character) {
            case "\n" -> "\\n";
            case "\r" -> "\\r";
            case "\\" -> "\\\\";
            default -> "\\u%04x".formatted(character.codePointAt(0));
        };
    }
}
