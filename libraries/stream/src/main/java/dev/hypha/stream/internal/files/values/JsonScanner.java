package dev.hypha.stream.internal.files.values;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// Finds the tokens of strictly valid JSON in bytes. It reports no errors: whatever it does not take is left to
/// Jackson. A line end is no blank, so it never reads into the next line. The array needs [Words#SLACK].
final class JsonScanner {
    /// Below Jackson's limits for numbers, names and depth.
    private static final int NUMBER_BYTES_MAX = 400;

    private static final int NAME_BYTES_MAX = 1000;
    private static final int DEPTH_MAX = 32;
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";
    private static final byte[] TRUE = "true".getBytes(UTF_8);
    private static final byte[] FALSE = "false".getBytes(UTF_8);
    private static final byte[] NULL = "null".getBytes(UTF_8);

    final byte[] bytes;
    final int to;
    int at;

    /// The last token, without its quotes.
    int start;

    int end;

    /// The last token, if it is a text whose bytes are not its letters.
    @Nullable
    String decoded;

    JsonScanner(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        this.at = from;
        this.to = to;
    }

    /// Passes over blanks, and returns the next byte, or 0 at the end.
    int peek() {
        for (; at < to; at++) {
            byte next = bytes[at];
            if (next > ' ' || (next != ' ' && next != '\t')) {
                return next;
            }
        }
        return 0;
    }

    boolean take(char sign) {
        boolean isThere = peek() == sign;
        at += isThere ? 1 : 0;
        return isThere;
    }

    private boolean take(byte[] expected) {
        boolean isThere = to - at >= expected.length
                && Arrays.equals(bytes, at, at + expected.length, expected, 0, expected.length);
        at += isThere ? expected.length : 0;
        return isThere;
    }

    boolean takeLineEnd() {
        boolean hasReturn = take('\r');
        return takeAny('\n', '\n') || hasReturn;
    }

    boolean takeNull() {
        return peek() == 'n' && take(NULL);
    }

    boolean takeName() {
        return takeText() && end - start <= NAME_BYTES_MAX && take(':');
    }

    /// Takes a text, a number, `true` or `false`.
    boolean takeScalar() {
        int first = peek();
        if (first == '"') {
            return takeText();
        }
        start = at;
        decoded = null;
        boolean isTaken = first == 't' ? take(TRUE) : first == 'f' ? take(FALSE) : takeNumber();
        end = at;
        return isTaken;
    }

    private boolean takeNumber() {
        var _ = takeAny('-', '-');
        return (takeAny('0', '0') || takeDigits())
                && (!takeAny('.', '.') || takeDigits())
                && (!takeAny('e', 'E') || takeExponent())
                && at - start <= NUMBER_BYTES_MAX;
    }

    private boolean takeExponent() {
        var _ = takeAny('+', '-');
        return takeDigits();
    }

    private boolean takeAny(char one, char other) {
        boolean isThere = at < to && (bytes[at] == one || bytes[at] == other);
        at += isThere ? 1 : 0;
        return isThere;
    }

    private boolean takeDigits() {
        int first = at;
        at = Math.min(digitsEnd(first), to);
        return at > first;
    }

    boolean takeText() {
        if (!take('"')) {
            return false;
        }
        start = at;
        decoded = null;
        end = plainEnd(at);
        if (end < to && bytes[end] == '"') {
            at = end + 1;
            return true;
        }
        StringBuilder text = new StringBuilder();
        at = start;
        boolean isTaken = takeRestOfText(text);
        decoded = text.toString();
        return isTaken;
    }

    /// The position of the next byte that is no letter of a text by itself. It may be beyond the end.
    int plainEnd(int from) {
        int next = from;
        for (; next < to; next += Long.BYTES) {
            long word = Words.at(bytes, next);
            long found = Words.find(word, '"') | Words.find(word, '\\') | Words.findUnusual(word);
            if (found != 0) {
                return next + Words.place(found);
            }
        }
        return next;
    }

    /// The position of the next byte that is no digit. It may be beyond the end.
    int digitsEnd(int from) {
        int next = from;
        for (; next < to; next += Long.BYTES) {
            long found = Words.findNoDigit(Words.at(bytes, next));
            if (found != 0) {
                return next + Words.place(found);
            }
        }
        return next;
    }

    /// Takes a text after its first quote.
    ///
    /// @param text null if its letters are not needed
    private boolean takeRestOfText(@Nullable StringBuilder text) {
        while (true) {
            end = plainEnd(at);
            boolean isAscii = end >= to || bytes[end] >= 0;
            while (end < to && bytes[end] < 0) {
                end = plainEnd(end + 1);
            }
            if (end >= to) {
                return false;
            } else if (text != null || !isAscii) {
                String part = new String(bytes, at, end - at, UTF_8);
                if (part.indexOf('\uFFFD') >= 0) {
                    return false;
                } else if (text != null) {
                    text.append(part);
                }
            }
            at = end + 1;
            if (bytes[end] == '"') {
                return true;
            }
            int letter = bytes[end] == '\\' ? takeEscape() : -1;
            if (letter < 0) {
                return false;
            } else if (text != null) {
                text.append((char) letter);
            }
        }
    }

    /// Returns the letter, or -1.
    private int takeEscape() {
        if (takeAny('u', 'u')) {
            int letter = 0;
            for (int digits = 0; digits < 4; digits++, at++) {
                if (at == to || !HexFormat.isHexDigit(bytes[at] & 0xFF)) {
                    return -1;
                }
                letter = 16 * letter + HexFormat.fromHexDigit(bytes[at]);
            }
            return letter;
        }
        int escape = at < to ? ESCAPES.indexOf(bytes[at++] & 0xFF) : -1;
        return escape < 0 ? -1 : ESCAPED.charAt(escape);
    }

    /// The last text.
    String text() {
        return decoded != null ? decoded : new String(bytes, start, end - start, ISO_8859_1);
    }

    boolean skipValue(int depth) {
        int first = peek();
        if (first == '"') {
            at++;
            return takeRestOfText(null);
        } else if (first != '{' && first != '[') {
            return first == 'n' ? take(NULL) : takeScalar();
        }
        at++;
        char closing = first == '{' ? '}' : ']';
        if (take(closing)) {
            return true;
        }
        do {
            if (depth == DEPTH_MAX || (first == '{' && !takeName()) || !skipValue(depth + 1)) {
                return false;
            }
        } while (take(','));
        return take(closing);
    }
}
