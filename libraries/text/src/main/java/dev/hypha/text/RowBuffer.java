package dev.hypha.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Reads a text row by row, and finds the fields of the current row in the buffer. It creates no object for a row.
///
/// The buffer always has an extra line end after the last byte, so that loops do not need to check the limit.
final class RowBuffer {
    /// The largest size of the buffer for a row. Without this limit, a file without line ends, or with a quote that
    /// is never closed, would be read completely into memory.
    private static final int ROW_MAX = 1 << 28;

    /// A quote that is still open after so many bytes counts as never closed, because the heap could not hold its text.
    private static final long QUOTED_MAX =
            Math.min(ROW_MAX, Runtime.getRuntime().maxMemory() / 8);

    /// So many digits always fit into a long.
    static final int DIGITS_MAX = 18;

    /// Two numbers, their separator and a line end.
    private static final int PAIR_MAX = 2 * DIGITS_MAX + 3;

    private static final int OPENING_MAX = 200;
    /// What a spreadsheet leaves of a failed formula, such as `#N/A` or `#REF!`, with a further cell behind it.
    private static final Pattern ERROR_CELL =
            Pattern.compile("#(N/[ADB]|NV|[¡¿]?[\\p{Lu}/0]{3,12}[!?])[,;|\t ]+[-#\"\\d]");

    private static final int ERROR_CELL_MAX = 40;
    private static final int MORE = -1;
    private static final byte BLANK = 1;
    private static final byte SIGN = 2;
    private static final byte END = 3;

    private final InputStream in;
    private final boolean numbers;
    private final byte[] kinds = new byte[256];
    private byte[] bytes = new byte[(1 << 16) + 1];
    private Quotes quotes = Quotes.DOUBLED;
    private int headerWidth;
    private int limit;
    private boolean ended;
    private int begin;
    private int at;
    private int stop;

    private int size;
    private int[] begins = new int[16];
    private int[] ends = new int[16];
    private boolean[] quoted = new boolean[16];
    private long line;
    private long nextLine = 1;
    private long numberedComment;
    private int linesWithin;
    private boolean filled;
    private boolean strayQuote;
    private boolean otherSeparators;

    /// @param numbers whether lines that begin with `#` or `%` are comments
    RowBuffer(InputStream in, boolean numbers) throws IOException {
        this.in = in;
        this.numbers = numbers;
        use(Separator.BLANKS);
        fill();
    }

    /// Creates a buffer for [#load].
    RowBuffer(Separator separator) {
        this.in = InputStream.nullInputStream();
        this.numbers = false;
        this.ended = true;
        use(separator);
    }

    /// Makes some bytes the current row, and returns whether it has any content.
    boolean load(byte[] row, int from, int length) {
        if (length >= bytes.length) {
            bytes = new byte[length + 1];
        }
        System.arraycopy(row, from, bytes, 0, length);
        limit = length;
        bytes[limit] = '\n';
        int after = split(0);
        strayQuote |= after < limit;
        return filled;
    }

    /// Sets the separator for the following rows.
    void use(Separator separator) {
        use(separator, false);
    }

    /// Sets the separator for the following rows.
    ///
    /// @param reportsOthers whether [#hasOtherSeparators] reports other separators in rows that are divided by
    ///     blanks
    void use(Separator separator, boolean reportsOthers) {
        Arrays.fill(kinds, (byte) 0);
        kinds[' '] = BLANK;
        kinds['\t'] = BLANK;
        kinds['\n'] = END;
        kinds['\r'] = END;
        if (separator.isBlanks()) {
            if (reportsOthers) {
                kinds[','] = SIGN;
                kinds[';'] = SIGN;
                kinds['|'] = SIGN;
            }
            stop = BLANK;
        } else {
            kinds[separator.sign()] = SIGN;
            stop = SIGN;
        }
    }

    /// Goes to the next row that is not empty.
    boolean next() throws IOException {
        int width = headerWidth > 0 ? headerWidth : size;
        while (at < limit || fill()) {
            int after = isComment(at) ? skipLine(at) : split(at);
            if (linesWithin > 0 && (after == MORE ? isOverlong() : strayQuote && enclosesRows(after, width))) {
                after = splitWithoutQuotes(at); // so that it takes no other row with it
                strayQuote = true;
            }
            if (after == MORE) {
                fill();
                continue;
            }
            begin = at;
            at = after;
            line = nextLine;
            nextLine += 1 + linesWithin;
            if (filled) {
                return true;
            }
        }
        return false;
    }

    private boolean isOverlong() {
        return linesWithin > 0 && limit - at >= QUOTED_MAX;
    }

    /// Whether nearly all further lines of the row are wide enough for rows. Otherwise they are the text of a cell.
    private boolean enclosesRows(int end, int width) {
        int lines = 0;
        int narrow = 0;
        for (int p = skipLine(at); p < end; ) {
            p = splitWithoutQuotes(p);
            lines += filled ? 1 : 0;
            narrow += filled && size < width ? 1 : 0;
        }
        split(at);
        return 5 * narrow <= lines;
    }

    private int splitWithoutQuotes(int from) {
        Quotes usual = quotes;
        quotes = Quotes.NONE;
        int after = split(from);
        quotes = usual;
        return after;
    }

    /// Reads the next rows that are in the buffer, as long as each is two numbers of mere digits with one separator.
    ///
    /// @return how many numbers were stored
    int nextPairs(long[] into) {
        int count = 0;
        while (count + 1 < into.length && at + PAIR_MAX < limit) {
            int between = readDigits(at, into, count);
            if (between == at || kinds[bytes[between] & 0xFF] != stop) {
                break;
            }
            int end = readDigits(between + 1, into, count + 1);
            if (end == between + 1 || kinds[bytes[end] & 0xFF] != END) {
                break;
            }
            at = afterEnd(end);
            count += 2;
        }
        nextLine += count / 2;
        return count;
    }

    /// Reads up to [#DIGITS_MAX] digits, and returns where they end.
    private int readDigits(int from, long[] into, int place) {
        long word = DigitWords.at(bytes, from);
        int count = DigitWords.count(word);
        long value = DigitWords.value(word, count);
        if (count == Long.BYTES) {
            for (; count < DIGITS_MAX && bytes[from + count] >= '0' && bytes[from + count] <= '9'; count++) {
                value = value * 10 + bytes[from + count] - '0';
            }
        }
        into[place] = value;
        return from + count;
    }

    /// Returns the beginning of the first line.
    String opening() {
        int end = 0;
        while (end < OPENING_MAX && bytes[end] != '\n' && bytes[end] != '\r') {
            end++;
        }
        return new String(bytes, 0, end, StandardCharsets.ISO_8859_1);
    }

    /// Skips a line, whatever it contains.
    boolean skipLine() throws IOException {
        while (at < limit || fill()) {
            int after = skipLine(at);
            if (after != MORE) {
                at = after;
                nextLine++;
                return true;
            }
            fill();
        }
        return false;
    }

    /// Reads more bytes, and keeps those from the current row on.
    ///
    /// @return false at the end of the text
    private boolean fill() throws IOException {
        if (ended) {
            return false;
        }
        int kept = limit - at;
        byte[] into = bytes;
        if (kept == bytes.length - 1) {
            if (kept >= ROW_MAX) {
                throw new IOException("line " + nextLine + " has no end within " + ROW_MAX
                        + " bytes; is this a text, or is there a quote that is not closed?");
            }
            into = new byte[2 * kept + 1];
        }
        System.arraycopy(bytes, at, into, 0, kept);
        bytes = into;
        at = 0;
        limit = kept;
        while (limit < bytes.length - 1 && !ended) {
            int read = in.read(bytes, limit, bytes.length - 1 - limit);
            ended = read < 0;
            limit += Math.max(read, 0);
        }
        bytes[limit] = '\n';
        return limit > kept || (ended && kept > 0);
    }

    /// Runs an action for each of the next rows without leaving the current position, up to a number of rows, and
    /// only for rows that are in the buffer.
    void lookAhead(int rowsMax, Runnable each) throws IOException {
        int p = at;
        for (int rows = 0; rows < rowsMax && p < limit; ) {
            int after = isComment(p) ? skipLine(p) : split(p);
            if (after == MORE) {
                if (rows > 0 || isOverlong() || !fill()) {
                    return;
                }
                p = at;
                continue;
            }
            p = after;
            if (filled) {
                rows++;
                each.run();
            }
        }
    }

    private boolean isComment(int from) {
        if (!numbers) {
            return false;
        }
        int p = from;
        while (bytes[p] == ' ' || bytes[p] == '\t') {
            p++;
        }
        boolean isComment = bytes[p] == '%' || (bytes[p] == '#' && !beginsWithErrorCell(p));
        if (isComment && headerWidth > 0 && numberedComment == 0 && mayBeRow(p)) {
            numberedComment = nextLine;
        }
        return isComment;
    }

    private boolean mayBeRow(int comment) {
        byte next = bytes[comment + 1];
        return (bytes[comment] == '#' && next >= '0' && next <= '9')
                || (split(comment) != MORE
                        && size == headerWidth
                        && IntStream.range(1, size).anyMatch(field -> Numbers.hasOnlyNumberCharacters(this, field)));
    }

    private boolean beginsWithErrorCell(int from) {
        int length = Math.min(limit - from, ERROR_CELL_MAX);
        return ERROR_CELL
                .matcher(new String(bytes, from, length, StandardCharsets.UTF_8))
                .lookingAt();
    }

    private int skipLine(int from) {
        filled = false;
        linesWithin = 0;
        int p = from;
        while (kinds[bytes[p] & 0xFF] != END) {
            p++;
        }
        return afterEnd(p);
    }

    /// Returns where the next line begins, after a line end: LF, CR, or both.
    private int afterEnd(int end) {
        if (end == limit) {
            return ended ? limit : MORE;
        }
        if (bytes[end] == '\r') {
            if (end + 1 == limit && !ended) {
                return MORE;
            }
            return end + 1 < limit && bytes[end + 1] == '\n' ? end + 2 : end + 1;
        }
        return end + 1;
    }

    /// Finds the fields of the row that begins at a byte.
    ///
    /// @return where the next row begins, or [#MORE] if this one does not end within the buffer
    private int split(int from) {
        byte[] text = bytes;
        byte[] kindOf = kinds;
        int stopAt = stop;
        size = 0;
        filled = false;
        strayQuote = false;
        otherSeparators = false;
        linesWithin = 0;
        int p = from;
        while (true) {
            byte kind = kindOf[text[p] & 0xFF];
            while (kind == BLANK) {
                kind = kindOf[text[++p] & 0xFF];
            }
            if (text[p] == '"' && quotes != Quotes.NONE) {
                p = splitQuoted(p);
                if (p == MORE) {
                    return MORE;
                }
                kind = kindOf[text[p] & 0xFF];
            } else {
                int first = p;
                while (kind < stopAt) {
                    kind = kindOf[text[++p] & 0xFF];
                }
                int end = p;
                while (end > first && kindOf[text[end - 1] & 0xFF] == BLANK) {
                    end--;
                }
                add(first, end, false);
            }
            while (kind == BLANK) {
                kind = kindOf[text[++p] & 0xFF];
            }
            if (kind == END) {
                return afterEnd(p);
            } else if (kind == SIGN) {
                otherSeparators = stopAt == BLANK;
                p++;
            }
        }
    }

    private void add(int begin, int end, boolean isQuoted) {
        if (size == begins.length) {
            begins = Arrays.copyOf(begins, 2 * size);
            ends = Arrays.copyOf(ends, 2 * size);
            quoted = Arrays.copyOf(quoted, 2 * size);
        }
        begins[size] = begin;
        ends[size] = end;
        quoted[size++] = isQuoted;
        filled |= end > begin || isQuoted;
    }

    /// Reads a field in quotes by the rules of RFC 4180: line ends and separators in it are text, and quotes in it
    /// are doubled.
    private int splitQuoted(int open) {
        int p = open + 1;
        while (true) {
            if (p >= limit) {
                if (!ended) {
                    return MORE;
                }
                strayQuote = true; // the quote is never closed
                add(open, limit, false);
                return limit;
            }
            if (bytes[p] == '\\' && quotes == Quotes.BACKSLASH && (bytes[p + 1] == '"' || bytes[p + 1] == '\\')) {
                p++;
            } else if (bytes[p] == '"') {
                if (p + 1 == limit && !ended) {
                    return MORE;
                }
                if (p + 1 == limit || bytes[p + 1] != '"') {
                    break;
                }
                p++;
            } else if (bytes[p] == '\n' || (bytes[p] == '\r' && bytes[p + 1] != '\n')) {
                linesWithin++;
            }
            p++;
        }
        int close = p++;
        if (kinds[bytes[p] & 0xFF] < stop) {
            while (kinds[bytes[p] & 0xFF] == BLANK) {
                p++;
            }
            if (kinds[bytes[p] & 0xFF] < stop) {
                strayQuote = true;
                while (kinds[bytes[p] & 0xFF] < stop) {
                    p++;
                }
                add(open, p, false);
                return p;
            }
        }
        add(open + 1, close, true);
        return p;
    }

    /// Whether the only field contains characters that may be separators.
    boolean hasBlanksOrSigns() {
        for (int each = begins[0]; each < ends[0]; each++) {
            if (" \t,;|".indexOf(bytes[each]) >= 0) {
                return !quoted[0];
            }
        }
        return false;
    }

    byte[] bytes() {
        return bytes;
    }

    /// The number of the line where the row begins, from 1.
    long line() {
        return line;
    }

    /// The number of lines before the next row.
    long linesPassed() {
        return nextLine - 1;
    }

    int size() {
        return size;
    }

    int begin(int field) {
        return begins[field];
    }

    int end(int field) {
        return ends[field];
    }

    boolean isQuoted(int field) {
        return quoted[field];
    }

    /// Goes back to the beginning of the current row.
    void rewind() {
        at = begin;
        nextLine = line;
    }

    /// Whether a quote is not closed, or closed in the middle of a field.
    boolean hasStrayQuote() {
        return strayQuote;
    }

    /// Whether this row is divided by blanks, and also contains other separators.
    boolean hasOtherSeparators() {
        return otherSeparators;
    }

    void quoteBy(Quotes chosen) {
        quotes = chosen;
    }

    Quotes quotes() {
        return quotes;
    }

    /// Says that the rows from here on are below a header.
    void passHeader(int width) {
        headerWidth = width;
    }

    /// The first comment below a header that may be a row; or 0.
    long numberedComment() {
        return numberedComment;
    }

    /// Whether the text ends within the first line of this row.
    boolean isCutOff() {
        return ended && at == limit && linesWithin == 0 && limit > 0 && kinds[bytes[limit - 1] & 0xFF] != END;
    }
}
