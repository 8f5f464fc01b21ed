package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The tables that a killed worker of a release has left open whole.
@Timeout(180)
class StoredFormatTest extends WithWorkers {
    /// From the commit that added the schema.
    private static final Path FIRST = Path.of("src/test/resources/schema-1");

    private static final Instant LONG_AFTER = Instant.parse("2060-01-01T00:00:00Z");

    /// Writes the fixtures.
    ///
    /// @param arguments the folder to write
    public static void main(String[] arguments) throws Exception {
        Path target = Files.createDirectories(Path.of(arguments[0]));
        Path file = Files.createTempDirectory("hypha-durable").resolve("calls.db");
        new StoredFormatTest().write(TestDatabase.sqlite(file), target.resolve("sqlite.sql"));
        new StoredFormatTest().write(TestDatabase.postgres(), target.resolve("postgres.sql"));
        System.exit(0);
    }

    private static String parent() throws InterruptedException {
        Durable durable = Durable.current();
        String step = durable.step("first", once("step")).join();
        durable.sleep("cooling-off", ofDays(14));
        return step + " by "
                + durable.await("approval", String.class, ofDays(1)).orElseThrow();
    }

    private void write(TestDatabase empty, Path file) throws Exception {
        database = empty;
        start();
        scripts.define("dead", () -> {
            IOException thrown = new IOException("no päper");
            thrown.setStackTrace(new StackTraceElement[] {new StackTraceElement("shop.Printer", "print", null, 7)});
            throw thrown;
        });
        scripts.define("parent", StoredFormatTest::parent);
        scripts.define("long", () -> {
            TaskContext.current().checkpoint(new Scripts.Position(5));
            Thread.sleep(FOR_EVER);
            return "";
        });
        var _ = hold("lost");
        Start ordered = Start.NOW.limitedBy("orders", "k");
        durable.limit("orders", Limit.running(1).starts(5, ofHours(1)));
        durable.schedule("yearly", Cron.of("30 2 1 1 *", ZoneId.of("Europe/Berlin")), once("report"));
        durable.submit("done", once("done")).join();
        durable.submit("dead", once("dead"), ordered).outcome();
        durable.submit("held", once("held"), ordered);
        durable.submit("parent", repeatable("parent"));
        durable.signal("parent", "approval", "ann");
        durable.submit("long", repeatable("long"));
        durable.submit("lost", once("lost"));
        durable.submit(
                "delayed",
                repeatable("delayed")
                        .named("all options")
                        .on(Placement.selecting("!gpu").tolerating("spot", ofHours(1)))
                        .within(ofHours(1))
                        .priority(3)
                        .retrying(RetryPolicy.upTo(3).except(IOException.class)),
                Start.after(ofDays(3)));
        durable.operator().pause("test.fill");
        awaitReason("parent", "cooling-off");
        awaitStarts("lost", 1);
        Await.until(() -> database.count("$queue WHERE checkpoint IS NOT NULL") == 1);
        killAndDump(file);
    }

    static Stream<Path> fixtures() throws IOException {
        return named("sqlite.sql");
    }

    static Stream<Path> postgresFixtures() throws IOException {
        return named("postgres.sql");
    }

    private static Stream<Path> named(String name) throws IOException {
        return Stream.concat(Fixtures.named(name).stream(), Stream.of(FIRST.resolve(name)));
    }

    @ParameterizedTest
    @MethodSource("postgresFixtures")
    @Tag("process")
    void storedCallsContinueOnPostgres(Path fixture) throws Exception {
        storedCallsContinue(fixture);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void storedCallsContinue(Path fixture) throws Exception {
        restore(fixture);
        setClock(LONG_AFTER);
        scripts.define("parent", StoredFormatTest::parent);
        scripts.define(
                "long",
                () -> TaskContext.current()
                        .restored(Scripts.Position.class)
                        .orElseThrow()
                        .toString());
        start();

        assertEquals("done done", join("done"));
        assertEquals("step done by ann", join("parent"));
        assertEquals("Position[done=5]", join("long"));
        assertEquals(new Failure.Lost(new NodeId("local")), failureOf("lost"));
        assertEquals("delayed done", join("delayed"));
        assertEquals(
                "named all options, on (!gpu) tolerating [spot:NO_EXECUTE], within PT1H, up to 3 attempts except"
                        + " java.io.IOException, priority 3",
                describe("delayed").options());
        assertHas(describe("dead").failure().orElseThrow().stackTrace(), "no päper");
        assertHas(describe("held").status().reason(), "held by 'dead'");
        durable.operator().retry("dead");
        assertEquals("held done", join("held"));
        awaitStarts("report", 1);
        assertEquals(List.of("test.fill"), durable.operator().paused());
        assertEquals(
                List.of("dead", "delayed", "held", "long", "parent", "report"),
                scripts.starts().stream().sorted().toList());
    }

    @Override
    DurableOptions options() {
        return super.options().retention(ofDays(100_000));
    }
}
