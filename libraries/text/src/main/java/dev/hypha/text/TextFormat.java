package dev.hypha.text;

import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The parts of a text file's format that the user has set. [TextRows#open] determines the others from the
/// file itself.
///
/// @param encoding the encoding of the characters; if it is not set, a byte order mark or zero bytes determine it, and
///     otherwise it is UTF-8. A byte order mark overrides this setting
/// @param separator the separator between fields
/// @param header whether the first row contains the names of columns
/// @param skip how many lines at the top are skipped
/// @param decimal the decimal sign, `.` or `,`
/// @param numbers whether the file contains only numbers. Then lines that begin with `#` or `%` are comments, and a row
///     that the usual separator does not divide may have another one
public record TextFormat(
        Optional<Charset> encoding,
        Optional<Separator> separator,
        Optional<Boolean> header,
        int skip,
        Optional<Character> decimal,
        boolean numbers) {
    /// Everything is determined from the file.
    public static final TextFormat OPEN =
            new TextFormat(Optional.empty(), Optional.empty(), Optional.empty(), 0, Optional.empty(), false);

    /// Everything is determined from the file, which contains only numbers.
    public static final TextFormat NUMBERS =
            new TextFormat(Optional.empty(), Optional.empty(), Optional.empty(), 0, Optional.empty(), true);

    /// The names of the options for [#with].
    public static final List<String> OPTIONS = List.of("decimal", "encoding", "header", "separator", "skip");

    /// Returns this format with one option set, from the text that a user writes.
    ///
    /// @param option one of [#OPTIONS]
    /// @param value such as `windows-1252`, `tab`, `yes`, `2` or `comma`
    /// @return the format
    /// @throws IllegalArgumentException if the value is invalid; the message continues after the option's name
    public TextFormat with(String option, String value) {
        String text = value.strip().toLowerCase(Locale.ROOT);
        return switch (option) {
            case "encoding" ->
                new TextFormat(Optional.of(charset(value.strip())), separator, header, skip, decimal, numbers);
            case "separator" ->
                new TextFormat(encoding, Optional.of(Separator.of(value)), header, skip, decimal, numbers);
            case "header" -> new TextFormat(encoding, separator, Optional.of(flag(text)), skip, decimal, numbers);
            case "skip" -> new TextFormat(encoding, separator, header, lines(text), decimal, numbers);
            case "decimal" -> new TextFormat(encoding, separator, header, skip, Optional.of(sign(text)), numbers);
            default -> throw new IllegalArgumentException("is unknown; the options are " + OPTIONS);
        };
    }

    private static Charset charset(String name) {
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "is the name of an encoding such as UTF-8, UTF-16 or windows-1252, was '" + name + "'", e);
        }
    }

    static boolean flag(String text) {
        return switch (text) {
            case "true", "yes", "on" -> true;
            case "false", "no", "off" -> false;
            default -> throw new IllegalArgumentException("is yes or no, was '" + text + "'");
        };
    }

    private static int lines(String text) {
        if (!text.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException("is a number of lines, was '" + text + "'");
        }
        return Integer.parseInt(text);
    }

    private static char sign(String text) {
        return switch (text) {
            case "comma", "," -> ',';
            case "point", "dot", "." -> '.';
            default -> throw new IllegalArgumentException("is comma or point, was '" + text + "'");
        };
    }
}
