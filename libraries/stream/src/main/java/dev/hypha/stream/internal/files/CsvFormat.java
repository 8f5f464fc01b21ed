package dev.hypha.stream.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.stream.DataType;
import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.stream.internal.data.RecordAccess;
import dev.hypha.stream.internal.files.values.ByteOrderMark;
import dev.hypha.stream.internal.files.values.Scalar;
import dev.hypha.stream.internal.files.values.StrictJson;
import dev.hypha.text.NumberColumn;
import dev.hypha.text.RowFields;
import dev.hypha.text.Separator;
import dev.hypha.text.TextFormat;
import dev.hypha.text.internal.JoinedRows;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Finds header and separator of a CSV file by the names of a record's fields. It does not look at the rows below,
/// which a growing file may not have yet. Not thread safe.
public final class CsvFormat<T> implements FileFormat<T> {
    private static final int TITLES_MAX = 10;

    /// A number beside a separator. After some such rows no header is expected, so that a short file does not wait.
    private static final Pattern DATA = Pattern.compile("^\"?-?[0-9][^ ]{0,40}[,;|\t]|[,;|\t]\"?-?[0-9]");

    private static final int DATA_ROWS = 3;
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");
    private static final Pattern COMMA_OF_TEXT = Pattern.compile("\\p{L}, \\p{L}");
    private static final Pattern BARE_COMMA = Pattern.compile(",[^ ,]");
    private static final List<Separator> USUAL =
            List.of(Separator.TAB, Separator.SEMICOLON, Separator.BAR, Separator.COMMA, Separator.BLANKS);

    private final Class<?> type;
    private final RecordAccess access;
    private final UsualRows.Shared shared;
    private final List<CsvField> fields;
    private final List<String> names;
    private final boolean hasHeader;
    private final Optional<Boolean> hasQuotes;
    private final Map<Separator, RowFields> splitters = new LinkedHashMap<>();

    public CsvFormat(DataType<T> events, FileSettings settings) {
        this(events, settings, Optional.empty());
    }

    /// @param hasQuotes whether quotes enclose cells, if the user has said so
    public CsvFormat(DataType<T> events, FileSettings settings, Optional<Boolean> hasQuotes) {
        TextFormat text = settings.text();
        this.hasQuotes = hasQuotes;
        type = events.raw();
        if (!type.isRecord()) {
            throw new IllegalArgumentException("rows of CSV are records, and the program reads " + type.getSimpleName()
                    + "; declare a record, or use the type text");
        }
        access = new RecordAccess(type);
        shared = new UsualRows.Shared(access);
        Map<String, String> renamed = settings.values().namesIn(type);
        Map<Class<?>, Scalar> scalars = Scalar.all(settings.values());
        fields = access.fields().stream()
                .map(field -> CsvField.of(field, renamed, scalars))
                .toList();
        names = fields.stream().map(CsvField::name).toList();
        hasHeader = text.header().orElse(true);
        text.separator()
                .map(List::of)
                .orElse(USUAL)
                .forEach(each -> splitters.put(each, new RowFields(each, text.decimal(), hasQuotes.orElse(true))));
    }

    @Override
    public Optional<FileFormat.Body<T>> body(Iterator<byte[]> top, boolean isAll) {
        int titles = 0;
        int dataRows = 0;
        boolean hasNone = false;
        Optional<FileFormat.Body<T>> partial = Optional.empty();
        for (int line = 0; !hasNone && top.hasNext(); line++) {
            byte[] bytes = top.next();
            if (new String(bytes, UTF_8).isBlank()) {
                continue;
            }
            Rows best = splitters.entrySet().stream()
                    .map(each -> new Rows(each.getKey(), each.getValue(), cells(each.getValue(), bytes)))
                    .reduce((one, other) -> other.fit() > one.fit() ? other : one)
                    .orElseThrow();
            if (!hasHeader || (best.fit() > 0 && best.fault.isEmpty())) {
                return Optional.of(new FileFormat.Body<>(hasHeader ? line + 1 : line, best));
            } else if (partial.isEmpty() && best.fit() > 0) {
                partial = Optional.of(new FileFormat.Body<>(line + 1, best));
            }
            titles++;
            dataRows += DATA.matcher(new String(bytes, UTF_8)).find() ? 1 : 0;
            hasNone = titles > TITLES_MAX || dataRows >= (partial.isPresent() ? 1 : DATA_ROWS);
        }
        if (!isAll && !hasNone) {
            return Optional.empty();
        }
        return partial.or(() -> Optional.of(new FileFormat.Body<>(0, (_, _, length) -> {
            if (length == 0) {
                return Optional.empty();
            }
            throw new IllegalArgumentException("no row at the top of the file names the columns " + names
                    + "; add one, or set the option 'header' to no, 'separator' or 'skip'");
        })));
    }

    private static List<String> cells(RowFields splitter, byte[] line) {
        try {
            return splitter.split(line, 0, line.length);
        } catch (IllegalArgumentException e) {
            return List.of(); // the quotes do not fit this separator
        }
    }

    /// The rows of a file with one separator and first row.
    private final class Rows implements LineDecoder<T> {
        private final Separator separator;
        private final RowFields splitter;
        private final int width;
        private final List<String> header;
        private final List<List<Integer>> columns;
        private final Optional<String> fault;
        private final List<NumberColumn> numbers;
        private final Optional<UsualRows> usual;

        /// The most cells of a row since the file was opened.
        private int widest;

        private boolean isInDoubt;
        private Optional<String> doubtOfCell = Optional.empty();

        Rows(Separator separator, RowFields splitter, List<String> first) {
            this.separator = separator;
            this.splitter = splitter;
            width = first.size();
            header = hasHeader ? first : names;
            columns = fields.stream().map(field -> field.columnsIn(header)).toList();
            numbers = fields.stream().map(_ -> splitter.numberColumn()).toList();
            fault = IntStream.range(0, fields.size())
                    .filter(at -> columns.get(at).isEmpty()
                            ? !fields.get(at).isOptional()
                            : columns.get(at).size() > 1)
                    .mapToObj(at -> "the header must have one column '" + names.get(at) + "', and has "
                            + RowFields.shown(header.toString()))
                    .findFirst();
            usual = fault.isPresent()
                    ? Optional.empty()
                    : UsualRows.of(shared, fields, numbers, separator, header, hasQuotes.orElse(true));
        }

        /// The larger, the better the separator fits. Blanks also divide titles, so they must leave only names.
        long fit() {
            if (!hasHeader) {
                return -Math.abs(width - fields.size());
            }
            long named = columns.stream().filter(found -> !found.isEmpty()).count();
            return separator.equals(Separator.BLANKS) && splitters.size() > 1 && named < width ? 0 : named;
        }

        @Override
        public Optional<Separator> separator() {
            return hasQuotes.orElse(true) ? Optional.of(separator) : Optional.empty();
        }

        @Override
        public boolean needsRowsAbove(byte[] row) {
            List<String> cells = cells(splitter, row);
            return IntStream.range(0, fields.size())
                    .anyMatch(at -> columns.get(at).stream()
                            .anyMatch(column -> column < cells.size()
                                    && fields.get(at).needsNumbersAbove(cells.get(column), numbers.get(at))));
        }

        private boolean isOtherHeader(List<String> cells) {
            return hasHeader
                    && width > 1
                    && cells.size() == width
                    && header.containsAll(cells)
                    && cells.containsAll(header);
        }

        private boolean isTooWide(List<String> cells) {
            return !cells.stream().skip(header.size()).allMatch(String::isEmpty);
        }

        /// Some programs end each row with a separator. In a single row, an empty cell too many may also be the last
        /// column, moved by a separator within a cell.
        private boolean mayBeShifted(List<String> cells) {
            return widest > 0 && cells.size() > Math.max(header.size(), widest) && mayEndEmpty();
        }

        /// In `2,Smith, John,Rome,` only the comma that belongs to a text has a blank after it.
        private boolean hasCommaOfText(String row) {
            String unquoted = QUOTED.matcher(row.strip()).replaceAll("\"");
            return separator.equals(Separator.COMMA)
                    && COMMA_OF_TEXT.matcher(unquoted).find()
                    && BARE_COMMA.matcher(unquoted).find();
        }

        @Override
        public Optional<String> doubt() {
            return isInDoubt
                    ? Optional.of("ends with more separators than the rows above; if one (" + separator
                            + ") belongs to a cell, the cells after it are misread, so put quotes around that cell")
                    : doubtOfCell;
        }

        private boolean mayEndEmpty() {
            return IntStream.range(0, fields.size())
                    .allMatch(at ->
                            fields.get(at).mayBeEmpty() || !columns.get(at).contains(header.size() - 1));
        }

        /// A usual row must not change [#widest]. That only grows, so a thread that sees an old value just leaves the
        /// row.
        @Override
        public int decodeUsual(byte[] bytes, int from, int until, List<T> events) {
            return usual.isPresent() && widest >= header.size()
                    ? usual.get().read(bytes, from, until, Erasure.of(events))
                    : from;
        }

        @Override
        public Optional<T> decode(byte[] bytes, int from, int length) {
            int mark = ByteOrderMark.lengthAt(bytes, from, length);
            List<String> cells = splitter.split(bytes, from + mark, length - mark);
            if (cells.isEmpty() || (hasHeader && width > 1 && cells.equals(header))) {
                return Optional.empty();
            } else if (fault.isPresent()) {
                throw new IllegalArgumentException(fault.get());
            } else if (isOtherHeader(cells)) {
                throw new LineDecoder.RestUnreadable(
                        "it is a second header, whose columns " + RowFields.shown(cells.toString())
                                + " have another order; put the rows from there on into a file of their own");
            } else if (isTooWide(cells)
                    || (mayBeShifted(cells) && hasCommaOfText(new String(bytes, from, length, UTF_8)))) {
                throw new IllegalArgumentException("it has " + cells.size() + " cells for " + header.size()
                        + " columns; put quotes around cells that contain the separator (" + separator + ")");
            }
            isInDoubt = mayBeShifted(cells);
            widest = isInDoubt ? widest : Math.max(widest, cells.size());
            doubtOfCell =
                    hasQuotes.isEmpty() && JoinedRows.areIn(bytes, from, from + length, separator.sign(), cells.size())
                            ? Optional.of(JoinedRows.PROBLEM
                                    + "; set the option 'quotes' to none if they are rows, or else to doubled")
                            : Optional.empty();
            Object[] values = new Object[fields.size()];
            for (int at = 0; at < values.length; at++) {
                List<Integer> column = columns.get(at);
                boolean isThere = !column.isEmpty() && column.getFirst() < cells.size();
                if (!isThere && !fields.get(at).isOptional()) {
                    throw new IllegalArgumentException("the field '" + names.get(at) + "' is missing");
                }
                String cell = isThere ? cells.get(column.getFirst()) : "";
                values[at] = fields.get(at).read(cell, numbers.get(at));
            }
            for (int at = 0; at < values.length && !isInDoubt && doubtOfCell.isEmpty(); at++) {
                for (int column : columns.get(at)) {
                    doubtOfCell = fields.get(at).doubt(column < cells.size() ? cells.get(column) : "", numbers.get(at));
                }
            }
            try {
                return Optional.of(Erasure.<T>of(access.create(values)));
            } catch (RuntimeException e) {
                throw new IllegalArgumentException("it " + StrictJson.refusedBy(type, e), e);
            }
        }
    }
}
