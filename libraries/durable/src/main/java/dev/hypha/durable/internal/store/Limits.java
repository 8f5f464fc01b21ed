package dev.hypha.durable.internal.store;

import dev.hypha.durable.Limit;
import dev.hypha.durable.internal.data.Millis;
import dev.hypha.durable.internal.data.Names;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lets limited calls become ready, key by key. Workers then claim them like any other, so a key with a long line
/// costs the other keys nothing.
///
/// Only one transaction admits at a time. It looks at the lanes that were poked: whoever adds a call or frees a place
/// inserts a row into `pokes`, and so needs no lock.
///
/// A rate counts the starts of the last period and the calls that are ready. So it also holds when ready calls pile
/// up, and then start together.
public final class Limits {
    private static final int BATCH = 1_000;

    /// The counts must come from one snapshot, because a claim moves a call from `ready` to `starts`. The parameters
    /// say whether the limit is ordered, and three times whether it has a rate: other limits need not pay for that.
    private static final String LANES = """
            SELECT given.value AS lane, {now} AS now,
                (SELECT seq FROM $queue WHERE lane = given.value AND state = 'held' ORDER BY seq LIMIT 1) AS head,
                (SELECT count(*) FROM $queue WHERE lane = given.value AND state IN ('ready', 'alone', 'running'))
                    AS admitted,
                CASE WHEN ? = 1 THEN
                    (SELECT seq FROM $queue WHERE lane = given.value AND holds = 1 ORDER BY seq LIMIT 1) END AS holder,
                CASE WHEN ? = 1 THEN (SELECT count(*) FROM $queue WHERE lane = given.value
                    AND state IN ('ready', 'alone', 'running') AND state <> 'running'
                        AND (period > 0 OR runs = 0)) END AS ready,
                CASE WHEN ? = 1 THEN
                    (SELECT count(*) FROM $starts WHERE lane = given.value AND expires > {now}) END AS starts,
                CASE WHEN ? = 1 THEN
                    (SELECT min(expires) FROM $starts WHERE lane = given.value AND expires > {now}) END AS expiry
            FROM {texts}
            """;

    private static final String HEADS = """
            SELECT (SELECT string_agg(CAST(seq AS text), ',')
                FROM (SELECT seq FROM $queue WHERE lane = given.value AND state = 'held' ORDER BY seq LIMIT ?) heads)
            FROM {texts}
            """;

    private final Database database;

    /// What a turn of [#admit] has done.
    ///
    /// @param queues those that have got calls
    /// @param more whether it has left work
    /// @param nextMillis when a rate allows further starts, from now
    public record Admitted(Set<Long> queues, boolean more, OptionalLong nextMillis) {}

    private record Lane(
            String name,
            long ready,
            long admitted,
            OptionalLong holder,
            OptionalLong head,
            long starts,
            OptionalLong expiry,
            long now) {}

    Limits(Database database) {
        this.database = database;
    }

    public void define(String name, Limit limit) {
        var _ = database.run(Database.Mode.TRANSACTION, true, sql -> {
            sql.dialect().excludeOthers(sql);
            if (limit.equals(all(sql).get(name))) {
                return 0;
            }
            sql.update("""
                    INSERT INTO $limits VALUES (?, ?, ?, ?) ON CONFLICT (name)
                    DO UPDATE SET running = excluded.running, starts = excluded.starts, period = excluded.period
                    """, name, limit.running(), limit.starts(), Millis.of(limit.period()));
            // '0' is the character after the '/' that ends the name.
            return sql.update("""
                    INSERT INTO $pokes (lane, due)
                    SELECT DISTINCT lane, 0 FROM $queue WHERE lane > ? AND lane < ? AND state = 'held'
                    """, name + "/", name + "0");
        });
    }

    public Map<String, Limit> all() {
        return database.read(Limits::all);
    }

    /// A damaged limit counts as undefined, so its calls wait and say so.
    private static Map<String, Limit> all(Sql sql) throws SQLException {
        Map<String, Limit> limits = new TreeMap<>();
        sql.query(
                        "SELECT name, running, starts, period FROM $limits WHERE running > 0 AND starts > 0 AND period > 0",
                        row -> Map.entry(
                                row.getString(1),
                                new Limit(row.getInt(2), row.getInt(3), Duration.ofMillis(row.getLong(4)))))
                .forEach(each -> limits.put(each.getKey(), each.getValue()));
        return limits;
    }

    /// How long the oldest call has stood in a line, by the names of the limits. It reads the head of each line.
    public Map<String, Duration> oldestHeld() {
        Map<String, Duration> ages = new TreeMap<>();
        database.read(sql -> sql.query("""
                WITH RECURSIVE lanes (lane) AS (
                    SELECT min(lane) FROM $queue WHERE state = 'held'
                    UNION ALL SELECT (SELECT min(lane) FROM $queue WHERE state = 'held' AND lane > lanes.lane)
                    FROM lanes WHERE lanes.lane IS NOT NULL)
                SELECT substr(lane, 1, {position}(lane, '/') - 1), {now} - min((
                    SELECT due FROM $queue WHERE state = 'held' AND lane = lanes.lane ORDER BY seq LIMIT 1))
                FROM lanes WHERE lane LIKE '%/%' GROUP BY 1
                """, row -> Map.entry(row.getString(1), Duration.ofMillis(row.getLong(2)))))
                .forEach(each -> ages.put(each.getKey(), each.getValue()));
        return ages;
    }

    public Admitted admit() {
        return database.transaction(Limits::admit);
    }

    private static Admitted admit(Sql sql) throws SQLException {
        sql.dialect().beginAdmission(sql);
        List<String> arrived = sql.texts("""
                UPDATE $queue SET state = 'held' WHERE seq {among}
                    SELECT seq FROM $queue WHERE state = 'delayed' AND due <= {now} ORDER BY due, seq LIMIT ? {skip} {end}
                RETURNING COALESCE(lane, '')
                """, BATCH);
        List<String> poked = sql.texts("SELECT lane FROM $pokes WHERE due <= {now} ORDER BY due LIMIT ?", BATCH);
        String[] names =
                Stream.concat(arrived.stream(), poked.stream()).distinct().toArray(String[]::new);
        if (names.length == 0) {
            return new Admitted(Set.of(), false, OptionalLong.empty());
        }
        // Before the lanes are read: a poke that commits after that must stay.
        sql.update("DELETE FROM $pokes WHERE lane {in}", (Object) names);
        Map<String, Limit> limits = all(sql);
        Turn turn = new Turn();
        for (var each :
                Stream.of(names).collect(Collectors.groupingBy(Names::limitOf)).entrySet()) {
            @Nullable Limit limit = limits.get(each.getKey());
            if (limit != null) {
                boolean rate = hasRate(limit);
                Object lanes = each.getValue().toArray(String[]::new);
                sql.query(LANES, Limits::readLane, limit.running() == 1, rate, rate, rate, lanes).stream()
                        .filter(lane -> lane.head().isPresent())
                        .forEach(lane -> turn.decide(lane, limit));
            }
        }
        Set<Long> queues = turn.apply(sql);
        return new Admitted(queues, arrived.size() == BATCH || poked.size() == BATCH, turn.nextMillis);
    }

    private static boolean hasRate(Limit limit) {
        return limit.starts() != Limit.NONE.starts();
    }

    private static Lane readLane(ResultSet row) throws SQLException {
        return new Lane(
                row.getString("lane"),
                row.getLong("ready"),
                row.getLong("admitted"),
                Sql.optionalLong(row, "holder"),
                Sql.optionalLong(row, "head"),
                row.getLong("starts"),
                Sql.optionalLong(row, "expiry"),
                row.getLong("now"));
    }

    /// The decisions of one transaction, grouped so that they need few statements.
    private static final class Turn {
        private final Map<Limit, List<Long>> calls = new HashMap<>();
        private final Map<Share, List<String>> shares = new HashMap<>();
        private final List<Object[]> pokes = new ArrayList<>();
        private OptionalLong nextMillis = OptionalLong.empty();

        /// A number of calls from the head of a lane.
        private record Share(Limit limit, int calls) {}

        void decide(Lane lane, Limit limit) {
            long places = limit.running() - lane.admitted();
            long starts = hasRate(limit) ? limit.starts() - lane.ready() - lane.starts() : Long.MAX_VALUE;
            if (places <= 0) {
                return; // the call that frees a place pokes the lane
            }
            int count = (int) Math.min(Math.min(places, starts), BATCH);
            if (count == BATCH) {
                pokeAfter(lane, 0);
            } else if (starts < places) {
                long period = Millis.of(limit.period());
                pokeAfter(lane, Math.min(period, lane.expiry().orElse(Long.MAX_VALUE) - lane.now()));
            }
            if (count == 1) {
                // A holder that is not in the line is dead, or waits for its next attempt: then nothing is admitted.
                long head = lane.head().orElseThrow();
                long next = limit.running() == 1 ? lane.holder().orElse(head) : head;
                calls.computeIfAbsent(limit, _ -> new ArrayList<>()).add(next);
            } else if (count > 1) {
                shares.computeIfAbsent(new Share(limit, count), _ -> new ArrayList<>())
                        .add(lane.name());
            }
        }

        private void pokeAfter(Lane lane, long millis) {
            pokes.add(new Object[] {lane.name(), lane.now() + millis});
            nextMillis = OptionalLong.of(Math.min(millis, nextMillis.orElse(millis)));
        }

        Set<Long> apply(Sql sql) throws SQLException {
            for (var share : shares.entrySet()) {
                List<Long> admitted = calls.computeIfAbsent(share.getKey().limit(), _ -> new ArrayList<>());
                Object lanes = share.getValue().toArray(String[]::new);
                for (Optional<String> heads : sql.query(
                        HEADS,
                        row -> Optional.ofNullable(row.getString(1)),
                        share.getKey().calls(),
                        lanes)) {
                    heads.stream()
                            .flatMap(text -> Stream.of(text.split(",", -1)))
                            .forEach(seq -> admitted.add(Long.valueOf(seq)));
                }
            }
            Set<Long> queues = new HashSet<>();
            for (var each : calls.entrySet()) {
                Limit limit = each.getKey();
                List<Long> admitted = sql.query(
                        """
                        UPDATE $queue SET state = CASE WHEN crashes >= ? THEN 'alone' ELSE 'ready' END,
                            due = {now}, holds = ?, period = ?
                        WHERE seq {among} SELECT seq FROM $queue WHERE seq {in} AND state = 'held' {skip} {end}
                        RETURNING queue
                        """,
                        row -> row.getLong(1),
                        Endings.CRASHES_ALONE,
                        limit.running() == 1,
                        hasRate(limit) ? Millis.of(limit.period()) : 0L,
                        Sql.array(each.getValue()));
                queues.addAll(admitted);
                if (admitted.size() < each.getValue().size()) { // an application's transaction may have locked one
                    sql.update(
                            "INSERT INTO $pokes (lane, due) SELECT lane, {now} + 1000 FROM $queue WHERE seq {in} AND state = 'held'",
                            Sql.array(each.getValue()));
                }
            }
            if (!pokes.isEmpty()) {
                sql.batch("INSERT INTO $pokes (lane, due) VALUES (?, ?)", pokes);
            }
            return queues;
        }
    }
}
