package dev.hypha.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// Converts the bytes of a row to texts.
final class Texts {
    private static final Charset WESTERN = Charset.forName("windows-1252");
    private static final Pattern ESCAPED = Pattern.compile("\\\\([\"\\\\])|\"(\")");
    private static final int SHOWN_MAX = 80;
    private static final char REPLACEMENT = 0xFFFD;

    private Texts() {}

    /// Returns a field of a text in UTF-8.
    static String exact(RowBuffer row, int field) throws CharacterCodingException {
        int length = row.end(field) - row.begin(field);
        String text = new String(row.bytes(), row.begin(field), length, StandardCharsets.UTF_8);
        if (text.indexOf(REPLACEMENT) >= 0) { // a decoder is slower, but tells this character from invalid bytes
            var _ = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(row.bytes(), row.begin(field), length));
        }
        return unquoted(row, field, text);
    }

    /// Returns a field for messages and names, where a wrong letter does no harm.
    static String lenient(RowBuffer row, int field) {
        return unquoted(row, field, lenient(row.bytes(), row.begin(field), row.end(field)));
    }

    private static String unquoted(RowBuffer row, int field, String text) {
        if (row.isQuoted(field) && row.quotes() == Quotes.BACKSLASH) {
            return ESCAPED.matcher(text).replaceAll("$1$2");
        }
        return row.isQuoted(field) ? text.replace("\"\"", "\"") : text;
    }

    private static String lenient(byte[] bytes, int begin, int end) {
        try {
            ByteBuffer some = ByteBuffer.wrap(bytes, begin, end - begin);
            return StandardCharsets.UTF_8.newDecoder().decode(some).toString();
        } catch (CharacterCodingException e) {
            return new String(bytes, begin, end - begin, WESTERN);
        }
    }

    /// Returns the whole row in the form for error messages.
    static String shown(RowBuffer row) {
        int begin = row.begin(0) - (row.isQuoted(0) ? 1 : 0);
        int last = row.size() - 1;
        int end = row.end(last) + (row.isQuoted(last) ? 1 : 0);
        return shown(lenient(row.bytes(), begin, Math.min(end, begin + 4 * SHOWN_MAX)));
    }

    /// Formats a text for error messages: on one line, not too long, and with invisible characters made visible.
    static String shown(String text) {
        StringBuilder shown = new StringBuilder();
        text.codePoints().limit(SHOWN_MAX).forEach(each -> {
            if (each == '\t') {
                shown.append("\\t");
            } else if (each == ' ' || isVisible(each)) {
                shown.appendCodePoint(each);
            } else {
                shown.append(String.format("\\u%04x", each));
            }
        });
        return shown + (text.codePointCount(0, text.length()) > SHOWN_MAX ? "..." : "");
    }

    private static boolean isVisible(int character) {
        return !Character.isISOControl(character)
                && !Character.isSpaceChar(character)
                && Character.getType(character) != Character.FORMAT;
    }

    /// Removes the blanks around a text, including invisible ones.
    static String trimmed(String text) {
        int begin = 0;
        int end = text.length();
        while (begin < end && isBlank(text.charAt(begin))) {
            begin++;
        }
        while (begin < end && isBlank(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(begin, end);
    }

    /// Whether a character is a blank or invisible. Zero bytes are not removed: after a power failure, a disk may
    /// contain them in place of the written data.
    private static boolean isBlank(char each) {
        return Character.isWhitespace(each)
                || Character.isSpaceChar(each)
                || Character.getType(each) == Character.FORMAT;
    }
}
