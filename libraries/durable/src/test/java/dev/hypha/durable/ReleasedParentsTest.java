package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Parents that waited in each way when the worker of a release was killed keep waiting, and then finish. None repeats
/// the step that it had finished.
@Timeout(180)
class ReleasedParentsTest extends WithWorkers {
    /// The store's time when the parents began to wait.
    private static final Instant BEGIN = Instant.parse("2060-01-01T00:00:00Z");

    private static final RetryPolicy TOMORROW = new RetryPolicy(2, ofDays(1), ofDays(1));

    private interface Wait {
        String in(Durable parent) throws Exception;
    }

    private record Parent(String id, String result, Wait how) {}

    private static final List<Parent> PARENTS = List.of(
            new Parent("sleep", "awake", parent -> {
                parent.sleep("night", ofDays(1));
                return "awake";
            }),
            new Parent("signal", "ann", ReleasedParentsTest::approval),
            new Parent(
                    "timeout",
                    "nobody",
                    parent -> parent.await("approval", String.class, ofDays(1)).orElse("nobody")),
            new Parent(
                    "running-step",
                    "running done",
                    parent -> parent.step("next", repeatable("running")).join()),
            new Parent(
                    "delayed-step",
                    "delayed done",
                    parent -> parent.step("next", once("delayed"), Start.after(ofDays(1)))
                            .join()),
            new Parent(
                    "limited-step",
                    "limited done",
                    parent -> parent.step("next", once("limited"), Start.NOW.limitedBy("mail", "k"))
                            .join()),
            new Parent(
                    "retried-step",
                    "attempt 2",
                    parent -> parent.step("next", repeatable("flaky").retrying(TOMORROW))
                            .join()),
            new Parent("own-retry", "attempt 2", _ -> failFirst()),
            new Parent(
                    "child-parent",
                    "child awake",
                    parent -> parent.step("next", repeatable("child")).join()),
            new Parent(
                    "other-call",
                    "first done, ann",
                    parent -> parent.find("signal", String.class).orElseThrow().join()),
            new Parent(
                    "bounded-wait",
                    "bounded done",
                    parent -> parent.step("next", once("bounded"), Start.after(ofDays(1)))
                            .outcome(FOR_EVER)
                            .orElseThrow()
                            .orThrow()),
            new Parent(
                    "after-failure",
                    "Failed ann",
                    parent -> parent.step("next", once("broken"))
                                    .outcome()
                                    .getClass()
                                    .getSimpleName() + " " + approval(parent)));

    private static String approval(Durable parent) throws InterruptedException {
        return parent.await("approval", String.class, FOR_EVER).orElseThrow();
    }

    private static String failFirst() throws IOException {
        if (TaskContext.current().attempt() == 1) {
            throw new IOException("not today");
        }
        return "attempt " + TaskContext.current().attempt();
    }

    /// Writes the fixtures into a folder.
    public static void main(String[] arguments) throws Exception {
        new ReleasedParentsTest()
                .write(
                        TestDatabase.sqlite(Fixtures.scratch().resolve("calls.db")),
                        Path.of(arguments[0], "parents-sqlite.sql"));
        new ReleasedParentsTest().write(TestDatabase.postgres(), Path.of(arguments[0], "parents-postgres.sql"));
        System.exit(0);
    }

    private void define() {
        for (Parent each : PARENTS) {
            scripts.define(
                    each.id,
                    () -> Durable.current().step("first", once("first")).join() + ", "
                            + each.how.in(Durable.current()));
        }
        scripts.define("flaky", ReleasedParentsTest::failFirst);
        scripts.define("child", () -> "child " + PARENTS.getFirst().how.in(Durable.current()));
    }

    private void write(TestDatabase empty, Path file) throws Exception {
        database = empty;
        setClock(BEGIN);
        define();
        failAlways("broken");
        var _ = hold("running");
        start();
        PARENTS.forEach(each -> durable.submit(each.id, repeatable(each.id).retrying(TOMORROW)));
        // Each parent has its first step, and seven have another one.
        Await.until(() -> database.count("$calls") == 2L * PARENTS.size() + 7
                && scripts.starts().size() == 2 * PARENTS.size() + 4);
        for (String id : List.of("signal", "timeout", "after-failure")) {
            awaitReason(id, "approval");
        }
        awaitReason("sleep", "night");
        passTurn();
        killAndDump(file);
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named("parents-sqlite.sql");
    }

    static List<Path> postgresFixtures() throws IOException {
        return Fixtures.named("parents-postgres.sql");
    }

    @ParameterizedTest
    @MethodSource("postgresFixtures")
    @Tag("process")
    void eachParentFinishesWhenItsWaitEndsOnPostgres(Path fixture) throws Exception {
        eachParentFinishesWhenItsWaitEnds(fixture);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void eachParentFinishesWhenItsWaitEnds(Path fixture) throws Exception {
        restore(fixture);
        // A sleep that began anew would not be over at the end of the day.
        setClock(BEGIN.plus(Duration.ofHours(6)));
        define();
        start();
        assertEquals("first done, running done", join("running-step"));
        awaitReason("sleep", "night");
        awaitReason("timeout", "approval");
        assertEquals(0, scripts.starts("delayed") + scripts.starts("limited"));

        durable.signal("signal", "approval", "ann");
        durable.signal("after-failure", "approval", "ann");
        durable.limit("mail", Limit.running(1));
        advance(Duration.ofHours(19));

        for (Parent each : PARENTS) {
            assertEquals("first done, " + each.result, join(each.id), each.id);
        }
        assertEquals(0, scripts.starts("first") + scripts.starts("broken"));
    }
}
