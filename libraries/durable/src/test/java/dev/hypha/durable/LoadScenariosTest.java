package dev.hypha.durable;

import static dev.hypha.durable.ErrandsCalls.once;
import static dev.hypha.durable.ErrandsCalls.timed;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Long lines, many sleepers, large tables, and clocks that differ.
@Tag("long")
@Tag("trial")
@Timeout(1_800)
@Tag("timed")
class LoadScenariosTest extends WithProcesses {
    @Test
    void durableTenants() throws Exception {
        start("a", "b", "c");
        Durable durable = clientOf(database);
        durable.limit("mail", Limit.running(2).starts(10, ofSeconds(1)));
        submitAll(durable, Trial.size(3_000, 100_000), (in, i) -> in.submit("big" + i, timed("big", 50), key("big")));
        Await.until(() -> journal().size() > 40);

        long slowest = 0;
        for (int i = 0; i < Trial.size(100, 1_000); i++) {
            long submitted = System.currentTimeMillis();
            long began = durable.submit("small" + i, timed("small", 0), key("tenant" + i))
                    .join();
            slowest = Math.max(slowest, began - submitted);
        }
        Trial.limit("the slowest start of another tenant", ofMillis(slowest), ofSeconds(1));

        int running = 0;
        for (String line : journal()) {
            running += line.equals("+big") ? 1 : line.equals("-big") ? -1 : 0;
            assertTrue(running <= 2, "three calls of one key ran at once");
        }
        // Each start is counted when it is claimed, and so lies between its admission and its end.
        List<String> ends = database.sql(
                "SELECT ended - submitted FROM $calls JOIN $outcomes USING (seq) WHERE lane = 'mail/big' ORDER BY seq DESC");
        long first =
                Long.parseLong(database.sql("SELECT min(submitted) FROM $calls").getFirst());
        long last =
                Long.parseLong(database.sql("SELECT max(ended) FROM $outcomes").getFirst());
        assertTrue(ends.size() <= 10 * ((last - first) / 1_000 + 1), ends.size() + " in " + (last - first) + " ms");
    }

    private static Start key(String key) {
        return Start.NOW.limitedBy("mail", key);
    }

    @Test
    void durableNightly() throws Exception {
        Optional<Path> faketime;
        try (Stream<Path> found =
                Files.find(Path.of("/usr/lib"), 3, (file, _) -> file.endsWith("libfaketimeMT.so.1"))) {
            faketime = found.findFirst();
        }
        assumeTrue(faketime.isPresent(), "needs libfaketime");
        Callable<Void> starting = () -> {
            for (var each : Map.of("a", "-5m", "b", "+5m").entrySet()) {
                Map<String, String> skew = Map.of(
                        "LD_PRELOAD",
                        faketime.get().toString(),
                        "FAKETIME",
                        each.getValue(),
                        "FAKETIME_DONT_FAKE_MONOTONIC",
                        "1",
                        "FAKETIME_FORCE_MONOTONIC_FIX",
                        "0"); // with it, the JVM's timed waits return at once
                start("current", skew, each.getKey());
            }
            return null;
        };
        starting.call();
        Instant clockOfB = Instant.parse(workers.get("b").awaitGroup("ready at \\S+ (\\S+)"));
        assertTrue(clockOfB.isAfter(Instant.now().plus(ofMinutes(2))), "the clock is not changed");

        Durable durable = clientOf(database);
        ZoneId berlin = ZoneId.of("Europe/Berlin");
        Cron cron = Cron.of("30 2 * * *", berlin);
        List<String> expected = new ArrayList<>();
        ZoneOffsetTransition change =
                berlin.getRules().nextTransition(Instant.now().plus(ofDays(9)));
        for (int changes = 0; changes < 2; changes++) {
            LocalDate day = change.getDateTimeBefore().toLocalDate();
            advanceTo(durable, day.minusDays(2).atTime(12, 0).atZone(berlin).toInstant());
            durable.schedule("nightly", cron, ErrandsCalls.nightly());
            for (int days : List.of(-1, 0, 1, 4)) {
                if (days == 4) {
                    killAll();
                }
                Instant time = days == 0 && change.isGap()
                        ? change.getInstant()
                        : day.plusDays(days).atTime(2, 30).atZone(berlin).toInstant();
                advanceTo(durable, time);
                if (days == 4) {
                    starting.call();
                }
                expected.add(time.toString());
                awaitCount("$calls JOIN $outcomes USING (seq) WHERE due = " + time.toEpochMilli(), 1);
                advance(ofHours(1)); // in autumn, 02:30 comes again
                assertEquals(
                        cron.next(time),
                        durable.operator().schedules().getFirst().next());
            }
            durable.unschedule("nightly");
            change = berlin.getRules().nextTransition(change.getInstant());
        }
        assertEquals(expected, journal());
    }

    private void advanceTo(Durable durable, Instant time) {
        advance(Duration.between(durable.operator().counts().now(), time));
    }

    @Test
    void durableSleepers() throws Exception {
        int parents = Trial.size(400, 10_000);
        keys.putAll(Map.of("durable.concurrency", "4", "concurrency", "4", "drain-timeout", "1h"));
        start("a");
        Durable durable = clientOf(database);
        submitAll(durable, parents, (in, i) -> in.submit("s" + i, ErrandsCalls.sleeper()));
        awaitCount("$queue WHERE waiting IS NOT NULL", parents);
        assertEquals("x", durable.submit("other", once("x", 0)).join());

        long asked = System.nanoTime();
        workers.get("a").terminateAndWait();
        Trial.limit("the drain of " + parents + " sleepers", since(asked), ofSeconds(10));
        assertEquals(parents, database.count("$queue WHERE state = 'ready' AND crashes = 0"));

        start("b");
        awaitCount("$queue WHERE waiting IS NOT NULL", parents);
        advance(ofDays(14));
        awaitCount("$queue", 0);
        assertEquals(
                parents,
                database.count("$calls JOIN $outcomes USING (seq) WHERE id LIKE 's%' AND state = 'SUCCEEDED'"));
    }

    @Test
    void durableLargeTables() throws Exception {
        int rows = Trial.size(30_000, 1_000_000);
        int seconds = Trial.size(5, 300);
        start("a", "b");
        Durable durable = clientOf(database);
        durable.submit("model", once("x", 0)).join();
        durable.submit("delayed", once("x", 0), Start.after(ofDays(30)));
        database.sql("""
                WITH copies AS (
                    INSERT INTO $calls (id, function_id, function_name, priority, placement, options, arguments, callers,
                        trace, origin, submitted, due)
                    SELECT id || n, function_id, function_name, 0, '', options, arguments, callers, '', '', submitted, due
                    FROM $calls, generate_series(1, %d) n RETURNING seq, id, due),
                delayed AS (
                    INSERT INTO $queue (seq, queue, due, step, state)
                    SELECT seq, (SELECT queue FROM $queue), due, 0, 'ready' FROM copies WHERE id LIKE 'delayed%%')
                INSERT INTO $outcomes (seq, ended, attempt, step, state, result)
                SELECT seq, due, 1, 0, 'SUCCEEDED', (SELECT result FROM $outcomes) FROM copies WHERE id LIKE 'model%%'
                """.formatted(rows));

        try (Connection reader = database.source().getConnection();
                Statement statement = reader.createStatement();
                ExecutorService threads = Executors.newFixedThreadPool(8)) {
            statement.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM hypha_durable_meta");
            long began = System.nanoTime();
            List<Future<Submitted<String>>> calls = new ArrayList<>();
            for (int i = 0; i < seconds * 200; i++) {
                LockSupport.parkNanos(began + i * 5_000_000L - System.nanoTime());
                String id = "new" + i;
                calls.add(threads.submit(() -> durable.submit(id, once(id, 0))));
            }
            for (Future<Submitted<String>> each : calls) {
                each.get();
            }
            calls.getLast().get().join();
            Trial.limit("the backlog after " + seconds + " s", since(began).minusSeconds(seconds), ofSeconds(2));
            awaitCount("$calls JOIN $outcomes USING (seq) WHERE id >= 'new' AND id < 'nex'", calls.size());
        }
        long asked = System.nanoTime();
        DurableOperator operator = durable.operator();
        assertEquals(rows + 1L, operator.counts().calls().get(CallState.DELAYED));
        assertEquals(
                List.of(),
                operator.list(CallQuery.ALL.in(CallState.FAILED, CallState.CANCELLED))
                        .calls());
        assertEquals(
                List.of(), operator.list(CallQuery.ALL.in(CallState.RUNNING)).calls());
        assertEquals(
                1, operator.list(CallQuery.ALL.startingWith("new0")).calls().size());
        Trial.limit("counting and three lists", since(asked), ofSeconds(10));
    }
}
