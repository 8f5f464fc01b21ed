package dev.hypha.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.text.internal.JoinedRows;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/// Reads the rows of a text file and their fields.
///
/// ```java
/// try (TextRows rows = TextRows.open(Path.of("sales.csv"), TextFormat.OPEN)) {
///     while (rows.next()) {
///         total += rows.number(2);
///     }
/// }
/// ```
///
/// The file may be packed by gzip, bzip2, xz or zstd, whatever its name is; its lines end with LF, CR or both. Titles,
/// the header, and lines that contain only separators are not returned as rows. Blanks and quotes around fields are
/// removed. Fields are valid until the next row. Not thread safe.
public final class TextRows implements AutoCloseable {
    private final Path file;
    private final InputStream in;
    private final RowBuffer row;
    private final String opening;
    private final Separator separator;
    private final Decimals decimals;
    private final List<String> header;
    private final byte[] lastName;
    private final int titles;
    private boolean reportsOthers;
    private long line;
    private LongPredicate skipsRepeatedHeader = _ -> true;
    /// A bit for each column that has had a whole number of mere digits.
    private long plainColumns;

    private TextRows(Path file, TextFormat format, Quotes quotes, InputStream in) throws IOException {
        this.file = file;
        this.in = in;
        this.row = new RowBuffer(in, format.numbers());
        row.quoteBy(quotes);
        this.opening = row.opening();
        for (int lines = 0; lines < format.skip() && row.skipLine(); lines++) {
            // skips as many lines as the format says
        }
        Optional<Separator> known = format.separator().isPresent() ? format.separator() : Layout.separator(row);
        if (known.isEmpty()) {
            throw new TextException("the rows of " + file + " may be divided by comma or by " + Layout.rivalOfComma(row)
                    + "; choose one with the option 'separator'");
        }
        this.separator = known.get();
        this.reportsOthers = format.numbers() && format.separator().isEmpty();
        row.use(separator, reportsOthers);
        this.decimals = new Decimals(format.decimal(), separator);
        Layout layout = Layout.of(row, format.header());
        this.header = layout.header();
        this.titles = layout.titles();
        this.lastName = (header.isEmpty() ? "" : header.getLast()).getBytes(UTF_8);
        for (int each = 0; each < layout.titles() + (header.isEmpty() ? 0 : 1); each++) {
            row.next();
        }
        if (!header.isEmpty()) {
            row.passHeader(header.size());
        }
    }

    /// Opens a file, and determines its format from its first rows.
    ///
    /// @param file the file
    /// @param format the known parts of its format
    /// @return the rows, positioned before the first one
    /// @throws IOException if it cannot be read
    /// @throws TextException if it is not a text, or ambiguous
    public static TextRows open(Path file, TextFormat format) throws IOException {
        return open(file, format, Quotes.DOUBLED);
    }

    /// Opens a file like [#open(Path, TextFormat)], with other quotes.
    ///
    /// @param file the file
    /// @param format the known parts of its format
    /// @param quotes how it writes quotes
    /// @return the rows, positioned before the first one
    /// @throws IOException if it cannot be read
    public static TextRows open(Path file, TextFormat format, Quotes quotes) throws IOException {
        return of(file, format, quotes, TextInput.open(file, format));
    }

    /// Reads rows from UTF-8 that the caller has opened, such as a part of a file. Lines count from its start.
    ///
    /// @param file its name in messages
    /// @param format the known parts of its format
    /// @param quotes how it writes quotes
    /// @param in is closed with the rows
    /// @return the rows, positioned before the first one
    /// @throws IOException if it cannot be read
    public static TextRows of(Path file, TextFormat format, Quotes quotes, InputStream in) throws IOException {
        try {
            return new TextRows(file, format, quotes, in);
        } catch (CharacterCodingException e) {
            in.close();
            throw undecodable(file, 0);
        } catch (IOException | RuntimeException e) {
            in.close();
            throw e;
        }
    }

    /// The path of the file, as given.
    ///
    /// @return its path
    public Path file() {
        return file;
    }

    /// Returns the first line of the file, whatever it contains, or only its beginning if it is long. Some formats
    /// name themselves there.
    ///
    /// @return the text
    public String opening() {
        return opening;
    }

    /// The separator of the rows.
    ///
    /// @return as the format says, or as the first rows show
    public Separator separator() {
        return separator;
    }

    /// The names of the columns.
    ///
    /// @return empty if the file has no header, or if it contains no numbers by which a header could be recognized,
    ///     and the format does not say that it has one
    public List<String> header() {
        return header;
    }

    /// Goes to the next row. After a stray quote, the next call goes on with the rows that it has enclosed.
    ///
    /// @return false at the end of the file
    /// @throws IOException if the file cannot be read
    /// @throws TextException if a quote is not closed, or text follows it, or the bytes are not valid characters
    public boolean next() throws IOException {
        try {
            do {
                if (!row.next()) {
                    return false;
                }
            } while (repeatsHeader() && skipsRepeatedHeader.test(row.line()));
        } catch (CharacterCodingException e) {
            throw undecodable(file, row.linesPassed());
        }
        if (reportsOthers && (row.hasOtherSeparators() || (row.size() == 1 && row.hasBlanksOrSigns()))) {
            splitByOwnSeparator();
        }
        line = row.line();
        if (row.hasStrayQuote()) {
            throw refuse("a quote in it is not closed, or closed before the field ends: '" + shown()
                    + "'; double the quotes within quotes");
        }
        return true;
    }

    /// Decides on the following rows that equal the header. Without this, [#next] skips them all.
    ///
    /// @param isSkipped receives the line of each; if it returns false, the row is read like any other
    public void skipRepeatedHeadersIf(LongPredicate isSkipped) {
        skipsRepeatedHeader = isSkipped;
    }

    /// Files that were joined repeat their header, perhaps with a byte order mark.
    private boolean repeatsHeader() {
        int last = header.size() - 1;
        return last > 0
                && row.size() == header.size()
                && Arrays.equals(row.bytes(), row.begin(last), row.end(last), lastName, 0, lastName.length)
                && IntStream.range(0, last)
                        .allMatch(field ->
                                Texts.trimmed(Texts.lenient(row, field)).equals(header.get(field)));
    }

    /// The number of rows above the header, which were passed over.
    ///
    /// @return 0 if there is no header
    public int titles() {
        return titles;
    }

    /// Whether the row is the last line, and has no line end. Its writer may not have finished it.
    ///
    /// @return also valid after [#next] has refused the row
    public boolean lacksLineEnd() {
        return row.isCutOff();
    }

    /// The first comment so far that may be a row: one below a header that begins like `#17`, or like `#ff0000` and
    /// has all columns.
    ///
    /// @return its line, or 0
    public long numberedComment() {
        return row.numberedComment();
    }

    /// Whether a field in quotes holds what looks like whole rows, so that the quotes may be mere characters.
    ///
    /// @return false for a row of one line
    public boolean joinsRows() {
        return row.linesPassed() > line
                && JoinedRows.areIn(row.bytes(), row.begin(0), row.end(size() - 1), separator.sign(), size());
    }

    /// How else the fields that [#number] has read so far could be meant.
    ///
    /// @return a text that continues after the name of their column
    public Optional<String> doubtOfNumbers() {
        return decimals.doubt();
    }

    /// Reads many rows at once that have two whole numbers of mere digits and nothing else, as most files of edges do.
    /// It may stop before any row, which [#next] then reads. Afterwards there is no current row.
    ///
    /// @param into receives the two numbers of each row
    /// @return how many numbers it has received; 0 does not mean that the file has ended
    public int nextPairs(long[] into) {
        int count = row.nextPairs(into);
        if (count > 0) {
            line = row.linesPassed();
            plainColumns |= 0b11;
        }
        return count;
    }

    /// Handles a row that the separator does not divide. It may have another separator, for example if files were
    /// joined.
    private void splitByOwnSeparator() throws IOException {
        row.rewind();
        Separator own = Layout.separatorOfNext(row).orElse(separator);
        // The separator is blanks, so commas in this row and the following ones are decimal signs.
        reportsOthers = !own.isBlanks() || !separator.isBlanks();
        row.use(own);
        row.next();
        row.use(separator, reportsOthers);
    }

    /// The number of fields in the row.
    ///
    /// @return at least 1
    public int size() {
        return row.size();
    }

    /// The number of the line in which the row begins.
    ///
    /// @return the number, from 1; 0 before the first row
    public long line() {
        return line;
    }

    /// The number of lines that were read so far.
    ///
    /// @return the number of lines in the file, after its last row
    public long lines() {
        return row.linesPassed();
    }

    /// Whether a field is empty or does not exist.
    ///
    /// @param field from 0
    /// @return true also for empty quotes
    public boolean isEmpty(int field) {
        return field >= row.size() || row.begin(field) == row.end(field);
    }

    /// Whether a field is in quotes, which tells an empty text from no value.
    ///
    /// @param field from 0
    /// @return false if there is no such field
    public boolean isQuoted(int field) {
        return field < row.size() && row.isQuoted(field);
    }

    /// Whether a field begins with a character, and has no quotes.
    ///
    /// @param field from 0
    /// @param sign an ASCII character
    /// @return false if there is no such field
    public boolean begins(int field, char sign) {
        return !isEmpty(field) && !row.isQuoted(field) && row.bytes()[row.begin(field)] == sign;
    }

    /// Returns a field as a text.
    ///
    /// @param field from 0
    /// @return the text; empty if there is no such field
    /// @throws TextException if its bytes are not valid characters
    public String text(int field) {
        if (field >= row.size()) {
            return "";
        }
        try {
            return Texts.exact(row, field);
        } catch (CharacterCodingException e) {
            throw refuse("column " + (field + 1) + " is not in UTF-8, and may be '"
                    + Texts.shown(Texts.lenient(row, field))
                    + "'; set the file's encoding with the option 'encoding', such as windows-1252");
        }
    }

    /// Returns a field as a whole number. `7`, `007`, `7.0` and `7e0` are the same number. A number that may have
    /// lost digits is refused.
    ///
    /// @param field from 0
    /// @return the number
    /// @throws TextException if it is not a whole number, or does not fit into 64 bits
    public long wholeNumber(int field) {
        if (field < row.size()) {
            byte[] bytes = row.bytes();
            int at = row.begin(field);
            int end = row.end(field);
            boolean isNegative = at < end && bytes[at] == '-';
            if (isNegative) {
                at++;
            }
            if (at < end && end - at <= RowBuffer.DIGITS_MAX) {
                long value = 0;
                while (at < end) {
                    int digit = bytes[at] - '0';
                    if (digit < 0 || digit > 9) {
                        break;
                    }
                    value = value * 10 + digit;
                    at++;
                }
                if (at == end) {
                    plainColumns |= 1L << field;
                    return isNegative ? -value : value;
                }
            }
        }
        return parse(field, text -> {
            decimals.checkWhole(text, (plainColumns & (1L << field)) != 0);
            return Numbers.whole(text);
        });
    }

    /// Returns a field as a number with decimals after a point, or after a comma if the comma can only mean this.
    ///
    /// @param field from 0
    /// @return the number
    /// @throws TextException if it is not a number, or ambiguous
    public double number(int field) {
        if (field < row.size()) {
            double plain = decimals.plain(row.bytes(), row.begin(field), row.end(field));
            if (!Double.isNaN(plain)) {
                return plain;
            }
        }
        return parse(field, text -> decimals.of(text));
    }

    private <T> T parse(int field, Function<String, T> parser) {
        if (isEmpty(field)) {
            throw refuse("column " + (field + 1) + " is empty: '" + shown() + "'; fill it, or remove the line");
        }
        try {
            return parser.apply(text(field));
        } catch (NumberFormatException e) {
            throw refuse("column " + (field + 1) + " " + e.getMessage());
        }
    }

    /// Returns the row in the form for error messages.
    ///
    /// @return the text, shortened if it is long
    public String shown() {
        return Texts.shown(row);
    }

    /// Creates an exception about this row.
    ///
    /// @param what the problem, the text found there, and the remedy
    /// @return the exception, which the caller throws
    public TextException refuse(String what) {
        return new TextException("line " + line() + " of " + file + " cannot be read: " + what);
    }

    private static TextException undecodable(Path file, long lines) {
        return new TextException(file + " has bytes " + (lines == 0 ? "in its first lines" : "after line " + lines)
                + " that are not valid in its encoding;" + " set it with the option 'encoding', such as windows-1252");
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
