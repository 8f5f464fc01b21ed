package dev.hypha.sql.duckdb.internal.child;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// JSON is plain if each line is one valid object, and each field has one spelling and one kind of values.
final class PlainJson extends PlainScan {
    private static final int DEPTH_MAX = 100;
    private static final int DIGITS_MAX = 19;

    /// A number with a point and so many characters comes back from a double as it was.
    private static final int EXACT_LENGTH_MAX = 16;

    /// Smaller numbers may get an exponent.
    private static final byte[] TINY = "0.0000".getBytes(UTF_8);

    private static final byte[] TRUE = "true".getBytes(UTF_8);
    private static final byte[] FALSE = "false".getBytes(UTF_8);
    private static final byte[] NULL = "null".getBytes(UTF_8);

    private final Map<String, Field> fields = new LinkedHashMap<>();
    private final Field start = new Field("\n", "", null);
    private final TextFile file;

    /// Whether DuckDB may write the current value in another way than [JsonReader].
    private boolean isRewritten;

    /// Where the latest backslash in a text is.
    private int lastEscape = -1;

    private static final class Field {
        final byte[] quoted;
        final long firstWord;
        final long mask;
        final @Nullable ExtractColumn column;
        final TypeGuess guess;

        /// The field that has followed it last.
        Field next = this;
        long line = -1;

        Field(String name, String type, @Nullable ExtractColumn column) {
            guess = new TypeGuess(type);
            this.column = column;
            quoted = ('"' + name + '"').getBytes(UTF_8);
            firstWord = Bytes.word(Arrays.copyOf(quoted, Long.BYTES), 0);
            mask = -1L >>> (Byte.SIZE * Math.max(0, Long.BYTES - quoted.length));
        }
    }

    private PlainJson(TextFile file, boolean hasReturns, Extract extract) {
        super(hasReturns, extract);
        this.file = file;
    }

    /// @param content the file, or a copy of it
    static Optional<FileContent> scan(TextFile file, Path content, boolean hasReturns, Extract extract)
            throws IOException {
        Map<String, TypeGuess> all = new LinkedHashMap<>();
        long lines = 0;
        for (PlainJson range : of(content, false, extract, () -> new PlainJson(file, hasReturns, extract))) {
            for (Map.Entry<String, Field> each : range.fields.entrySet()) {
                all.computeIfAbsent(each.getKey(), name -> new TypeGuess(file.typeOf(name)))
                        .addAll(each.getValue().guess, lines);
            }
            lines += range.lines;
        }
        for (Map.Entry<String, TypeGuess> each : all.entrySet()) {
            String name = each.getKey();
            if (name.isEmpty()
                    || name.contains("\\")
                    || !file.nameOf(name).equals(name)
                    || file.has(name)
                    || each.getValue().isMixedJson()) {
                return Optional.empty();
            }
            file.add(name, name).guess().addAll(each.getValue(), 0);
        }
        return all.isEmpty() || all.size() > TextFile.COLUMNS_MAX
                ? Optional.empty()
                : Optional.of(file.content(',', Optional.of('.'), rowBytes(content, lines), 0, ""));
    }

    @Override
    int row(int from) throws IOException {
        int at = blanks(from);
        if (bytes[at] != '{') {
            return emptyLine(from);
        }
        Field field = start;
        do {
            at = blanks(at + 1);
            if (!isAt(field.next, at) && !findNext(field, at)) {
                return NOT_PLAIN;
            }
            field = field.next;
            at = blanks(at + field.quoted.length);
            if (bytes[at] != ':' || field.line == lines || field.equals(start)) {
                return NOT_PLAIN;
            }
            field.line = lines;
            int begin = blanks(at + 1);
            int end = value(begin, 0);
            if (end < 0) {
                return NOT_PLAIN;
            }
            add(field.guess, begin, end);
            if (isRewritten) {
                field.guess.markRewritten();
                isRewritten = false;
            }
            if (field.column != null) {
                extract(field.column, begin, end);
            }
            at = blanks(end);
        } while (bytes[at] == ',');
        extracted.row++;
        return bytes[at] == '}' ? afterLineEnd(blanks(at + 1)) : NOT_PLAIN;
    }

    private boolean isAt(Field field, int at) {
        return (Bytes.word(bytes, at) & field.mask) == field.firstWord
                && (field.quoted.length <= Long.BYTES || has(at, field.quoted));
    }

    private boolean findNext(Field before, int at) {
        int end = bytes[at] == '"' ? string(at) : NOT_PLAIN;
        if (end < 0 || fields.size() > TextFile.COLUMNS_MAX) {
            return false;
        }
        before.next = fields.computeIfAbsent(
                text(at + 1, end - 1), name -> new Field(name, file.typeOf(name), extracted.column(name)));
        return true;
    }

    private void add(TypeGuess guess, int from, int to) throws IOException {
        boolean isKnown = switch (bytes[from]) {
            case 'n' -> true;
            case '"' -> addString(guess, from + 1, to - 1);
            case 't', 'f' -> guess.addIfKnown(Forms.TRUE);
            case '{', '[' -> guess.addIfKnown(Forms.NESTED);
            default -> guess.addIfKnown(bytes, from, to);
        };
        if (!isKnown) {
            addNew(guess, from, to);
        }
    }

    /// Returns false if the string must be parsed.
    private boolean addString(TypeGuess guess, int from, int to) {
        if (guess.isSettled()) {
            guess.count(lastEscape < from ? Look.of(bytes, from, to) : Look.ofEscaped(bytes, from, to));
            return true;
        }
        if (from == to) {
            return guess.addIfKnown(Forms.EMPTY);
        }
        boolean isDigits = to - from <= Forms.LENGTH_MAX && Bytes.digitsEnd(bytes, from) == to;
        return isDigits ? guess.addQuotedDigitsIfKnown(to - from) : guess.addIfKnown(Forms.ofTime(bytes, from, to));
    }

    private void addNew(TypeGuess guess, int from, int to) throws IOException {
        try (JsonParser json = JsonReader.JSON.createParser(bytes, from, to - from)) {
            guess.addJson(json.nextToken(), json.getText(), lines + 1);
        }
    }

    private void extract(ExtractColumn column, int from, int to) throws IOException {
        if (bytes[from] == '{' || bytes[from] == '[' || lastEscape > from) {
            column.set(extracted.row, decoded(from, to));
        } else if (bytes[from] != 'n') {
            int quote = bytes[from] == '"' ? 1 : 0;
            column.set(extracted.row, bytes, from + quote, to - quote);
        }
    }

    @Override
    void endBuffer() {
        lastEscape = -1;
    }

    private String decoded(int from, int to) throws IOException {
        try (JsonParser json = JsonReader.JSON.createParser(bytes, from, to - from)) {
            return json.nextToken().isStructStart() ? JsonReader.nested(json) : json.getText();
        }
    }

    private int blanks(int from) {
        return bytes[from] > ' ' ? from : blanksEnd(from);
    }

    private int blanksEnd(int from) {
        int at = from;
        while (bytes[at] == ' ') {
            at++;
        }
        return at;
    }

    // Each of these returns the end of what begins at a position.

    private int value(int at, int depth) {
        return switch (bytes[at]) {
            case '"' -> string(at);
            case 't' -> word(at, TRUE);
            case 'f' -> word(at, FALSE);
            case 'n' -> word(at, NULL);
            case '{' -> nested(at, '}', depth);
            case '[' -> nested(at, ']', depth);
            default -> number(at);
        };
    }

    private int word(int at, byte[] word) {
        return has(at, word) ? at + word.length : NOT_PLAIN;
    }

    private int nested(int from, char close, int depth) {
        if (bytes[blanks(from + 1)] == close) {
            return blanks(from + 1) + 1;
        }
        int at = from;
        do {
            at = blanks(at + 1);
            if (close == '}') {
                at = bytes[at] == '"' ? string(at) : NOT_PLAIN;
                if (at < 0 || bytes[blanks(at)] != ':') {
                    return NOT_PLAIN;
                }
                at = blanks(blanks(at) + 1);
            }
            at = depth < DEPTH_MAX ? value(at, depth + 1) : NOT_PLAIN;
            if (at < 0) {
                return NOT_PLAIN;
            }
            at = blanks(at);
        } while (bytes[at] == ',');
        return bytes[at] == close ? at + 1 : NOT_PLAIN;
    }

    private int number(int from) {
        int first = bytes[from] == '-' ? from + 1 : from;
        int at = digits(first, bytes[first] == '0' ? 1 : DIGITS_MAX);
        int point = at;
        if (at >= 0 && bytes[at] == '.') {
            at = digits(at + 1, 2 * DIGITS_MAX);
        }
        if (at < 0) {
            return NOT_PLAIN;
        }
        if ((bytes[at] | ' ') == 'e') {
            isRewritten = true;
            return digits(bytes[at + 1] == '-' || bytes[at + 1] == '+' ? at + 2 : at + 1, 2);
        }
        isRewritten |= at == point
                ? first > from && (bytes[first] == '0' || at - first == DIGITS_MAX)
                : !isShortest(from, point, at);
        return at;
    }

    /// Whether a number with a point is surely written as DuckDB would write its double.
    private boolean isShortest(int from, int point, int to) {
        boolean endsWithZero = bytes[to - 1] == '0';
        return to - from <= EXACT_LENGTH_MAX
                && !(endsWithZero && (to > point + 2 || bytes[from] == '-'))
                && !(to - point >= TINY.length && has(point - 1, TINY));
    }

    private int digits(int from, int most) {
        int end = Bytes.digitsEnd(bytes, from);
        return end > from && end - from <= most ? end : NOT_PLAIN;
    }

    private int string(int from) {
        int at = Bytes.find(bytes, from + 1, '\\');
        while (bytes[at] == '\\') {
            lastEscape = at;
            int end = escape(at);
            if (end < 0) {
                return NOT_PLAIN;
            }
            at = Bytes.find(bytes, end, '\\');
        }
        return bytes[at] == '"' ? at + 1 : NOT_PLAIN;
    }

    private int escape(int at) {
        if (bytes[at + 1] != 'u') {
            return "\"\\/bfnrt".indexOf(bytes[at + 1]) < 0 ? NOT_PLAIN : at + 2;
        }
        char first = escaped(at);
        if (Character.isSurrogate(first)) {
            return Character.isSurrogatePair(first, escaped(at + 6)) ? at + 12 : NOT_PLAIN;
        }
        isRewritten |= first < ' ';
        return first == 0 ? NOT_PLAIN : at + 6;
    }

    /// The character of an escape with four digits; or 0.
    private char escaped(int at) {
        int value = bytes[at] == '\\' && bytes[at + 1] == 'u' ? 0 : -1;
        for (int each = at + 2; each < at + 6; each++) {
            value = (value << 4) | Character.digit(bytes[each], 16);
        }
        return (char) Math.max(0, value);
    }
}
