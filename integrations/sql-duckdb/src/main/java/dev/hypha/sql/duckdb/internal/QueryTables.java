package dev.hypha.sql.duckdb.internal;

import dev.hypha.NodeId;
import dev.hypha.Progress;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.files.ClusterFiles;
import dev.hypha.sql.duckdb.internal.files.ColumnUse;
import dev.hypha.sql.duckdb.internal.files.DateColumns;
import dev.hypha.sql.duckdb.internal.files.Demand;
import dev.hypha.sql.duckdb.internal.files.Engines;
import dev.hypha.sql.duckdb.internal.files.LocalTables;
import dev.hypha.sql.duckdb.internal.files.TableColumn;
import dev.hypha.sql.duckdb.internal.files.TableRights;
import dev.hypha.sql.duckdb.internal.files.TableTypes;
import dev.hypha.sql.duckdb.internal.plan.ParsedQuery;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.internal.QueryCalls;
import dev.hypha.sql.internal.ReportDraft;
import dev.hypha.sql.internal.StateTables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds the tables of one query by their names. Not thread safe.
final class QueryTables implements AutoCloseable {
    private final Engines engines;
    private final Terms terms;
    private final Session session;
    private final Optional<String> failure;
    private final Function<String, DateColumns> dates;
    private final ReportDraft report = new ReportDraft();
    private final Optional<QueryCalls> calls;
    private final List<LocalTables.Lease> leases = new ArrayList<>();
    private @Nullable ClusterFiles files;
    private boolean mayGuess;

    /// @param failure see [Demand#failure]
    /// @param dates by the name of a table
    QueryTables(
            Engines engines,
            Terms terms,
            Session session,
            Optional<String> failure,
            Function<String, DateColumns> dates) {
        this.dates = dates;
        this.failure = failure;
        this.engines = engines;
        this.terms = terms;
        this.session = session;
        // A silent node is waited for twice at most, and the query needs time after that.
        Duration patience = Collections.min(
                List.of(terms.patience, terms.within.dividedBy(3).plusMillis(1)));
        this.calls = terms.runtime.map(runtime -> new QueryCalls(runtime, terms.user, patience, session.deadline()));
    }

    /// Whether a second attempt could take the columns of a table from only the partitions that the query needs.
    boolean mayGuess() {
        return mayGuess || (files != null && files.mayGuess());
    }

    ReportDraft report() {
        return report;
    }

    String node() {
        return terms.runtime.map(runtime -> runtime.self().id().name()).orElse(ReportDraft.HERE);
    }

    QueryCalls calls() {
        return calls.orElseThrow(
                () -> SqlException.Kind.WRONG.because("a table of state needs a cluster; connect to one"));
    }

    /// Returns the sources of all tables of a query, by the names that it uses.
    Map<String, Source> of(ParsedQuery query) throws InterruptedException {
        Map<String, Source> sources = new LinkedHashMap<>();
        List<String> wanted = query.tables().stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
        for (String name : query.tables()) {
            Optional<Source> source = find(
                    name.toLowerCase(Locale.ROOT), wanted, query.columnsOf(name), query.statement(), query::orders);
            if (source.isEmpty()) {
                Set<String> known = names().keySet();
                throw query.unknown(name, known, files == null ? " without a cluster" : files.silence());
            } else if (source.get().columns().isEmpty()) {
                throw SqlException.Kind.FILE.because(
                        "the table " + name
                                + " has no columns, because it has no files or only empty ones; check its path, or declare its columns");
            }
            sources.put(name, source.get());
        }
        return sources;
    }

    /// @param wanted all names in the query
    /// @param used see [ParsedQuery#columnsOf]
    /// @param isOrdered see [ParsedQuery#orders]
    Optional<Source> find(
            String name,
            List<String> wanted,
            Optional<Set<String>> used,
            Session.Statement query,
            Predicate<String> isOrdered)
            throws InterruptedException {
        DateColumns ofTable = dates.apply(name);
        // The query's conditions would choose partitions by the types that it no longer has.
        Demand alone =
                new Demand(ColumnUse.of(used), Optional.of(query).filter(_ -> !ofTable.changesTypes()), failure, true);
        @Nullable FileTable given = terms.files.get(name);
        if (given != null) {
            return Optional.of(open(given, alone, isOrdered, ofTable));
        } else if (StateTables.CATALOGUE.contains(name)) {
            return Optional.of(new Source.Catalogue(CatalogueRows.columnsOf(name)));
        }
        Optional<Source> state = terms.states.find(name).map(Source.State::new);
        if (state.isPresent() || calls.isEmpty()) {
            return state;
        }
        ClusterFiles all = files(wanted);
        @Nullable FileTable own = engines.settings().tables().get(name);
        List<NodeId> holders = all.holders(name);
        if (holders.isEmpty() && (own == null || calls().runtime().self().runsCalls())) {
            all.explainAbsence(name);
            return Optional.empty();
        }
        boolean isSame = all.isSameOnAll(name);
        if (!isSame) {
            all.reportOthers(name);
        }
        NodeId self = calls().runtime().self().id();
        if (own != null && (holders.isEmpty() || holders.equals(List.of(self)) || (isSame && holders.contains(self)))) {
            TableRights.denial(calls().users(), name).ifPresent(why -> {
                throw QueryCalls.denied(name, why);
            });
            return Optional.of(open(own, alone, isOrdered, ofTable));
        }
        session.report(new Progress(0, 0, "waiting for the columns of " + name));
        Demand demand = new Demand(alone.use(), alone.query(), failure, isSame || holders.size() == 1);
        return Optional.of(new Source.Remote(all.describe(session, name, demand, isOrdered, ofTable)));
    }

    private Source open(FileTable table, Demand demand, Predicate<String> isOrdered, DateColumns ofTable)
            throws InterruptedException {
        LocalTables.Lease described;
        try {
            described = engines.tables().open(table, demand, () -> session);
        } catch (SqlException e) {
            mayGuess |= e.kind() == SqlException.Kind.TOO_LARGE; // it may have ended this session
            throw e;
        }
        leases.add(described);
        mayGuess |= described.mayGuess();
        described.guess().ifPresent(report::explainErrors);
        List<TableColumn> common = TableTypes.decide(session, List.of(described.facts()), isOrdered, ofTable, report);
        leases.add(engines.tables().reopen(table, described, demand.use().withTypes(common), session));
        return new Source.Local(leases.getLast().table(), common);
    }

    private ClusterFiles files(List<String> wanted) throws InterruptedException {
        if (files == null) {
            files = ClusterFiles.list(calls(), report, wanted);
        }
        return files;
    }

    /// The tables that need no question to a worker, with their descriptions.
    SortedMap<String, String> statesAndCatalogue() {
        SortedMap<String, String> all = new TreeMap<>(CatalogueRows.DESCRIPTIONS);
        terms.states.all().forEach(each -> all.put(each.name(), each.description()));
        all.keySet().removeAll(terms.files.keySet());
        return all;
    }

    /// All tables that the user may read, with their descriptions.
    SortedMap<String, String> names() throws InterruptedException {
        SortedMap<String, String> all = statesAndCatalogue();
        terms.files.forEach((name, table) -> all.put(name, "The files at " + table.path() + "."));
        if (calls.isPresent()) {
            ClusterFiles spread = files(List.of());
            spread.names()
                    .forEach(name -> all.putIfAbsent(
                            name,
                            "Files on "
                                    + spread.holders(name).stream()
                                            .map(NodeId::name)
                                            .collect(Collectors.joining(", ")) + "."));
        }
        return all;
    }

    /// Reports the workers whose tables [#names] lacks.
    void reportSilent(String table) {
        Optional.ofNullable(files).ifPresent(all -> all.reportOthers(table));
    }

    @Override
    public void close() {
        calls.ifPresent(QueryCalls::close);
        leases.forEach(LocalTables.Lease::close);
    }
}
