package dev.hypha.graph.internal.edges;

import dev.hypha.graph.EdgeFormat;
import dev.hypha.graph.EdgeListSource;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.GraphSource.EdgeConsumer;
import dev.hypha.graph.GraphSource.VertexConsumer;
import dev.hypha.graph.TextEdges;
import dev.hypha.graph.internal.Warnings;
import dev.hypha.text.Separator;
import dev.hypha.text.TextException;
import dev.hypha.text.TextFormat;
import dev.hypha.text.TextRows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Reads the files of a [TextEdges] source.
public record EdgeReader(TextEdges source) {
    /// The number of rows in which warnings are looked for, and in which a separator is put to the test.
    private static final int FIRST_ROWS = 100;

    /// The size up to which a file may be a mere header.
    private static final int TOP_BYTES = 1 << 16;

    static final int PAIRED_ENDS = 1024;

    /// An id, a separator and more; but no single number with decimals or separators of thousands.
    private static final Pattern SEVERAL_FIELDS =
            Pattern.compile("(?s)(?!-?\\d+(?:(?: \\d{3})+|[,\\d]+)$)-?\\d+([ \\t,]).*");

    /// What a spreadsheet leaves of a failed formula. Among neighbours it is no comment, but a lost one.
    private static final Pattern ERROR_CELL = Pattern.compile("#(N/[ADB]|NV|[¡¿]?[\\p{Lu}/0]{3,12}[!?])");

    /// In the refusal of an id that is no number, or too long for one.
    private static final Pattern NO_NUMBER =
            Pattern.compile("must be a whole number, was '[^;]*$|; use smaller numbers$");

    private static final String VERTEX_REMEDY =
            "Say which column has the ids by source.vertex-column, such as 1, in a source of the type edges";

    /// The reader of a source that has no format of its own.
    public static EdgeReader of(EdgeListSource files) {
        EdgeFormat format =
                files.vertices().isEmpty() || files.weighted() ? EdgeFormat.OPEN : EdgeFormat.ofColumns("1", "2");
        return new EdgeReader(
                new TextEdges(files.vertices(), files.edges(), files.directed(), files.weighted(), format));
    }

    /// The reader of any source, if that has text files.
    static Optional<EdgeReader> ofFiles(GraphSource source) {
        return switch (source) {
            case TextEdges files -> Optional.of(new EdgeReader(files));
            case EdgeListSource files -> Optional.of(of(files));
            default -> Optional.empty();
        };
    }

    public void scanVertices(Path file, VertexConsumer consumer) throws IOException {
        try {
            var _ = scanVertices(file, consumer, Long.MAX_VALUE);
        } catch (TextException e) {
            throw refusal(e);
        }
    }

    /// @return what was left out, as the rest of a sentence that begins with the file
    private Optional<String> scanVertices(Path file, VertexConsumer consumer, long rowsMax) throws IOException {
        TextFormat text = source.format().text();
        TextFormat format = new TextFormat(
                text.encoding(), text.separator(), Optional.empty(), 0, Optional.empty(), text.numbers());
        try (TextRows rows = open(file, format, source.format().vertexColumn().isPresent())) {
            Optional<Integer> column =
                    EdgeColumns.ofVertices(rows, source.format().vertexColumn());
            if (column.isEmpty() && rows.header().isEmpty()) {
                return scanFirstColumn(rows, consumer, rowsMax);
            }
            int id = column.orElse(0);
            for (long row = 0; row < rowsMax && rows.next(); row++) {
                if (column.isEmpty() && hasMore(rows, 1)) {
                    throw moreThanAnId(rows);
                }
                consumer.vertex(rows.wholeNumber(id));
            }
            return Optional.empty();
        }
    }

    private static Optional<String> scanFirstColumn(TextRows rows, VertexConsumer consumer, long rowsMax)
            throws IOException {
        if (!rows.next()) {
            return Optional.empty();
        }
        FirstColumns columns = new FirstColumns(rows, 1, VERTEX_REMEDY);
        long row = 0;
        do {
            columns.check(rows);
            long id;
            try {
                id = rows.wholeNumber(columns.field(0));
            } catch (TextException e) {
                throw row == 0 && hasMore(rows, columns.field(0) + 1) ? moreThanAnId(rows) : e;
            }
            consumer.vertex(id);
        } while (++row < rowsMax && rows.next());
        return columns.leftOut();
    }

    private static TextException moreThanAnId(TextRows rows) {
        return rows.refuse("it has more than an id: '" + rows.shown() + "'. " + VERTEX_REMEDY);
    }

    public void scanEdges(EdgeConsumer consumer) throws IOException {
        try (TextRows rows = openEdges()) {
            if (MatrixMarket.begins(rows.opening())) {
                MatrixMarket.of(rows, source).scan(rows, consumer);
            } else if (source.format().adjacency()) {
                scanNeighbours(rows, consumer);
            } else {
                var _ = scanEdges(rows, consumer, Long.MAX_VALUE);
            }
        } catch (TextException e) {
            throw refusal(e);
        }
    }

    record FirstPair(long line, Separator separator) {}

    /// Returns empty unless a row of two numbers is an edge from the first to the second, and the first row is one.
    Optional<FirstPair> firstPair() throws IOException {
        try (TextRows rows = openEdges()) {
            return !source.weighted()
                            && !source.format().adjacency()
                            && !MatrixMarket.begins(rows.opening())
                            && EdgeColumns.of(rows, source.format().columns(), false)
                                    .areEnds()
                            && rows.next()
                            && rows.size() == 2
                    ? Optional.of(new FirstPair(rows.line(), rows.separator()))
                    : Optional.empty();
        }
    }

    /// Says what the first rows of the files have that is left out, and whether there are edges at all.
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        try {
            if (Files.isRegularFile(source.edges())) {
                warningOfEdges().ifPresent(what -> warnings.add(source.edges() + " " + what));
                doubts().forEach(what -> warnings.add(source.edges() + " " + what));
            }
            Optional<Path> vertices = source.vertices().filter(Files::isRegularFile);
            if (vertices.isPresent()) {
                scanVertices(vertices.get(), _ -> {}, FIRST_ROWS)
                        .ifPresent(what -> warnings.add(vertices.get() + " " + what));
            }
        } catch (IOException | TextException | GraphException e) {
            // The workers meet the same error, and end the job with it.
        }
        return warnings;
    }

    private Optional<String> warningOfEdges() throws IOException {
        try (TextRows rows = openEdges()) {
            Optional<String> leftOut = Optional.empty();
            if (MatrixMarket.begins(rows.opening()) || source.format().adjacency()) {
                rows.next();
            } else {
                leftOut = scanEdges(rows, (_, _, _) -> {}, FIRST_ROWS);
            }
            if (rows.line() > 0 || source.vertices().isPresent()) {
                return leftOut;
            }
            String seen = rows.lines() == 0
                    ? "it is empty"
                    : "its " + rows.lines() + " lines are empty, comments or names of columns";
            return Optional.of("has no edges: " + seen + "; is it the right file?");
        }
    }

    /// What the file may mean in another way than it is read.
    private List<String> doubts() throws IOException {
        try (TextRows rows = openEdges()) {
            return MatrixMarket.begins(rows.opening()) || source.format().adjacency()
                    ? List.of()
                    : EdgeDoubts.of(rows, EdgeColumns.of(rows, source.format().columns(), source.weighted()));
        }
    }

    TextRows openEdges() throws IOException {
        EdgeFormat format = source.format();
        TextFormat text = hasOnlyHeader() ? format.text().with("header", "yes") : format.text();
        return open(source.edges(), text, !format.columns().isEmpty() || format.adjacency());
    }

    /// Whether the file is the export of an empty table. Without rows, a header is known only by its names.
    private boolean hasOnlyHeader() throws IOException {
        TextFormat text = source.format().text();
        if (text.header().isPresent()
                || !Files.isRegularFile(source.edges())
                || Files.size(source.edges()) > TOP_BYTES) {
            return false;
        }
        try (TextRows rows = TextRows.open(source.edges(), text.with("header", "yes"))) {
            return !rows.next()
                    && EdgeColumns.areNamedBy(rows.header(), source.format().columns());
        } catch (TextException e) {
            return false; // the scan meets the same error
        }
    }

    /// Opens a file. In `1 2 Smith,John` the comma belongs to a column that is left out, and blanks are the separator.
    ///
    /// @param hasColumns whether the job says what the columns are, so that the first one may have any text
    private static TextRows open(Path file, TextFormat format, boolean hasColumns) throws IOException {
        if (!hasColumns && format.separator().isEmpty() && Files.isRegularFile(file)) {
            try (TextRows rows = TextRows.open(file, format)) {
                for (int row = 0; row < FIRST_ROWS && rows.header().isEmpty() && rows.next(); row++) {
                    Matcher first = SEVERAL_FIELDS.matcher(rows.text(0));
                    if (first.matches()) {
                        return TextRows.open(
                                file, format.with("separator", first.group(1).isBlank() ? "blanks" : ","));
                    }
                }
            } catch (TextException e) {
                // The scan meets the same error, unless it finds an earlier one.
            }
        }
        return TextRows.open(file, format);
    }

    static GraphException refusal(TextException cause) {
        GraphException made = new GraphException(Kind.SOURCE, cause.problem() + otherWays(cause.problem()));
        made.initCause(cause);
        return made;
    }

    private static String otherWays(String problem) {
        if (NO_NUMBER.matcher(problem).find()) {
            return (problem.startsWith("line 1 ") ? ". If it is a title, leave it out by source.skip. " : ". ")
                    + Warnings.TEXT_IDS_REMEDY;
        }
        return problem.contains("Parquet") ? ". A source of the type query reads Parquet" : "";
    }

    /// @return what was left out, as the rest of a sentence that begins with the file
    private Optional<String> scanEdges(TextRows rows, EdgeConsumer consumer, long rowsMax) throws IOException {
        EdgeColumns columns = EdgeColumns.of(rows, source.format().columns(), source.weighted());
        if (!columns.isNamed() && rows.header().isEmpty()) {
            return scanFirstColumns(rows, consumer, rowsMax);
        }
        long[] ends = endsOf(columns.areEnds(), rowsMax);
        for (long row = 0; row < rowsMax && rows.next(); row++) {
            if (rows.size() > columns.width() && columns.width() > 0 && hasMore(rows, columns.width())) {
                throw tooMany(rows, columns);
            }
            if (columns.type() != EdgeColumns.NONE) {
                checkType(rows, columns.type());
            }
            long from = rows.wholeNumber(columns.source());
            long to = rows.wholeNumber(columns.target());
            consumer.edge(from, to, columns.weight() == EdgeColumns.NONE ? 1 : weight(rows, columns.weight()));
            scanPairs(rows, ends, consumer);
        }
        return Optional.empty();
    }

    private Optional<String> scanFirstColumns(TextRows rows, EdgeConsumer consumer, long rowsMax) throws IOException {
        if (!rows.next()) {
            return Optional.empty();
        }
        if (IntStream.range(0, rows.size()).noneMatch(field -> hasDigit(rows, field))) {
            throw rows.refuse(
                    "it has no numbers: '" + rows.shown() + "'. If it is a title, leave it out by source.skip."
                            + " If it names columns, no edges with whole numbers as ids follow it; is it the right file? "
                            + Warnings.TEXT_IDS_REMEDY);
        }
        FirstColumns columns = new FirstColumns(rows, source.weighted() ? 3 : 2, remedy());
        long[] ends = endsOf(!source.weighted() && rows.size() == 2 && columns.field(1) == 1, rowsMax);
        long row = 0;
        do {
            long from = rows.wholeNumber(columns.field(0));
            long to = rows.wholeNumber(columns.field(1));
            double weight = source.weighted() ? weight(rows, columns.field(2)) : 1;
            columns.check(rows);
            consumer.edge(from, to, weight);
            scanPairs(rows, ends, consumer);
        } while (++row < rowsMax && rows.next());
        return columns.leftOut();
    }

    /// Returns room for [#scanPairs], or none if each row has to be checked or counted.
    private static long[] endsOf(boolean pairIsEdge, long rowsMax) {
        return new long[pairIsEdge && rowsMax == Long.MAX_VALUE ? PAIRED_ENDS : 0];
    }

    static void scanPairs(TextRows rows, long[] ends, EdgeConsumer consumer) {
        for (int count = rows.nextPairs(ends); count > 0; count = rows.nextPairs(ends)) {
            for (int end = 0; end < count; end += 2) {
                consumer.edge(ends[end], ends[end + 1], 1);
            }
        }
    }

    private static boolean hasDigit(TextRows rows, int field) {
        try {
            return rows.text(field).chars().anyMatch(Character::isDigit);
        } catch (TextException e) {
            return false; // a label in another encoding, which need not be read
        }
    }

    /// Whether a row has content after its last expected column, except for a comment.
    static boolean hasMore(TextRows rows, int width) {
        for (int field = width; field < rows.size(); field++) {
            if (!rows.isEmpty(field)) {
                return !isComment(rows, field);
            }
        }
        return false;
    }

    static boolean isComment(TextRows rows, int field) {
        return rows.begins(field, '#') || rows.begins(field, '%');
    }

    static double weight(TextRows rows, int field) {
        double weight = rows.number(field);
        if (weight >= 0) {
            return weight;
        }
        throw rows.refuse("column " + (field + 1) + " is a weight of at least 0, was " + rows.text(field));
    }

    private TextException tooMany(TextRows rows, EdgeColumns columns) {
        String has = "it has " + rows.size() + " columns: '" + rows.shown() + "'; ";
        if (columns.isNamed()) {
            return rows.refuse(has + "the names of columns are " + columns.width() + ": " + rows.header()
                    + "; say which have the edge by source.columns, such as 2,3");
        }
        return rows.refuse(has + "an edge has " + columns.width() + ". " + remedy());
    }

    private String remedy() {
        return source.weighted()
                ? "To leave the others out, such as times, set source.columns to 1,2,3. If the fourth has the decimals"
                        + " of the weight, save the file with points in its numbers"
                : "To leave the others out, such as times, set source.columns to 1,2. If the third is the weight, set"
                        + " graph.weighted to true. If all are neighbours of the first, set source.adjacency to true";
    }

    /// Checks the column in which Gephi writes whether an edge has a direction.
    void checkType(TextRows rows, int field) {
        String type = rows.text(field);
        if (type.equalsIgnoreCase(source.directed() ? "undirected" : "directed")) {
            throw rows.refuse("the edge is " + type + ", and graph.directed is " + source.directed()
                    + "; set graph.directed to " + !source.directed()
                    + ", or name the columns by source.columns to leave that out");
        }
    }

    private void scanNeighbours(TextRows rows, EdgeConsumer consumer) throws IOException {
        while (rows.next()) {
            long from = rows.wholeNumber(0);
            if (source.vertices().isEmpty()) {
                consumer.edge(from, from, 1); // names a vertex that may have no neighbours
            }
            for (int field = 1;
                    field < rows.size()
                            && (!isComment(rows, field)
                                    || ERROR_CELL.matcher(rows.text(field)).matches());
                    field++) {
                if (!rows.isEmpty(field)) {
                    consumer.edge(from, rows.wholeNumber(field), 1);
                }
            }
        }
    }
}
