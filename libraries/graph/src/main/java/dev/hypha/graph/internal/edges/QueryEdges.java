package dev.hypha.graph.internal.edges;

import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.TextIdSource;
import dev.hypha.graph.internal.Warnings;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The rows of a query as edges. It knows no type of the SQL library, which only the worker that runs the query needs.
public record QueryEdges(Query query, JobSpec.Schema schema) implements GraphSource {
    /// Runs a query.
    @FunctionalInterface
    public interface Query {
        /// Passes on the names of the columns, and then each row. Returns the notes of the query.
        List<String> run(Consumer<List<String>> header, Consumer<List<@Nullable Object>> rows)
                throws InterruptedException;
    }

    @Override
    public boolean directed() {
        return schema.directed();
    }

    @Override
    public boolean weighted() {
        return schema.weighted();
    }

    @Override
    public boolean edgesNameVertices() {
        return true;
    }

    @Override
    public boolean needsCopy() {
        return true;
    }

    @Override
    public void scanVertices(VertexConsumer vertices) throws IOException {
        scanEdges((from, to, _) -> {
            vertices.vertex(from);
            vertices.vertex(to);
        });
    }

    @Override
    public void scanEdges(EdgeConsumer edges) throws IOException {
        scan(
                edges,
                row -> edges.edge(row.number(row.columns.source()), row.number(row.columns.target()), row.weight()));
    }

    private void scan(Object consumer, Consumer<Row> edges) throws InterruptedIOException {
        Row row = new Row(schema.weighted());
        try {
            List<String> notes = query.run(row::begin, values -> edges.accept(row.next(values)));
            SourceNotes.pass(notes, consumer);
            SourceNotes.pass(row.notes(), consumer);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the query was interrupted");
        }
    }

    /// The same with text ids.
    public TextIdSource withTextIds() {
        return new TextIdSource() {
            @Override
            public boolean directed() {
                return schema.directed();
            }

            @Override
            public boolean weighted() {
                return schema.weighted();
            }

            @Override
            public void scanTexts(TextConsumer texts) throws IOException {
                scan(
                        texts,
                        row -> texts.edge(
                                row.text(row.columns.source()), row.text(row.columns.target()), row.weight()));
            }

            @Override
            public String toString() {
                return QueryEdges.this.toString();
            }
        };
    }

    @Override
    public String toString() {
        return "the query";
    }

    /// The current row.
    private static final class Row {
        private final boolean isWeighted;
        private List<String> names = List.of();
        private List<@Nullable Object> values = List.of();
        private EdgeColumns columns;
        private long count;

        Row(boolean isWeighted) {
            this.isWeighted = isWeighted;
            this.columns = EdgeColumns.firstColumns(isWeighted);
        }

        void begin(List<String> header) {
            names = header;
            columns = EdgeColumns.ofUsualNames(header, isWeighted).orElse(columns);
            if (columns.width() != header.size()) {
                throw new GraphException(
                        GraphException.Kind.SOURCE,
                        "the query has the columns " + header + "; select just the source and the target"
                                + (isWeighted ? " and the weight" : ", or set graph.weighted to true for a third one"));
            }
            if (!columns.isNamed() && !EdgeColumns.areInUsualOrder(header)) {
                throw new GraphException(
                        GraphException.Kind.SOURCE,
                        "the query has the columns " + header + ", whose names and order disagree; name them by"
                                + " 'as source', 'as target' and 'as weight'");
            }
        }

        List<String> notes() {
            if (count == 0) {
                return List.of("the query has no rows");
            }
            return columns.target() < columns.source()
                    ? List.of(
                            "the query's columns " + names + " count by their names, and not by their order; to reverse"
                                    + " the edges, rename them by 'as source' and 'as target'")
                    : List.of();
        }

        Row next(List<@Nullable Object> row) {
            values = row;
            count++;
            return this;
        }

        long number(int column) {
            return switch (values.get(column)) {
                case Long number -> number;
                case Integer number -> number;
                case BigInteger number when number.bitLength() < Long.SIZE -> number.longValue();
                case null -> throw isNull(column);
                case Double _, BigDecimal _ -> throw refusal(column, "a whole number is needed; cast it to bigint");
                default -> throw refusal(column, "a whole number of 64 bits is needed. " + Warnings.TEXT_IDS_REMEDY);
            };
        }

        String text(int column) {
            Object value = values.get(column);
            return switch (value) {
                case String text when !text.isEmpty() -> text;
                case String _ -> throw refusal(column, "an id is not empty; leave such rows out by 'where'");
                case Long _, Integer _, BigInteger _, UUID _ -> String.valueOf(value);
                case null -> throw isNull(column);
                default -> throw refusal(column, "a text is needed; declare the column as varchar, or cast it");
            };
        }

        double weight() {
            if (!isWeighted) {
                return 1;
            }
            return switch (values.get(columns.weight())) {
                case Number number when number.doubleValue() >= 0 -> number.doubleValue();
                case null -> throw isNull(columns.weight());
                default -> throw refusal(columns.weight(), "a weight is a number of at least 0");
            };
        }

        private GraphException isNull(int column) {
            return refusal(column, "an edge needs a value there; leave such rows out by 'where'");
        }

        private GraphException refusal(int column, String rule) {
            Object value = values.get(column);
            return new GraphException(
                    GraphException.Kind.SOURCE,
                    "row " + count + " of the query has " + (value == null ? "NULL" : "'" + value + "'")
                            + " in the column " + names.get(column) + ", and " + rule);
        }
    }
}
