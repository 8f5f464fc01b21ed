package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.internal.bridge.CallHost;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.security.Access;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.plan.ParsedQuery;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.duckdb.internal.process.Session.Statement;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import dev.hypha.sql.internal.Deadline;
import dev.hypha.sql.internal.QueryCalls;
import dev.hypha.sql.internal.SqlLibrary;
import dev.hypha.sql.internal.SqlSettings;
import dev.hypha.sql.internal.TaskCaller;
import dev.hypha.sql.internal.Values;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a query asks of a worker about its files. Expected refusals are results, so that they keep their codes.
final class FileFunctions {
    /// A part is read once. Delta encodings are as small as compression makes it, and take half the time.
    private static final String PART_OPTIONS =
            " (FORMAT parquet, PARQUET_VERSION v2, COMPRESSION uncompressed, DICTIONARY_SIZE_LIMIT 256, WRITE_BLOOM_FILTER false)";

    /// @param tables those that the callers may read, and whether each is the same on all nodes
    /// @param denied why they may not read others that they have named
    /// @param absent the paths of those that are configured, but do not exist here
    /// @param workers all that this one knows, because a client that has just joined may know few
    /// @param holders the workers that have had files of the tables that the query names
    /// @param prepares whether the worker has [#prepare], which the third release lacks
    /// @param buckets the paths of the tables that are in buckets
    /// @param prunes whether the worker has [#prepareQuery], which the fourth release lacks
    /// @param prunesExactly whether the worker has [#preparePartitions]. The fifth release lacks it, and guesses in
    ///     [#prepareQuery]
    record Listing(
            Map<String, Boolean> tables,
            Map<String, String> denied,
            Map<String, String> absent,
            List<NodeId> workers,
            Map<String, List<NodeId>> holders,
            boolean prepares,
            Map<String, String> buckets,
            boolean prunes,
            boolean prunesExactly) {
        Listing {
            buckets = Objects.requireNonNullElse(buckets, Map.of());
            holders = Objects.requireNonNullElse(holders, Map.of()); // the third release sends none
        }
    }

    /// @param kind the name of a `SqlException.Kind`, as a text because later releases may have more
    record Refusal(String kind, String reason) {
        static Optional<Refusal> of(SqlException failure) {
            return Optional.of(new Refusal(failure.kind().name(), failure.reason()));
        }

        SqlException from(NodeId node) {
            return Stream.of(SqlException.Kind.values())
                    .filter(each -> each.name().equals(kind))
                    .findAny()
                    .orElse(SqlException.Kind.ENGINE)
                    .because("on node " + node + ": " + reason);
        }
    }

    /// @param columns and `notes` serve older releases, which neither send nor read `facts`
    /// @param facts from [TableFacts#bytes]
    /// @param isTentative whether columns have been guessed from some partitions
    /// @param mayGuess see [LocalTables.Lease#mayGuess]
    @SuppressWarnings("ArrayRecordComponent") // it only carries the bytes, and is never compared
    record Description(
            List<TableColumn> columns,
            List<String> notes,
            Optional<Refusal> refusal,
            List<Long> fingerprints,
            byte[] facts,
            boolean isTentative,
            boolean mayGuess) {
        Description {
            facts = Objects.requireNonNullElse(facts, new byte[0]);
            fingerprints = Objects.requireNonNullElse(fingerprints, List.of()); // the third release sends none
        }

        TableFacts known() {
            return facts.length > 0 ? TableFacts.of(facts) : new TableFacts(columns, List.of(), List.of(), notes);
        }

        boolean lacksFiles() {
            return facts.length > 0 && fingerprints.isEmpty();
        }
    }

    /// The result of a fragment, as a Parquet file.
    ///
    /// @param name by which the pieces after the first are read; empty if there are none
    @SuppressWarnings("ArrayRecordComponent") // it only carries the bytes, and is never compared
    record Part(long rows, long bytes, byte[] firstPiece, String name, Optional<Refusal> refusal) {}

    private FileFunctions() {}

    @DistributedFunction(name = SqlLibrary.FUNCTIONS + "files", idempotent = true)
    static Listing files(List<String> wanted) {
        TaskContext task = TaskContext.current();
        SqlSettings settings = Engines.of(task.runtime()).settings();
        CallHost host = NodeBridge.of(task.runtime()).calls();
        Map<String, Boolean> tables = new HashMap<>();
        Map<String, String> denied = new HashMap<>();
        Map<String, String> absent = new HashMap<>();
        for (FileTable table : settings.tables().values()) {
            String name = table.name();
            if (task.callerIdentities().stream()
                    .allMatch(uri -> host.allows(Permission.CALL, new Identity(uri), Access.TABLE_PREFIX + name))) {
                if (DataFile.exists(table)) {
                    tables.put(name, settings.sameOnAll().contains(name));
                } else {
                    absent.put(name, table.path());
                }
            } else if (wanted.contains(name)) {
                denied.put(
                        name,
                        TableRights.denial(TaskCaller.ofThisThread(), name).orElse("the policy has just changed"));
            }
        }
        return new Listing(
                tables,
                denied,
                absent,
                task.runtime().nodes().stream()
                        .filter(node -> node.runsCalls() && node.state() == NodeInfo.State.ACTIVE)
                        .map(NodeInfo::id)
                        .toList(),
                wanted.stream()
                        .distinct()
                        .collect(Collectors.toMap(name -> name, Engines.of(task.runtime())::knownHolders)),
                true,
                settings.tables().values().stream()
                        .filter(each -> tables.containsKey(each.name()) && ObjectPath.is(each.path()))
                        .collect(Collectors.toMap(FileTable::name, FileTable::path)),
                true,
                true);
    }

    @DistributedFunction(name = SqlLibrary.FUNCTIONS + "columns", idempotent = true)
    static Description columns(String table) throws InterruptedException {
        return prepare(table, Optional.empty());
    }

    /// Describes a table, and lets new text files be read for a query that uses some of its columns.
    @DistributedFunction(name = SqlLibrary.FUNCTIONS + "prepare", idempotent = true)
    static Description prepare(String table, Optional<Set<String>> used) throws InterruptedException {
        return describe(table, new Demand(ColumnUse.of(used), Optional.empty(), Optional.empty(), false));
    }

    /// What the fifth release calls in place of [#preparePartitions].
    @DistributedFunction(name = SqlLibrary.FUNCTIONS + "prepare-query", idempotent = true)
    static Description prepareQuery(String table, Optional<Set<String>> used, String sql, byte[] parameters)
            throws InterruptedException {
        return preparePartitions(table, used, sql, parameters, Optional.empty(), false);
    }

    /// The same as [#prepare] for a query that may need only some partitions; see [Demand].
    ///
    /// @param parameters a list of `Values`
    @DistributedFunction(name = SqlLibrary.FUNCTIONS + "prepare-partitions", idempotent = true)
    static Description preparePartitions(
            String table,
            Optional<Set<String>> used,
            String sql,
            byte[] parameters,
            Optional<String> failure,
            boolean isAlone)
            throws InterruptedException {
        Statement query = Statement.of(sql, Values.readList(ByteBuffer.wrap(parameters)));
        return describe(table, new Demand(ColumnUse.of(used), Optional.of(query), failure, isAlone));
    }

    private static Description describe(String table, Demand demand) throws InterruptedException {
        Engines engines = Engines.of(TaskContext.current().runtime());
        List<Session> borrowed = new ArrayList<>();
        try (LocalTables.Lease open = engines.tables().open(allowed(engines, table), demand, () -> {
            if (borrowed.isEmpty()) {
                borrowed.add(borrow(engines));
            }
            return borrowed.getLast();
        })) {
            TableFacts facts = open.facts();
            TableFacts alone = TableTypes.decidedAlone(facts);
            return new Description(
                    alone.stored(),
                    alone.notes(),
                    Optional.empty(),
                    open.table().fingerprints(),
                    facts.bytes(),
                    open.guess().isPresent(),
                    open.mayGuess());
        } catch (SqlException e) {
            return new Description(List.of(), List.of(), Refusal.of(e), List.of(), new byte[0], false, false);
        } finally {
            borrowed.forEach(Session::close);
        }
    }

    /// Checks a fragment as it would a user's query, and runs it.
    ///
    /// @param columns those of the whole table
    /// @param parameters a list of `Values`
    @DistributedFunction(name = SqlLibrary.FUNCTIONS + "fragment", idempotent = true)
    static Part fragment(String table, List<TableColumn> columns, String sql, byte[] parameters)
            throws InterruptedException, IOException {
        Engines engines = Engines.of(TaskContext.current().runtime());
        try {
            FileTable files = allowed(engines, table);
            try (Session session = borrow(engines)) {
                ParsedQuery query = ParsedQuery.of(session, sql, Values.readList(ByteBuffer.wrap(parameters)));
                if (!Set.of(table).containsAll(query.tables())) {
                    throw SqlException.Kind.REFUSED.because("a fragment of " + table + " reads " + query.tables());
                }
                ColumnUse use = ColumnUse.of(query.columnsOf(table)).withTypes(columns);
                Demand demand = new Demand(use, Optional.of(query.statement()), Optional.empty(), false);
                try (LocalTables.Lease open = engines.tables().open(files, demand, () -> session)) {
                    session.run("SET preserve_insertion_order = false");
                    session.restrictTo(open.table().paths());
                    String node = TaskContext.current().runtime().self().id().name();
                    session.run("CREATE VIEW " + SqlText.name(table) + " AS "
                            + open.table().select(use, node));
                    return run(session, query.printed(session), engines.parts());
                }
            }
        } catch (SqlException e) {
            return new Part(0, 0, new byte[0], "", Refusal.of(e));
        }
    }

    private static Part run(Session session, Statement select, WaitingParts parts)
            throws InterruptedException, IOException {
        Path file = session.folder().resolve("part.parquet");
        String copy = "COPY (" + select.sql() + ") TO " + SqlText.literal(file) + PART_OPTIONS;
        long rows = (Long) Objects.requireNonNull(
                session.run(Statement.of(copy, select.parameters())).getFirst().getFirst());
        long bytes = Files.size(file);
        byte[] first = WaitingParts.piece(file, 0);
        return new Part(rows, bytes, first, bytes > first.length ? parts.keep(file) : "", Optional.empty());
    }

    @DistributedFunction(name = SqlLibrary.FUNCTIONS + "read", idempotent = true)
    static byte[] read(String part, long offset) throws IOException {
        return Engines.of(TaskContext.current().runtime()).parts().read(part, offset);
    }

    private static FileTable allowed(Engines engines, String table) {
        TableRights.denial(TaskCaller.ofThisThread(), table).ifPresent(why -> {
            throw QueryCalls.denied(table, why);
        });
        return Optional.ofNullable(engines.settings().tables().get(table))
                .orElseThrow(() -> SqlException.Kind.WRONG.because("there is no table " + table));
    }

    private static Session borrow(Engines engines) throws InterruptedException {
        TaskContext task = TaskContext.current();
        // The call's own deadline comes first, so that a slow node counts as missing instead of failing the query.
        return engines.forFragments()
                .borrow(Deadline.in(task.remaining().orElse(Duration.ofDays(1)).plusSeconds(1)), task::report);
    }
}
