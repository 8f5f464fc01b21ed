package dev.hypha.stream.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.stream.Columns;
import dev.hypha.stream.internal.data.RecordAccess;
import dev.hypha.stream.internal.files.values.Scalar;
import dev.hypha.stream.internal.files.values.ShortTexts;
import dev.hypha.stream.internal.files.values.Shortcuts;
import dev.hypha.stream.internal.files.values.Words;
import dev.hypha.text.NumberColumn;
import dev.hypha.text.Separator;
import dev.hypha.text.internal.JoinedRows;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.RecordComponent;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the usual rows of a CSV file straight from their bytes: they have a cell for each column, no blanks around
/// the cells that are read, and no quotes within cells. It gives the events that [CsvFormat] gives. Thread
/// safe.
final class UsualRows {
    private static final int NONE = -1;

    /// What the files of one reader share. Equal keys of different files then are one string.
    record Shared(RecordAccess access, MethodHandle constructor, ShortTexts texts) {
        Shared(RecordAccess access) {
            this(access, access.unboxedConstructor(), new ShortTexts());
        }
    }

    private final MethodHandle constructor;
    private final CsvField[] fields;
    private final Class<?>[] types;

    /// The values of a row before its cells are read. Only optional fields have no column.
    private final Object[] absent;

    private final ShortTexts texts;
    private final NumberColumn[] numbers;
    private final char separator;
    private final boolean hasQuotes;
    private final byte[][] header;

    /// A bit for the length of each name in it.
    private final long nameLengths;

    /// For each column, the field that it fills.
    private final int[] fieldOfColumn;

    /// The cell of this column tells a row from an empty one, and from another header.
    private final int firstUsed;

    /// The inner columns of whole numbers. The search for their last digit also finds the end of the cell.
    private final boolean[] isWhole;

    /// The readers of the inner columns of times. A time mostly is as long as the one above, which spares the search
    /// for its end.
    private final Scalar.@Nullable Shortcut[] times;

    private UsualRows(
            Shared shared,
            List<CsvField> fields,
            List<NumberColumn> numbers,
            char separator,
            List<String> header,
            int[] fieldOfColumn,
            boolean hasQuotes) {
        this.hasQuotes = hasQuotes;
        this.constructor = shared.constructor;
        this.texts = shared.texts;
        this.fields = fields.toArray(CsvField[]::new);
        this.types =
                shared.access.fields().stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
        this.absent = Collections.nCopies(types.length, Optional.empty()).toArray();
        this.numbers = numbers.toArray(NumberColumn[]::new);
        this.separator = separator;
        this.header = header.stream().map(name -> name.getBytes(UTF_8)).toArray(byte[][]::new);
        this.nameLengths =
                Stream.of(this.header).mapToLong(name -> 1L << name.length).reduce(0, (all, bit) -> all | bit);
        this.fieldOfColumn = fieldOfColumn;
        this.firstUsed = IntStream.range(0, fieldOfColumn.length)
                .filter(column -> fieldOfColumn[column] != NONE)
                .findFirst()
                .orElseThrow();
        this.isWhole = new boolean[fieldOfColumn.length];
        this.times = new Scalar.Shortcut[fieldOfColumn.length];
        for (int column = firstUsed + 1; column < fieldOfColumn.length - 1; column++) {
            int field = fieldOfColumn[column];
            isWhole[column] = field != NONE && (types[field] == long.class || types[field] == int.class);
            if (field != NONE && types[field] == Instant.class && separator != ':') {
                times[column] = fields.get(field).scalar().orElseThrow().shortcut();
            }
        }
    }

    /// Returns nothing if the file has no usual rows.
    ///
    /// @param header one in which each field has one column, or none if it is optional
    /// @param numbers those of the fields
    static Optional<UsualRows> of(
            Shared shared,
            List<CsvField> fields,
            List<NumberColumn> numbers,
            Separator separator,
            List<String> header,
            boolean hasQuotes) {
        int[] fieldOfColumn = new int[header.size()];
        Arrays.fill(fieldOfColumn, NONE);
        for (int field = 0; field < fields.size(); field++) {
            for (int column : fields.get(field).columnsIn(header)) {
                if (fieldOfColumn[column] != NONE) {
                    return Optional.empty();
                }
                fieldOfColumn[column] = field;
            }
        }
        return separator.equals(Separator.BLANKS) || IntStream.of(fieldOfColumn).allMatch(field -> field == NONE)
                ? Optional.empty()
                : Optional.of(
                        new UsualRows(shared, fields, numbers, separator.sign(), header, fieldOfColumn, hasQuotes));
    }

    /// See [LineDecoder#decodeUsual].
    int read(byte[] bytes, int from, int until, List<Object> events) {
        int row = from;
        Object[] values = absent.clone();
        long[] wholes = new long[values.length];
        int[] lengths = new int[fieldOfColumn.length];
        while (row < until && events.size() < Columns.ROWS) {
            int next = readRow(bytes, row, bytes.length - Words.SLACK, values, wholes, lengths, events);
            if (next == NONE) {
                break;
            }
            row = next;
        }
        return row;
    }

    /// Returns where the next row begins, or [#NONE].
    ///
    /// @param lengths those of the cells that were searched last, by column
    private int readRow(
            byte[] bytes, int from, int to, Object[] values, long[] wholes, int[] lengths, List<Object> events) {

        boolean hasLinesWithin = false;
        int at = from;
        for (int column = 0; column < fieldOfColumn.length; column++) {
            int digits = isWhole[column] && at < to ? Words.leadingDigits(Words.at(bytes, at)) : 0;
            if (digits > 0
                    && at + digits < to
                    && bytes[at + digits] == separator
                    && numbers[fieldOfColumn[column]].takesDigits()) {
                wholes[fieldOfColumn[column]] = Words.number(Words.at(bytes, at), digits);
                at += digits + 1;
                continue;
            }
            @Nullable Object time = readTime(column, bytes, at, at + lengths[column], to);
            if (time != null) {
                values[fieldOfColumn[column]] = time;
                at += lengths[column] + 1;
                continue;
            }
            int end = plainEnd(bytes, at, to);
            lengths[column] = end - at;
            int quote = 0;
            boolean isPlain = end < to && (bytes[end] == separator || isLineEnd(bytes[end]));
            if (!isPlain) {
                quote = hasQuotes && at < to && bytes[at] == '"' ? 1 : 0;
                end = quote == 1
                        ? Words.indexOf(bytes, at + 1, to, '"', '\n', '\r')
                        : Words.indexOf(bytes, at, to, separator, '\n', '\r');
                if (quote == 1 && end < to && bytes[end] != '"') {
                    hasLinesWithin = true;
                    end = Words.indexOf(bytes, end, to, '"', '"', '"');
                }
                if (end + quote >= to || !isValid(bytes, at + quote, end)) {
                    return NONE;
                }
            }
            byte after = bytes[end + quote];
            if (column == fieldOfColumn.length - 1 ? !isLineEnd(after) : after != separator) {
                return NONE;
            }
            int field = fieldOfColumn[column];
            if (field != NONE) {
                @Nullable
                Object value = isOrdinary(column, bytes, at + quote, end)
                        ? readCell(field, bytes, at + quote, end, isPlain)
                        : null;
                if (value == null) {
                    return NONE;
                }
                if (types[field] == long.class || types[field] == int.class) {
                    wholes[field] = ((Number) value).longValue();
                } else {
                    values[field] = value;
                }
            }
            at = end + quote + 1;
        }
        if (hasLinesWithin && JoinedRows.areIn(bytes, from, at, separator, fieldOfColumn.length)) {
            return NONE;
        }
        @Nullable Object event = createOrNull(values, wholes);
        if (event == null) {
            return NONE;
        }
        events.add(event);
        return bytes[at - 1] == '\r' && bytes[at] == '\n' ? at + 1 : at;
    }

    private @Nullable Object readTime(int column, byte[] bytes, int from, int guessedEnd, int to) {
        Scalar.@Nullable Shortcut reader = times[column];
        if (reader == null || guessedEnd >= to || bytes[guessedEnd] != separator) {
            return null;
        }
        try {
            return reader.read(bytes, from, guessedEnd);
        } catch (DateTimeException | ArithmeticException e) {
            return null; // the general way names the row
        }
    }

    private @Nullable Object createOrNull(Object[] values, long[] wholes) {
        try {
            return constructor.invokeExact(values, wholes);
        } catch (RuntimeException | AssertionError e) {
            return null; // the general way names the row
        } catch (Throwable e) {
            throw RecordAccess.unchecked(e);
        }
    }

    /// The position of the next separator, quote, control character, or byte that is not of ASCII. It may be beyond the
    /// end.
    private int plainEnd(byte[] bytes, int from, int to) {
        int at = from;
        for (; at < to; at += Long.BYTES) {
            long word = Words.at(bytes, at);
            long found = Words.find(word, separator) | Words.find(word, '"') | Words.findUnusual(word);
            if (found != 0) {
                return at + Words.place(found);
            }
        }
        return at;
    }

    private static boolean isLineEnd(byte sign) {
        return sign == '\n' || sign == '\r';
    }

    private static boolean isValid(byte[] bytes, int from, int to) {
        if (Words.indexOf(bytes, from, to, '"', '"', '"') < to) {
            return false;
        } else if (Words.isAscii(bytes, from, to)) {
            return true;
        }
        String cell = new String(bytes, from, to - from, UTF_8);
        return cell.indexOf('\uFFFD') < 0 && cell.charAt(0) != '\uFEFF';
    }

    private boolean isOrdinary(int column, byte[] bytes, int from, int to) {
        return from == to
                ? column != firstUsed
                : hasVisibleEnds(bytes, from, to) && (column != firstUsed || !isInHeader(bytes, from, to));
    }

    /// Reads the most common values itself.
    ///
    /// @param isPlain whether the cell has only printable ASCII
    private @Nullable Object readCell(int field, byte[] bytes, int from, int to, boolean isPlain) {
        Class<?> type = types[field];
        @Nullable Object value = null;
        if (type == String.class && isPlain) {
            value = texts.of(bytes, from, to);
        } else if (type == long.class && numbers[field].takesDigits()) {
            value = Shortcuts.readLong(bytes, from, to);
        } else if (type == int.class && numbers[field].takesDigits()) {
            value = Shortcuts.readInt(bytes, from, to);
        }
        return value != null ? value : fields[field].readUsual(bytes, from, to, numbers[field]);
    }

    private static boolean hasVisibleEnds(byte[] bytes, int from, int to) {
        if (bytes[from] >= 0 && bytes[to - 1] >= 0) {
            return isVisible(bytes[from]) && isVisible(bytes[to - 1]);
        }
        String cell = new String(bytes, from, to - from, UTF_8);
        return isVisible(cell.charAt(0)) && isVisible(cell.charAt(cell.length() - 1));
    }

    private static boolean isVisible(int letter) {
        return letter < 0x7F ? letter > ' ' : Character.isLetterOrDigit(letter);
    }

    private boolean isInHeader(byte[] bytes, int from, int to) {
        if ((nameLengths & 1L << (to - from)) == 0) {
            return false;
        }
        for (byte[] name : header) {
            if (name.length == to - from && Arrays.equals(name, 0, name.length, bytes, from, to)) {
                return true;
            }
        }
        return false;
    }
}
