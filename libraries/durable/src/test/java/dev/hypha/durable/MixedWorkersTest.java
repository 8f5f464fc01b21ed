package dev.hypha.durable;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Workers of earlier releases and of today share one store, and are upgraded one by one.
@Tag("process")
@Timeout(300)
class MixedWorkersTest extends WithWorkers {
    /// Runs a worker until it is terminated.
    static final class Released {
        private Released() {}

        public static void main(String[] keys) throws InterruptedException {
            Scripts scripts = new Scripts();
            scripts.define("order", Released::order);
            ReleasedJvm.work(keys, scripts, _ -> {});
        }

        static String order() throws InterruptedException {
            Durable own = Durable.current();
            String done = own.step("charge", ScriptsCalls.repeatable("charge")).join();
            for (String name : List.of("a", "b", "c")) {
                done += ", "
                        + own.step(
                                        name,
                                        ScriptsCalls.repeatable(own.await(name, String.class, ofDays(9))
                                                .orElseThrow()),
                                        Start.after(ofMillis(50)))
                                .join();
            }
            return done;
        }
    }

    private ChildJvm startReleased(String release) throws IOException {
        return ReleasedJvm.start(release, Released.class, database);
    }

    private void signalAll(String name) {
        IntStream.range(0, 20).forEach(i -> awaitReason("o" + i, "the signal '" + name + "'"));
        IntStream.range(0, 20).forEach(i -> assertTrue(durable.signal("o" + i, name, name)));
    }

    @ParameterizedTest
    @CsvSource({"bdb0278, false", "bdb0278, true", "c18b575, true", "21c5e9d, true", "19e2b4a, true"})
    void waitingParentsFinish(String release, boolean onPostgres) throws Exception {
        database = onPostgres ? TestDatabase.postgres() : database;
        scripts.define("order", Released::order);
        waitingBytes = 0;
        try (ChildJvm first = startReleased(release)) {
            start(0, _ -> {});
            IntStream.range(0, 20).forEach(i -> durable.submit("o" + i, ScriptsCalls.repeatable("order")));
            signalAll("a");
            first.terminateAndWait();
        }
        start();
        Await.until(() -> database.count("$queue WHERE state = 'ready' AND waiting LIKE '%signal ''b''%'") == 20);
        try (ChildJvm second = startReleased(release)) {
            Await.until(() -> durable.operator().counts().workers().equals(List.of("local", "local (2)")));
            // Signals whose notices that release has deleted.
            database.sql("UPDATE $waits SET value = '\"b\"' WHERE kind = 'signal' AND name = 'b'");
            signalAll("c");
            second.terminateAndWait();
        }
        for (int i = 0; i < 20; i++) {
            assertEquals("charge done, a done, b done, c done", join("o" + i));
        }
        assertEquals(0, scripts.starts("charge"));
        assertEquals(100, database.count("$outcomes"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"bdb0278", "c18b575", "21c5e9d", "19e2b4a"})
    void aMarkerFindsItsPlaceInAHistoryThatBothHaveWritten(String release) throws Exception {
        start();
        submitParent("order", Released::order);
        awaitReason("order", "the signal 'a'");
        runtime.close();
        try (ChildJvm released = startReleased(release)) {
            start(0, _ -> {});
            durable.signal("order", "a", "a");
            database.sql("UPDATE $queue SET due = 0"); // by itself, the third release wakes no parked parent
            awaitReason("order", "the signal 'b'");
            released.terminateAndWait();
        }
        scripts.define("order", () -> {
            Durable own = Durable.current();
            own.step("charge", ScriptsCalls.repeatable("charge")).join();
            List<Boolean> answers = new ArrayList<>();
            for (String name : List.of("a", "b")) {
                answers.add(own.patched("fee " + name));
                own.step(name, ScriptsCalls.repeatable(signal(name))).join();
            }
            return answers + " " + own.patched("fee");
        });
        start();
        durable.signal("order", "b", "b");
        assertEquals("[false, false] true", join("order"));
    }

    @Test
    void aReleasedWorkerUndoesASagaThatWasDeletedTodayAndThenFreesItsKey() throws Exception {
        Start keyed = Start.NOW.limitedBy("customer", "17");
        scripts.define("saga", () -> {
            durable.compensate("release", ScriptsCalls.once("release"));
            throw new IllegalStateException("sold out");
        });
        start();
        durable.limit("customer", Limit.running(1));
        durable.operator().pause("test.once");
        durable.submit("booking", ScriptsCalls.repeatable("saga"), keyed).outcome();
        runtime.close();
        try (ChildJvm released = startReleased("21c5e9d")) {
            start(0, _ -> {});
            durable.operator().delete("booking");
            durable.submit("booking", ScriptsCalls.repeatable("again"), keyed);
            awaitReason("booking", "until its compensations have run");
            durable.operator().resume("test.once");
            assertEquals("again done", join("booking"));
            released.terminateAndWait();
        }
        assertEquals("release done", join("hypha:compensation/1/release"));
        assertEquals(List.of("saga"), scripts.starts());
    }
}
