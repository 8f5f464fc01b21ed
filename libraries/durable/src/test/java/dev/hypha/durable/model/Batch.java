package dev.hypha.durable.model;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.durable.CallState;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.Limit;
import dev.hypha.durable.TestDatabase;
import dev.hypha.durable.internal.TestClock;
import dev.hypha.local.LocalRuntime;
import dev.hypha.testkit.internal.Await;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Runs many seeds side by side on one store, so that they share the cost of workers and restarts.
///
/// In each round, time passes or each seed gets an event. The worker may be killed or drained in the middle of that.
/// The next round begins when all workflows rest, which gives the events the order that the interpreter has seen.
final class Batch implements AutoCloseable {
    static final int SEEDS = 100;

    private static final int ROUNDS = 9;

    private final TestDatabase database;
    private final SplittableRandom random;
    private final Map<Long, Seed> seeds = new TreeMap<>();
    private LocalRuntime runtime;
    private Durable durable;
    private Workflows workflows;
    private int release;

    Batch(TestDatabase database, long firstSeed) {
        this.database = database;
        this.random = new SplittableRandom(-firstSeed);
        LongStream.range(firstSeed, firstSeed + SEEDS).forEach(each -> seeds.put(each, new Seed(each)));
        start();
    }

    private void start() {
        workflows = new Workflows(seeds, release);
        runtime = LocalRuntime.builder()
                .functions(new WorkflowsCatalogue())
                .bind(Workflows.class, workflows)
                .start();
        durable = Durable.start(
                runtime,
                DurableOptions.of(database.keys())
                        .waitingBytes(List.of(0L, 400_000L, Long.MAX_VALUE).get(random.nextInt(3)))
                        .retention(ofDays(999))
                        .lease(ofHours(1)));
    }

    void run() throws SQLException {
        durable.limit("seed", Limit.running(1));
        // A third kill could poison a call.
        List<Integer> kills = List.of(random.nextInt(3), random.nextInt(3, ROUNDS));
        List<Integer> releases = List.of(random.nextInt(1, 3), random.nextInt(3, 6));
        for (int round = 0; round < ROUNDS; round++) {
            if (releases.contains(round)) {
                release++;
                seeds.values().forEach(each -> each.model.release = release);
                drain();
            }
            if (random.nextBoolean()) {
                durable.operator().pause(Workflows.UNDO); // what fails to wait for a compensation then overtakes it
            }
            giveEvents(round);
            if (kills.contains(round)) {
                close();
                database.sql("DELETE FROM $leases");
                start();
            } else if (random.nextInt(6) == 0) {
                drain();
            }
            awaitRest();
        }
        seeds.forEach((number, seed) -> {
            CallState state = durable.operator()
                    .describe(number.toString())
                    .orElseThrow()
                    .status()
                    .state();
            assertEquals(seed.model.state, state.hasEnded() ? state : CallState.WAITING, seed::toString);
            assertTrue(seed.hasCaughtUp());
        });
    }

    private void giveEvents(int round) {
        if (round == 0) {
            seeds.values().forEach(each -> each.submit(durable));
        } else if (round == ROUNDS - 1) {
            seeds.values().forEach(each -> each.cancel(durable));
        } else if (random.nextInt(3) == 0) {
            seeds.values().forEach(Seed::tick);
            TestClock.advance(runtime, Workflows.TICK);
        } else {
            seeds.values().forEach(each -> each.drawEvent(durable));
        }
    }

    /// A kill or a drain must not become the outcome of a call.
    private static void assertOnlyDrawnFailures(Connection connection) throws SQLException {
        assertEquals(
                List.of(),
                TestDatabase.sql(
                        connection,
                        "SELECT id || ' ' || failure FROM $outcomes JOIN $calls USING (seq) WHERE failure NOT LIKE '%as drawn%' AND (state = 'FAILED' OR function_name <> 'model.run')"));
    }

    private void drain() {
        runtime.close();
        workflows.die();
        start();
    }

    private void awaitRest() throws SQLException {
        Set<String> entries = seeds.values().stream()
                .flatMap(each -> each.model.awaitedEntries())
                .collect(Collectors.toSet());
        int frames = seeds.values().stream()
                .mapToInt(each -> each.model.frames.size())
                .sum();
        String live = "SELECT seq FROM $queue JOIN $calls USING (seq) WHERE state <> 'dead' AND ";
        try (Connection connection = database.source().getConnection()) {
            Await.until(() -> frames + " workflows at rest; " + lagging(), () -> {
                assertOnlyDrawnFailures(connection);
                var _ = lagging();
                return TestDatabase.sql(connection, live + "function_name = 'model.run'")
                                        .size()
                                == frames
                        && Set.copyOf(TestDatabase.sql(connection, "SELECT name FROM $waits WHERE kind = 'history'"))
                                .containsAll(entries);
            });
            durable.operator().resume(Workflows.UNDO);
            Await.until(
                    () -> "the effects of " + lagging(),
                    () -> lagging().isEmpty()
                            && TestDatabase.sql(connection, live + "state <> 'held'")
                                            .size()
                                    == frames);
        }
    }

    private List<Seed> lagging() {
        return seeds.values().stream().filter(each -> !each.hasCaughtUp()).toList();
    }

    @Override
    public void close() {
        runtime.nodes().forEach(node -> runtime.kill(node.id()));
        runtime.close();
        workflows.die();
    }
}
