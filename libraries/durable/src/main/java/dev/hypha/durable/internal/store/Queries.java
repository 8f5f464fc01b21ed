package dev.hypha.durable.internal.store;

import dev.hypha.durable.CallQuery;
import dev.hypha.durable.CallState;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.Event;
import dev.hypha.durable.internal.data.CheckedBytes;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.Ownership;
import dev.hypha.durable.internal.data.Wake;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Reads calls for those who wait for them, and for operators.
public final class Queries {
    private static final int DETAILS_MAX = 1_000;
    private static final String DEAD_LETTERS = "$outcomes o WHERE step = 0 AND state = 'FAILED'";

    private final Database database;

    /// A call's outcome, if it has one.
    ///
    /// @param failure as it is stored
    public record Ending(String function, boolean ended, Optional<CheckedBytes> result, Optional<String> failure) {}

    /// The same with what decides who may read it.
    public record OwnedEnding(Ownership ownership, Ending ending) {}

    /// A worker with a lease.
    ///
    /// @param functions the ids of those that it can run
    public record Worker(String node, Set<Long> functions) {}

    Queries(Database database) {
        this.database = database;
    }

    public Optional<CallRow> row(String id) {
        return database.read(sql -> sql.first(CallRow.SELECT + "c.id = ?", CallRow::read, id));
    }

    /// A call that has left its id to a successor, and is not deleted.
    public Optional<CallRow> replaced(long seq, String id) {
        return database.read(sql ->
                sql.first(CallRow.SELECT + "c.id = ? AND c.parent IS NULL", CallRow::read, Names.endedId(seq, id)));
    }

    /// Returns empty if the call is unknown.
    public Optional<OwnedEnding> ending(long seq, String id) {
        return database.read(sql -> sql.first(
                "SELECT " + Owners.COLUMNS + """
                , o.result, o.failure,
                    (SELECT 1 FROM $queue WHERE seq = c.seq AND state <> 'dead') AS live
                FROM $calls c LEFT JOIN $outcomes o ON o.seq = c.seq
                WHERE c.seq = ? AND (c.id = ? OR (c.id = ? AND c.parent IS NULL))
                """,
                row -> new OwnedEnding(
                        Owners.read(row),
                        new Ending(
                                row.getString("function_name"),
                                row.getInt("live") == 0,
                                Optional.ofNullable(row.getBytes("result")).map(CheckedBytes::stored),
                                Sql.optional(row, "failure"))),
                seq,
                id,
                Names.endedId(seq, id)));
    }

    /// Those of some calls that have not ended.
    public List<Long> unfinished(List<Long> seqs) {
        return database.read(sql -> unfinished(sql, Sql.array(seqs)));
    }

    static List<Long> unfinished(Sql sql, long[] seqs) throws SQLException {
        return sql.query("SELECT seq FROM $queue WHERE seq {in} AND state <> 'dead'", row -> row.getLong(1), seqs);
    }

    /// A call and those above it, the outermost first. Above a compensation is the call that it undoes.
    public List<CallRow> ancestry(long seq) {
        List<CallRow> rows = new ArrayList<>();
        for (Optional<CallRow> next = numbered(seq); next.isPresent(); ) {
            rows.addFirst(next.get());
            OptionalLong undone = Names.compensatedBy(next.get().id());
            next = undone.isPresent()
                    ? numbered(undone.getAsLong())
                    : next.get().parent().flatMap(this::row);
        }
        return rows;
    }

    public Optional<CallRow> numbered(long seq) {
        return database.read(sql -> sql.first(CallRow.SELECT + "c.seq = ?", CallRow::read, seq));
    }

    /// The calls of a query, the newest first. Each kind of query reads the table that has the fewest candidates.
    ///
    /// @param before only calls with a smaller number
    public List<CallRow> list(CallQuery query, long before, int most) {
        Set<CallState> wanted = query.states();
        String function = query.function().orElse("");
        Object[] filter = {function, function, query.idPrefix(), query.idPrefix(), before, most};
        Object[] withStates = Dialect.concat(
                new Object[] {wanted.stream().map(CallState::name).toArray(String[]::new)}, filter);
        String matches = "(? = '' OR c.function_name = ?) AND substr(c.id, 1, length(?)) = ?";
        String page = " AND seq < ? ORDER BY seq DESC LIMIT ?";
        // The subquery runs only for rows that have the state.
        UnaryOperator<String> ofCall =
                row -> " AND (SELECT 1 FROM $calls c WHERE c.seq = " + row + ".seq AND " + matches + ") = 1" + page;
        Sql.Row<Long> seq = row -> row.getLong(1);
        return database.read(sql -> {
            NavigableSet<Long> seqs = new TreeSet<>();
            if (wanted.isEmpty()) {
                seqs.addAll(
                        sql.query("SELECT seq FROM $calls c WHERE parent IS NULL AND " + matches + page, seq, filter));
            }
            if (wanted.stream().anyMatch(state -> !state.hasEnded())) {
                String live = "SELECT seq FROM $queue q WHERE step = 0 AND state <> 'dead' AND " + CallRow.LIVE_STATE;
                seqs.addAll(sql.query(live + " {in}" + ofCall.apply("q"), seq, withStates));
            }
            if (wanted.contains(CallState.SUCCEEDED) || wanted.contains(CallState.CANCELLED)) {
                String ended = "SELECT seq FROM $outcomes o WHERE step = 0 AND state {in}";
                seqs.addAll(sql.query(ended + ofCall.apply("o"), seq, withStates));
            } else if (wanted.contains(CallState.FAILED)) {
                seqs.addAll(sql.query("SELECT seq FROM " + DEAD_LETTERS + ofCall.apply("o"), seq, filter));
            }
            long[] newest = Sql.array(seqs.reversed().stream().limit(most).toList());
            return sql.query(CallRow.SELECT + "c.seq {in} ORDER BY c.seq DESC", CallRow::read, newest);
        });
    }

    /// The newest steps of a call, in the order of their submission.
    public List<CallRow> steps(long parent) {
        return database.read(sql -> sql.query(
                        CallRow.SELECT + "c.parent = ? ORDER BY c.seq DESC LIMIT ?",
                        CallRow::read,
                        parent,
                        DETAILS_MAX))
                .reversed();
    }

    public long stepCount(long parent) {
        return database.read(sql -> sql.longs("SELECT count(*) FROM $calls WHERE parent = ?", parent))[0];
    }

    public List<DurableOperator.Wait> waits(long seq) {
        return database.read(sql -> sql.query(
                """
                SELECT name, kind, expires, CASE WHEN value IS NULL THEN 0 ELSE 1 END AS received,
                    CASE WHEN value IS NOT NULL OR expires <= {now} THEN 1 ELSE 0 END AS done
                FROM $waits WHERE seq = ? AND kind IN ('sleep', 'signal', 'first')
                ORDER BY done, expires DESC, name LIMIT ?
                """,
                row -> new DurableOperator.Wait(
                        row.getString("name"),
                        row.getString("kind").equals("signal"),
                        Sql.optionalLong(row, "expires").stream()
                                .mapToObj(Instant::ofEpochMilli)
                                .findFirst(),
                        row.getInt("received") != 0,
                        row.getInt("done") != 0),
                seq,
                DETAILS_MAX));
    }

    /// The signals and topics of a call's wait, and the signals whose values a sender may replace.
    public List<Event> awaited(long seq) {
        return database.read(sql -> {
            Set<Event> events = new LinkedHashSet<>();
            for (String waiting : sql.texts("SELECT waiting FROM $queue WHERE seq = ? AND waiting IS NOT NULL", seq)) {
                Wake wake = Wake.read(waiting);
                wake.signals().forEach(name -> events.add(Event.signal(name)));
                wake.topics().forEach(topic -> events.add(Event.message(topic)));
            }
            sql.texts("""
                    SELECT name FROM $waits w WHERE seq = ? AND kind = 'signal' AND (state = 'doubted'
                        OR (state = 'unreadable' AND (SELECT state FROM $outcomes WHERE seq = w.seq) = 'FAILED'))
                    ORDER BY name LIMIT ?
                    """, seq, DETAILS_MAX).forEach(name -> events.add(Event.signal(name)));
            return List.copyOf(events);
        });
    }

    /// Returns empty if the call is unknown.
    public Optional<CheckedBytes> arguments(long seq) {
        return database.read(sql -> sql.first(
                "SELECT arguments FROM $calls WHERE seq = ?", row -> CheckedBytes.stored(row.getBytes(1)), seq));
    }

    /// The call that holds an ordered key.
    public Optional<CallRow> holder(String lane) {
        return database.read(sql -> sql.first(
                CallRow.SELECT + "c.seq = (SELECT seq FROM $queue WHERE lane = ? AND holds = 1 ORDER BY seq LIMIT 1)",
                CallRow::read,
                lane));
    }

    public List<Worker> workers() {
        return database.read(sql -> sql.query(
                "SELECT node, functions FROM $leases WHERE expires >= {clock} ORDER BY node",
                row -> new Worker(row.getString(1), functions(row.getString(2)))));
    }

    private static Set<Long> functions(String json) {
        try {
            return Arrays.stream(Json.read(json, long[].class)).boxed().collect(Collectors.toSet());
        } catch (IllegalArgumentException e) {
            return Set.of(); // they only explain why calls wait
        }
    }

    public boolean hasRecentCallOf(String function) {
        return database.read(sql -> sql.exists(
                "SELECT 1 FROM (SELECT function_name FROM $calls ORDER BY seq DESC LIMIT 10000) recent"
                        + " WHERE function_name = ? LIMIT 1",
                function));
    }

    public List<String> paused() {
        return database.read(sql -> sql.texts("SELECT function_name FROM $pauses ORDER BY function_name"));
    }

    public long deadLetters() {
        return database.read(sql -> sql.longs("SELECT count(*) FROM " + DEAD_LETTERS))[0];
    }

    /// Reads two whole tables. A call that ends meanwhile may be counted in both.
    public Map<CallState, Long> counts() {
        Map<CallState, Long> counts = new EnumMap<>(CallState.class);
        EnumSet.allOf(CallState.class).forEach(state -> counts.put(state, 0L));
        database.read(sql -> sql.query(
                        "SELECT " + CallRow.LIVE_STATE + ", count(*) FROM $queue q WHERE state <> 'dead' GROUP BY 1"
                                + " UNION ALL SELECT state, count(*) FROM $outcomes WHERE step = 0 GROUP BY 1",
                        row -> Map.entry(CallRow.stateNamed(row.getString(1)), row.getLong(2))))
                .forEach(each -> counts.merge(each.getKey(), each.getValue(), Long::sum));
        return counts;
    }

    /// Counts the calls that may still run in a unit, also as dead letters, and the schedules that submit such calls.
    ///
    /// @param unit a version, or a name for all versions
    public long countIn(String unit) {
        Predicate<String> isIn = stored -> (stored + ":").startsWith(unit + ":");
        long calls = database
                .read(sql -> sql.query(
                        "SELECT c.unit, count(*) FROM $queue q JOIN $calls c ON c.seq = q.seq WHERE c.unit <> '' GROUP BY 1",
                        row -> Map.entry(row.getString(1), row.getLong(2))))
                .stream()
                .filter(each -> isIn.test(each.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
        return calls
                + database.read(sql -> sql.texts("SELECT definition FROM $schedules")).stream()
                        .filter(definition -> isIn.test(unitOf(definition)))
                        .count();
    }

    private static String unitOf(String schedule) {
        try {
            return Json.read(schedule, EncodedCall.class).kind().unit();
        } catch (RuntimeException e) {
            return ""; // it is damaged, and never fires
        }
    }
}
