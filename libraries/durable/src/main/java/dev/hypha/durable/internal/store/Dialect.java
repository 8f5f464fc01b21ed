package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.data.Origin;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What differs between the databases: some words of [Sql], and the three operations that every call goes through,
/// which PostgreSQL does in one statement each.
abstract class Dialect {
    /// Parameters: [#callParameters].
    static final String INSERT_CALL = """
            INSERT INTO $calls (id, parent, function_id, function_name, priority, placement, unit, options, arguments,
                    lane, callers, trace, origin, submitted, due)
            SELECT ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, COALESCE((SELECT callers FROM $calls WHERE seq = ?), ?), ?, ?,
                {clock} + clock_offset, COALESCE(?, {clock} + clock_offset + ?)
            FROM $meta WHERE store_id = ? AND version = {version}
            ON CONFLICT (id) DO NOTHING
            """;

    /// Needs a table with the new call. Parameters: the queue and the longest wait.
    static final String ENQUEUE = """
            INSERT INTO $queue (seq, queue, step, lane, state, due, expires)
            SELECT seq, ?, CASE WHEN parent IS NULL THEN 0 ELSE 1 END, lane,
                CASE WHEN lane IS NULL THEN 'ready' WHEN due > submitted THEN 'delayed' ELSE 'held' END,
                CASE WHEN due > submitted THEN due ELSE submitted END, due + ?
            """;

    /// Needs the condition of a [Claims.Wish]. Parameters: lease, node, repeatable.
    static final String CLAIM = """
            UPDATE $queue SET state = 'running', owner = ?, node = ?, repeatable = ?, token = {next token},
                runs = runs + 1
            """;

    /// The columns of [Claim#read], from a claimed row `q`.
    static final String CLAIMED = """
            q.seq, q.token, q.attempt, q.lane, q.checkpoint, q.cancel, c.id, c.function_id, c.function_name, c.priority,
            c.placement, c.unit, c.options, c.arguments, c.callers, c.trace, c.origin, c.due,
            """ + Owners.PARENT_FUNCTION + "\n";

    /// A table, an index such as `$queue_ready`, or the table of a column. Only the first can have a schema.
    private static final Pattern NAME = Pattern.compile("\\$([a-z_]+\\.?)");

    private final String qualifier;
    private final Map<String, String> words;
    private final Map<String, String> expanded = new ConcurrentHashMap<>();

    /// @param qualifier stands before the name of each table
    Dialect(String qualifier, Map<String, String> words) {
        this.qualifier = qualifier;
        this.words = words;
    }

    static Dialect of(Connection connection) throws SQLException {
        return of(connection, Optional.empty());
    }

    /// @param schema that of the tables in PostgreSQL; without it, the connection's search path decides
    static Dialect of(Connection connection, Optional<String> schema) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        return switch (product) {
            case "PostgreSQL" -> PostgresDialect.in(schema);
            case "SQLite" -> SqliteDialect.INSTANCE;
            default ->
                throw Errors.unsupported(
                        product,
                        "set durable.url to a PostgreSQL, or durable.path to a SQLite file; in Spring Boot these keys begin with 'hypha.'");
        };
    }

    final String expand(String text) {
        return expanded.computeIfAbsent(text, _ -> {
            String sql = text.replace("{parked}", "state = 'ready' AND waiting IS NOT NULL AND due > {now}")
                    .replace("{run}", "seq = ? AND token = ? AND state = 'running'")
                    .replace("{now}", "(SELECT {clock} + clock_offset FROM $meta)")
                    .replace("{version}", String.valueOf(Schema.VERSION));
            for (var word : words.entrySet()) {
                sql = sql.replace("{" + word.getKey() + "}", word.getValue());
            }
            return NAME.matcher(sql)
                    .replaceAll(name -> Matcher.quoteReplacement(
                            (name.group(1).matches("[a-z]+") ? qualifier : "") + "hypha_durable_" + name.group(1)));
        });
    }

    static Object[] callParameters(NewCall call, OptionalLong parent, String storeId) {
        CallKind kind = call.call().kind();
        return new Object[] {
            call.id(),
            parent,
            kind.functionId(),
            kind.function(),
            kind.priority(),
            kind.placement(),
            kind.unit(),
            call.call().options(),
            call.call().arguments(),
            call.lane(),
            parent,
            Origin.writeCallers(call.origin().callers()),
            call.origin().writeTrace(),
            call.origin().node(),
            call.timing().at(),
            call.timing().delay(),
            storeId
        };
    }

    static Object[] concat(Object[] first, Object... more) {
        return Stream.concat(Stream.of(first), Stream.of(more)).toArray();
    }

    /// Converts an array to what the driver takes as a parameter.
    abstract Object array(Object array);

    /// Follows a statement that has used `{next token}`.
    void tookToken(Sql sql) throws SQLException {}

    abstract boolean hasTables(Sql sql) throws SQLException;

    /// Precedes the creation of the tables.
    void createSchema(Sql sql) throws SQLException {}

    /// Gives emptied tables the rows that new ones have, except that of `meta`.
    void refill(Sql sql) throws SQLException {}

    /// The names of the indexes of the table `waits`.
    abstract List<String> indexesOfWaits(Sql sql) throws SQLException;

    /// Waits until no other transaction has called this method.
    abstract void excludeOthers(Sql sql) throws SQLException;

    /// Like [#excludeOthers], for a transaction whose commit need not wait for the disk. The commit of the next claim
    /// does, and writes it too.
    void beginAdmission(Sql sql) throws SQLException {
        excludeOthers(sql);
    }

    /// Stores a call.
    ///
    /// @return its number; empty if the id is known, or the tables have another id or version
    abstract OptionalLong insert(Sql sql, NewCall call, OptionalLong parent, String storeId) throws SQLException;

    abstract List<Claim> claim(Sql sql, Claims.Wish wish) throws SQLException;

    /// Records the results of calls that have no steps.
    ///
    /// @param results of different calls
    /// @return the numbers of the calls that were ended; the caller records the others one by one
    abstract long[] succeed(Sql sql, List<Report.Succeeded> results) throws SQLException;

    /// Runs work on the application's connection, so that all of it or nothing becomes part of the transaction.
    ///
    /// @param single whether PostgreSQL needs only one writing statement for it
    abstract <T> T joining(Connection connection, boolean single, Database.Work<T> work) throws SQLException;
}
