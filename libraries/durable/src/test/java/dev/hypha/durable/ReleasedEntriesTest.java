package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.durable.internal.data.Names;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The entries of a history, the ids of replaced calls, lent keys and time limits are read as a release has stored
/// them.
@Timeout(180)
class ReleasedEntriesTest extends WithWorkers {
    private static final Instant BEGIN = Instant.parse("2060-01-01T00:00:00Z");
    private static final Start KEYED = Start.NOW.limitedBy("tenant", "acme");

    /// Writes the fixtures into a folder.
    public static void main(String[] arguments) throws Exception {
        new ReleasedEntriesTest()
                .write(
                        TestDatabase.sqlite(Fixtures.scratch().resolve("calls.db")),
                        Path.of(arguments[0], "entries-sqlite.sql"));
        new ReleasedEntriesTest().write(TestDatabase.postgres(), Path.of(arguments[0], "entries-postgres.sql"));
        System.exit(0);
    }

    /// @param marker does nothing in the release, and later asks whether the history goes on behind it
    private static String order(Marker marker) throws InterruptedException {
        Durable own = Durable.current();
        marker.before("step");
        step("charge");
        marker.before("sleep");
        own.sleep("nap", Duration.ZERO);
        marker.before("first");
        var _ = own.awaitFirst("first", FOR_EVER, Event.message("item"));
        marker.before("message");
        Message<String> item =
                own.nextMessage("item", "item", String.class, FOR_EVER).orElseThrow();
        marker.before("reply");
        item.reply("thanks");
        marker.before("refusal");
        own.refuseCancel();
        String go = signal("go");
        marker.before("end");
        return item.key() + " " + item.value() + go;
    }

    private interface Marker {
        void before(String entry) throws InterruptedException;
    }

    private void define() {
        scripts.define(
                "cart",
                () -> durable.receive("first", "item", String.class, FOR_EVER).orElseThrow() + signal("go"));
        scripts.define("saga", () -> {
            durable.compensate("undo", repeatable("undo"));
            return signal("go");
        });
        scripts.define(
                "undo", () -> durable.submit("drop", repeatable("drop"), KEYED).join());
        scripts.define("drop", () -> signal("go"));
    }

    private void write(TestDatabase empty, Path file) throws Exception {
        database = empty;
        waitingBytes = 0;
        setClock(BEGIN);
        define();
        start();
        submitParent("order", () -> order(_ -> {}));
        durable.send("order", "item", "k1", "tea");
        awaitRest("order", "'go'");

        durable.sendOrStart("cart", "item", "1", "milk", repeatable("cart"));
        durable.signal("cart", "go", "!");
        join("cart");
        durable.sendOrStart("cart", "item", "2", "rice", repeatable("cart"));
        awaitRest("cart", "'go'");

        durable.limit("tenant", Limit.running(1));
        durable.submit("saga", repeatable("saga"), KEYED);
        awaitRest("saga", "'go'");
        durable.submit("next", once("next"), KEYED);
        durable.cancel("saga");
        Await.until(() -> durable.operator().describe("drop").isPresent());
        awaitRest("drop", "'go'");

        durable.submit("limited", once("limited").timeLimit(ofMillis(20)), Start.after(ofDays(1)));
        killAndDump(file);
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named("entries-sqlite.sql");
    }

    static List<Path> postgresFixtures() throws IOException {
        return Fixtures.named("entries-postgres.sql");
    }

    @ParameterizedTest
    @MethodSource("postgresFixtures")
    @Tag("process")
    void eachRowKeepsItsMeaningOnPostgres(Path fixture) throws Exception {
        eachRowKeepsItsMeaning(fixture);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void eachRowKeepsItsMeaning(Path fixture) throws Exception {
        restore(fixture);
        setClock(BEGIN.plus(ofDays(2)));
        define();
        Set<String> patched = ConcurrentHashMap.newKeySet();
        scripts.define(
                "order",
                () -> order(entry -> {
                    if (Durable.current().patched(entry)) {
                        patched.add(entry);
                    }
                }));
        var _ = hold("limited");
        start();

        assertOrderKeepsItsHistory(patched);
        assertReplacedCallStays();
        assertLentKeyReturns();
        assertHas(failureOf("limited").message(), "time limit of PT0.02S");
    }

    private void assertOrderKeepsItsHistory(Set<String> patched) throws Exception {
        String entries = "SELECT name FROM $waits JOIN $calls USING (seq) WHERE id = 'order' AND kind = 'history'"
                + " AND name NOT LIKE 'marker %' AND name NOT LIKE 'unpatched %' ORDER BY name";
        List<String> stored = database.sql(entries);
        assertFalse(durable.cancel("order"));
        assertEquals(Optional.of("thanks"), durable.ask("order", "item", "k1", "tea", String.class, FOR_EVER));
        durable.signal("order", "go", "!");

        assertEquals("k1 tea!", join("order"));
        assertEquals(Set.of("end"), patched);
        assertEquals(0, scripts.starts("charge"));
        assertTrue(
                stored.containsAll(List.of("step charge", "sleep nap", "first first", "reply item", "final ")),
                stored::toString);
        assertEquals(stored, database.sql(entries));
        assertEquals(
                6,
                timeline("order").stream()
                        .filter(it -> it.matches("marker .* false"))
                        .count());
    }

    private void assertReplacedCallStays() throws Exception {
        String replaced = durable.operator()
                .list(CallQuery.ALL.startingWith("hypha:ended/"))
                .calls()
                .getFirst()
                .id();
        long seq = Long.parseLong(database.sql("SELECT seq FROM $calls WHERE id = '" + replaced + "'")
                .getFirst());
        assertEquals(Names.endedId(seq, "cart"), replaced);
        assertEquals("milk!", join(replaced));
        durable.signal("cart", "go", "?");
        assertEquals("rice?", join("cart"));
    }

    private void assertLentKeyReturns() throws Exception {
        assertHas(database.sql("SELECT lane FROM $queue"), "hypha.compensations/key of ");
        awaitReason("next", "until its compensations have run");
        durable.signal("drop", "go", "dropped");
        assertEquals("next done", join("next"));
        assertEquals("dropped", join("drop"));
    }
}
