package dev.hypha.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A worker as an owner, the workflow of a compensation and the sender of a signal are read as they were first stored.
@Timeout(180)
class OwnersFormatTest extends WithWorkers {
    private static final String WORKER = "spiffe://shop/node/a";
    private static final String UNDO = "hypha:compensation/1/undo";

    /// Writes the fixtures into a folder.
    public static void main(String[] arguments) throws Exception {
        RowFixtures.write(arguments[0], "owners", OwnersFormatTest::new, OwnersFormatTest::write);
        System.exit(0);
    }

    private void write(Path file) throws Exception {
        try (Teams teams = new Teams(Fixtures.scratch(), database)) {
            durable = Durable.of(teams.worker("a"));
            durable.schedule("leap", Cron.of("0 0 29 2 *", ZoneOffset.UTC), TeamOrdersCalls.ship());
            durable.submit("sale", TeamOrdersCalls.sell());
            durable.signal("sale", "note", "urgent");
            awaitState("sale", CallState.WAITING);
            durable.cancel("sale");
            Await.until(() -> durable.operator().describe(UNDO).isPresent());
            join(UNDO);
        }
        killAndDump(file);
    }

    static List<Path> fixtures() throws IOException {
        return RowFixtures.ofSqlite("owners");
    }

    static List<Path> postgresFixtures() throws IOException {
        return RowFixtures.ofPostgres("owners");
    }

    @ParameterizedTest
    @MethodSource("postgresFixtures")
    @Tag("process")
    void theyAreReadOnPostgres(Path fixture) throws Exception {
        theyAreRead(fixture);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void theyAreRead(Path fixture) throws Exception {
        restore(fixture);
        start(0, _ -> {});
        DurableOperator operator = durable.operator();
        assertEquals(Map.of("sale", WORKER, UNDO, WORKER), operator.owners(List.of("sale", UNDO)));
        assertEquals(Optional.of(WORKER), operator.scheduleStatuses().getFirst().owner());
        assertEquals(Map.of("note", WORKER), operator.signalSenders("sale"));
        try (DurableStore store = database.open()) {
            assertEquals(
                    Optional.of("shop.Orders.sell"),
                    store.queries().row(UNDO).orElseThrow().ownership().workflow());
        }
    }
}
