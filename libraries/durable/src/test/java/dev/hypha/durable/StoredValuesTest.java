package dev.hypha.durable;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.TaskContext;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A workflow's clock and random numbers are the same in each run.
@Timeout(180)
class StoredValuesTest extends WithWorkers {
    private static final Instant BEGIN = Instant.parse("2060-01-01T00:00:00Z");

    private final List<String> seen = new CopyOnWriteArrayList<>();

    private String days() throws InterruptedException {
        StringBuilder all = new StringBuilder();
        for (int day = 0; day < 3; day++) {
            all.append(durable.now("morning"))
                    .append(' ')
                    .append(durable.random("dice").nextLong())
                    .append('\n');
            seen.add(all.toString());
            durable.sleep("night " + day, ofDays(1));
        }
        return all.toString();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, Long.MAX_VALUE})
    void eachTurnOfALoopHasItsOwnAndEachRunTheSame(long bytes) throws Exception {
        waitingBytes = bytes;
        setClock(BEGIN);
        start();
        submitParent("id", this::days);
        for (int day = 0; day < 3; day++) {
            awaitRest("id", "'night " + day + "'");
            crashAndRestart();
            advance(ofDays(1));
        }

        String result = join("id");
        assertEquals(
                List.of(),
                seen.stream().filter(each -> !result.startsWith(each)).toList());
        assertEquals(
                List.of("2060-01-01", "2060-01-02", "2060-01-03"),
                result.lines().map(line -> line.substring(0, 10)).toList());
        assertEquals(
                3, result.lines().map(line -> line.split(" ", -1)[1]).distinct().count());
    }

    @Test
    void whatPrecedesTheReadingOfACheckpointStaysWhenARunResumesThere() throws Exception {
        setClock(BEGIN);
        start();
        submitParent("id", () -> {
            seen.add(durable.now("began") + " " + durable.random("coupon").nextLong());
            TaskContext task = TaskContext.current();
            if (task.restored(Scripts.Position.class).isEmpty()) {
                var _ = durable.now("turn");
                durable.sleep("night", ofDays(1));
                task.checkpoint(new Scripts.Position(1));
            }
            return durable.now("turn") + signal("go");
        });
        awaitRest("id", "'night'");
        advance(ofDays(1));
        awaitRest("id", "'go'");
        deploy();
        advance(ofDays(1));
        durable.signal("id", "go", "");

        assertHas(join("id"), "2060-01-02");
        assertTrue(seen.size() > 1);
        assertEquals(Set.of(seen.getFirst()), Set.copyOf(seen));
    }

    /// The names of the rows, and the numbers that follow from a seed, are part of the format.
    @Test
    void storedValuesAreReadAsFirstWritten() throws Exception {
        start(0, _ -> {});
        submitParent(
                "id", () -> durable.now("offer") + " " + durable.random("dice").nextInt(1_000_000));
        database.sql("""
                INSERT INTO $waits (seq, kind, name, value)
                SELECT seq, 'answer', '560ee0e605c5b6cb#1', '{"json":"2840140800000"}' FROM $queue
                UNION ALL SELECT seq, 'answer', '899516286b9caa7c#1', '{"json":"42"}' FROM $queue
                """);
        deploy();

        assertEquals("2060-01-01T00:00:00Z 431130", join("id"));
    }

    @Test
    void aFunctionThatCannotBeReplayedIsRefused() throws Exception {
        start();
        scripts.define("id", () -> durable.now("offer").toString());
        durable.submit("id", ScriptsCalls.once("id"));

        assertHas(failureOf("id").message(), "HYP-DUR-012", "the time 'offer'", "idempotent = true");
    }
}
