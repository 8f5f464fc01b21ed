package dev.hypha.durable;

import static dev.hypha.durable.ErrandsCalls.again;
import static dev.hypha.durable.ErrandsCalls.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.Outcome;
import dev.hypha.checkpoint.jdbc.Postgres;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Trial;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// All workers are killed in the middle of their calls, and their database too.
@Tag("process")
@Tag("trial")
@Timeout(1_800)
class KilledProcessesTest extends WithProcesses {
    @Test
    void durableKilledOnPostgres() throws Exception {
        everythingIsKilled();
    }

    @Test
    @Tag("long")
    void durableKilledOnSqlite() throws Exception {
        database = TestDatabase.sqlite(folder.resolve("calls.db"));
        everythingIsKilled();
    }

    private void everythingIsKilled() throws Exception {
        int calls = Trial.size(300, 20_000);
        int kills = Trial.size(1, 10);
        start("a", "b");
        Durable client = client();
        AtomicInteger next = new AtomicInteger();
        Callable<Void> submitter = () -> {
            for (int i; (i = next.getAndIncrement()) < calls; ) {
                String id = (i % 2 == 0 ? "once" : "again") + i;
                Call<String> call = i % 2 == 0 ? once(id, 30) : again(id, 30);
                insisting(() -> client.submit(id, call));
            }
            return null;
        };
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            List<Future<Void>> submitters =
                    Stream.generate(() -> threads.submit(submitter)).limit(4).toList();
            for (int kill = 1; kill <= kills; kill++) {
                int reached = calls * kill / (kills + 1);
                Await.until(() -> next.get() >= reached);
                if (!database.isSqlite()) {
                    Postgres.shared().kill();
                }
                killAll();
                if (!database.isSqlite()) {
                    Postgres.shared().restart();
                }
                start("a", "b");
            }
            for (Future<Void> each : submitters) {
                each.get();
            }
        }
        awaitCount("$queue", 0);

        Durable reader = client();
        Map<String, Long> starts = starts();
        int lost = 0;
        for (int i = 0; i < calls; i++) {
            String id = (i % 2 == 0 ? "once" : "again") + i;
            Outcome<String> outcome =
                    reader.find(id, String.class).orElseThrow().outcome();
            if (i % 2 == 0 && outcome instanceof Outcome.Failed<String> failed) {
                assertInstanceOf(Failure.Lost.class, failed.failure(), id);
                lost++;
            } else {
                assertEquals(id, outcome.orThrow());
                assertTrue(starts.containsKey(id), id);
            }
            assertTrue(i % 2 == 1 || starts.getOrDefault(id, 0L) <= 1, id + " has started twice");
        }
        assertEquals(calls, database.count("$outcomes"));
        System.out.printf(
                "%d calls, %d kills, %d lost, %d starts%n",
                calls, kills, lost, journal().size());
    }

    @Test
    void durableParentKilled() throws Exception {
        int steps = Trial.size(120, 1_000);
        start("a", "b");
        Durable durable = clientOf(database);
        Submitted<Integer> parent = durable.submit("parent", ErrandsCalls.parent("p", steps));
        Await.until(() -> journal().size() >= steps / 2);
        killAll();
        List<String> finished = database.sql("SELECT id FROM $calls JOIN $outcomes USING (seq)");
        start("reordered", Map.of(), "a", "b");
        assertEquals(2 * steps, parent.join());
        Map<String, Long> starts = starts();
        assertTrue(finished.size() >= steps / 2 - 1 && finished.size() < steps, finished::toString);
        finished.forEach(id -> assertEquals(1, starts.get("p" + Names.stepName(id)), id));

        long before = database.count("$calls");
        Submitted<Void> wide = durable.submit("wide", ErrandsCalls.fanOut(steps));
        awaitCount("$calls", before + 1 + steps);
        killAll();
        assertTrue(wide.cancel());
        int started = journal().size();
        start("a");
        awaitCount("$outcomes WHERE state = 'CANCELLED'", 1 + steps);
        assertEquals(started, journal().size());
    }
}
