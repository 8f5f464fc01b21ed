package dev.hypha.graph.internal.edges;

import dev.hypha.graph.EdgeFormat;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.TextEdges;
import dev.hypha.graph.TextIdSource;
import dev.hypha.text.TextException;
import dev.hypha.text.TextFormat;
import dev.hypha.text.TextRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Reads files whose ids are texts. Any word may be an id here, so nothing is passed over that could be an edge: a
/// first row that may be a header is refused, and `#` begins a comment only before a blank, at the top or after
/// the last column.
final class TextIdReader {
    private static final Pattern COMMENT = Pattern.compile("(?s)[#%]+(\\s.*)?");
    private static final Pattern NUMBER = Pattern.compile("[-+]?[.,]?[0-9]+([.,][0-9]*)*([eE][-+]?[0-9]+)?");

    private final TextEdges source;
    private final TextIdSource.TextConsumer texts;

    /// The first part of the edges that has each header.
    private final SequencedMap<Set<String>, Path> byHeader = new LinkedHashMap<>();

    TextIdReader(TextEdges source, TextIdSource.TextConsumer texts) {
        this.source = source;
        this.texts = texts;
    }

    /// What is doubtful about the parts so far.
    List<String> notes() {
        return EdgeParts.noteOnHeaders(byHeader).stream().toList();
    }

    void scanVertices(Path file) throws IOException {
        Optional<String> column = source.format().vertexColumn();
        TextFormat text = source.format().text();
        try (TextRows rows = open(file, 0, text.header(), row -> EdgeColumns.nameVertices(row, column))) {
            Optional<Integer> named = EdgeColumns.ofVertices(rows, column);
            while (rows.next()) {
                if (named.isEmpty() && hasMore(rows, 1)) {
                    throw rows.refuse("it has more than an id: '" + rows.shown() + "'. Say which column has the ids by"
                            + " source.vertex-column, or put ids with blanks in quotes");
                }
                texts.vertex(id(rows, named.orElse(0)));
            }
        }
    }

    /// Returns the number of rows.
    long scanEdges(Path file) throws IOException {
        EdgeFormat format = source.format();
        Optional<Boolean> header =
                format.text().header().or(() -> Optional.of(false).filter(_ -> format.adjacency()));
        try (TextRows rows =
                open(file, format.text().skip(), header, row -> EdgeColumns.areNamedBy(row, format.columns()))) {
            if (MatrixMarket.begins(rows.opening())) {
                throw new GraphException(
                        GraphException.Kind.SOURCE,
                        file + " is a matrix of Matrix Market, whose ids are numbers; remove source.ids");
            }
            compareHeader(rows);
            return format.adjacency() ? scanNeighbours(rows) : scanColumns(rows);
        }
    }

    /// With `header: yes`, a part without one would lose its first edge.
    private void compareHeader(TextRows rows) {
        Set<String> names = new TreeSet<>(rows.header());
        if (!names.isEmpty()
                && !byHeader.isEmpty()
                && !byHeader.containsKey(names)
                && !EdgeColumns.areNamedBy(rows.header(), source.format().columns())) {
            throw new GraphException(
                    GraphException.Kind.SOURCE,
                    rows.file() + " begins with " + rows.header() + ", and "
                            + byHeader.firstEntry().getValue()
                            + " with another header; give each part the same one, or choose the parts by a pattern");
        }
        byHeader.putIfAbsent(names, rows.file());
    }

    private long scanColumns(TextRows rows) throws IOException {
        if (!rows.next()) {
            return 0;
        }
        EdgeColumns columns = EdgeColumns.of(rows, source.format().columns(), source.weighted());
        int width = columns.width() > 0 ? columns.width() : rows.size();
        long count = 0;
        do {
            if (rows.size() > width && hasMore(rows, width)) {
                throw rows.refuse("it has " + rows.size() + " columns instead of " + width + ": '" + rows.shown()
                        + "'. Put ids that have the separator in quotes, or set source.separator. To leave columns out,"
                        + " set source.columns, such as 1,2; if the third is the weight, set graph.weighted to true");
            }
            if (columns.type() != EdgeColumns.NONE) {
                new EdgeReader(source).checkType(rows, columns.type());
            }
            texts.edge(
                    id(rows, columns.source()),
                    id(rows, columns.target()),
                    columns.weight() == EdgeColumns.NONE ? 1 : EdgeReader.weight(rows, columns.weight()));
            count++;
        } while (rows.next());
        return count;
    }

    private long scanNeighbours(TextRows rows) throws IOException {
        long count = 0;
        for (; rows.next(); count++) {
            String from = id(rows, 0);
            texts.edge(from, from, 1); // names a vertex that may have no neighbours
            for (int field = 1; field < rows.size(); field++) {
                if (!rows.isEmpty(field)) {
                    texts.edge(from, rows.text(field), 1);
                }
            }
        }
        return count;
    }

    /// Whether a row has something other than a comment after its columns.
    private static boolean hasMore(TextRows rows, int width) {
        for (int field = width; field < rows.size(); field++) {
            if (!rows.isEmpty(field)) {
                return !isComment(rows, field);
            }
        }
        return false;
    }

    private static boolean isComment(TextRows rows, int field) {
        return EdgeReader.isComment(rows, field)
                && COMMENT.matcher(rows.text(field)).matches();
    }

    private static String id(TextRows rows, int field) {
        if (rows.isEmpty(field)) {
            throw rows.refuse("column " + (field + 1) + " is empty: '" + rows.shown()
                    + "'; fill it, remove the line, or" + " leave out titles by source.skip");
        }
        String id = rows.text(field);
        if (field == 0 && isComment(rows, 0)) {
            throw rows.refuse("it may be a comment: '" + rows.shown() + "'; remove it, or put the id in quotes");
        }
        return id;
    }

    private TextRows open(Path file, int skip, Optional<Boolean> header, Predicate<List<String>> isHeader)
            throws IOException {
        int lines = commentLines(file, skip);
        return TextRows.open(
                file, format(lines, header.orElse(false) || hasHeader(file, lines, isHeader, header.isEmpty())));
    }

    private TextFormat format(int skip, boolean hasHeader) {
        TextFormat text = source.format().text();
        return new TextFormat(text.encoding(), text.separator(), Optional.of(hasHeader), skip, text.decimal(), false);
    }

    /// The number of lines before the first that is no comment.
    private int commentLines(Path file, int skip) throws IOException {
        int lines = skip;
        try (TextRows rows = TextRows.open(file, format(skip, false).with("separator", "tab"))) {
            while (rows.next()
                    && !rows.isQuoted(0)
                    && COMMENT.matcher(rows.text(0)).matches()) {
                lines = (int) rows.line();
            }
        } catch (TextException e) {
            // With its own separator the row may be readable, and otherwise the scan says why not.
        }
        return lines;
    }

    /// The usual names are a header in any case, so that `header: no` can speak of other parts, or of the vertices.
    private boolean hasHeader(Path file, int skip, Predicate<List<String>> isHeader, boolean isOpen)
            throws IOException {
        try (TextRows rows = TextRows.open(file, format(skip, true))) {
            List<String> first = rows.header();
            if (isHeader.test(first)) {
                return true;
            } else if (!isOpen || first.isEmpty() || hasNumbersLikeNextRow(first, rows)) {
                return false;
            }
            throw new GraphException(
                    GraphException.Kind.SOURCE,
                    file + " begins with " + first + ", which may be ids or the names of columns; set source.header to"
                            + " no or yes. If it is a title, leave it out by source.skip");
        }
    }

    /// Names of columns are seldom numbers, and a title has its numbers elsewhere than the rows.
    private static boolean hasNumbersLikeNextRow(List<String> first, TextRows rows) throws IOException {
        boolean hasNext = rows.next();
        Predicate<String> isNumber = NUMBER.asMatchPredicate();
        boolean isYear = first.getLast().matches("(19|20)[0-9]{2}");
        return first.stream().anyMatch(isNumber)
                && !isYear
                && IntStream.range(0, first.size())
                        .allMatch(field ->
                                !hasNext || isNumber.test(first.get(field)) == isNumber.test(rows.text(field)));
    }
}
