package dev.hypha.sql.duckdb.internal;

import dev.hypha.Progress;
import dev.hypha.sql.Column;
import dev.hypha.sql.RowReceiver;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.SqlReport;
import dev.hypha.sql.duckdb.internal.files.ClusterFiles;
import dev.hypha.sql.duckdb.internal.files.ColumnUse;
import dev.hypha.sql.duckdb.internal.files.OpenTable;
import dev.hypha.sql.duckdb.internal.files.PartFetcher;
import dev.hypha.sql.duckdb.internal.files.TableColumn;
import dev.hypha.sql.duckdb.internal.plan.ParsedQuery;
import dev.hypha.sql.duckdb.internal.plan.Splitter;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.duckdb.internal.process.Session.Statement;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import dev.hypha.sql.internal.ReportDraft;
import dev.hypha.sql.internal.ScanRequest;
import dev.hypha.sql.internal.StateReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Runs one query: it binds the query to empty tables, brings the rows that it needs, and then runs the rest of it.
final class QueryRun {
    private final Session session;
    private final QueryTables tables;
    private final ParsedQuery query;
    private final Splitter splitter;
    private final ReportDraft report;
    private final Map<String, List<Column>> columnsByTable = new LinkedHashMap<>();
    private int filled;
    private boolean hasBegunResult;

    QueryRun(Session session, QueryTables tables, ParsedQuery query) {
        this.session = session;
        this.tables = tables;
        this.query = query;
        this.splitter = new Splitter(session, query);
        this.report = tables.report();
    }

    SqlReport run(Terms terms, RowReceiver receiver) throws InterruptedException {
        try {
            return answer(terms, receiver);
        } catch (SqlException e) {
            throw e.kind() == SqlException.Kind.WRONG ? report.explained(e, query::names) : e;
        }
    }

    private SqlReport answer(Terms terms, RowReceiver receiver) throws InterruptedException {
        Map<String, Source> sources = tables.of(query);
        sources.forEach((name, source) -> columnsByTable.put(name, source.columns()));
        createViews(sources);
        List<Column> result = List.of();
        if (!query.isDescription()
                && sources.values().stream()
                        .anyMatch(each -> each instanceof Source.State || each instanceof Source.Remote)) {
            // A wrong query fails here, before any row moves, and with all columns to propose names from.
            result = query.isDescribable() ? session.describe(query.statement()) : List.of();
            bringRows(sources, result);
        }
        if (terms.strict) {
            report.requireComplete();
        }
        Statement rest = splitter.rest();
        long begun = System.nanoTime();
        Renaming counted = new Renaming(result, receiver);
        boolean truncated = session.stream(rest, terms.rowsMax, counted);
        counted.requireBegun();
        report.step(ReportDraft.HERE, rest.sql().strip(), counted.rows, 0, begun);
        return report.report(truncated);
    }

    /// The columns of its tables; none if one of these could not be opened.
    Map<String, List<Column>> columns() {
        return columnsByTable;
    }

    boolean hasBegunResult() {
        return hasBegunResult;
    }

    private void createViews(Map<String, Source> sources) throws InterruptedException {
        List<Path> files = new ArrayList<>();
        List<String> views = new ArrayList<>();
        for (Map.Entry<String, Source> each : sources.entrySet()) {
            String name = each.getKey();
            List<Column> columns = each.getValue().columns();
            switch (each.getValue()) {
                case Source.Catalogue _ ->
                    fill(name, columns, List.of(CatalogueRows.of(tables, splitter.scan(name, columns))));
                case Source.Local(OpenTable table, List<TableColumn> common) -> {
                    files.addAll(table.paths());
                    views.add(view(
                            name,
                            table.select(ColumnUse.of(query.columnsOf(name)).withTypes(common), tables.node())));
                    noteTraps(common);
                }
                case Source.Remote(ClusterFiles.Spread table) -> {
                    views.add(view(name, SqlText.empty(columns)));
                    noteTraps(table.columns());
                }
                case Source.State _ -> views.add(view(name, SqlText.empty(columns)));
            }
        }
        session.restrictTo(files);
        if (!views.isEmpty()) {
            session.run(String.join("; ", views));
        }
    }

    static String view(String name, String select) {
        return "CREATE OR REPLACE VIEW " + SqlText.name(name) + " AS " + select;
    }

    /// Warns where this query may mean another type than the one that was guessed.
    private void noteTraps(List<TableColumn> columns) {
        for (TableColumn each : columns) {
            if (each.lacksOffset() && query.convertsZones() && query.names(each.name())) {
                report.note(
                        "the times of " + each.name()
                                + " have no offset, and are taken as UTC; if they are local times, declare the column as timestamp");
            } else if (each.guessed() && each.type().equals("JSON") && query.mayMisreadJson(each.name())) {
                report.noteOn(
                        each.name(),
                        "the parts of " + each.name()
                                + " are JSON, which compares as text, keeps the quotes of strings and counts elements from 0; write ("
                                + each.name() + "->>'name') for a string, " + each.name()
                                + ".ms::double for a number, and json_array_length for the length of a list");
            }
        }
    }

    private void bringRows(Map<String, Source> sources, List<Column> result) throws InterruptedException {
        PartFetcher parts = new PartFetcher(tables.calls(), report, session);
        for (Map.Entry<String, Source> each : sources.entrySet()) {
            if (each.getValue() instanceof Source.Remote remote && query.isDescribable()) {
                splitter.aggregates(each.getKey(), remote.columns(), result)
                        .forEach(fragment -> parts.start(remote.table(), fragment));
            }
        }
        for (Map.Entry<String, Source> each : sources.entrySet()) {
            if (each.getValue() instanceof Source.Remote remote) {
                splitter.rows(each.getKey(), remote.columns())
                        .ifPresent(fragment -> parts.start(remote.table(), fragment));
            }
        }
        StateReader states = new StateReader(tables.calls(), report);
        for (Map.Entry<String, Source> each : sources.entrySet()) {
            if (each.getValue() instanceof Source.State state) {
                session.report(new Progress(0, 0, "reading " + each.getKey()));
                ScanRequest request = splitter.scan(each.getKey(), state.columns());
                fill(
                        each.getKey(),
                        state.columns().stream()
                                .filter(column -> request.columns().contains(column.name()))
                                .toList(),
                        states.read(state.table(), request));
            }
        }
        parts.finish();
    }

    private void fill(String name, List<Column> columns, List<byte[]> batches) throws InterruptedException {
        String table = "hypha_rows_" + filled++;
        session.run("CREATE TABLE " + table + " (hypha_row BOOLEAN"
                + columns.stream()
                        .map(each -> ", " + SqlText.name(each.name()) + " " + each.type())
                        .collect(Collectors.joining())
                + "); "
                + view(name, "SELECT * " + (columns.isEmpty() ? "" : "EXCLUDE (hypha_row) ") + "FROM " + table));
        for (byte[] each : batches) {
            session.append(table, each);
        }
    }

    /// Gives the columns the names that they have in the query as it was written, and counts the rows. The result
    /// begins with its first row, so that a query that fails before it can be tried again.
    private final class Renaming implements RowReceiver {
        private List<Column> written;
        private final RowReceiver receiver;
        private long rows;

        Renaming(List<Column> written, RowReceiver receiver) {
            this.written = written;
            this.receiver = receiver;
        }

        @Override
        public void begin(List<Column> columns) {
            written = written.isEmpty() ? columns : written;
        }

        void requireBegun() {
            if (!hasBegunResult) {
                hasBegunResult = true;
                receiver.begin(written);
            }
        }

        @Override
        public void accept(List<@Nullable Object> values) {
            requireBegun();
            rows++;
            receiver.accept(values);
        }
    }
}
