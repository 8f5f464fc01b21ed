package dev.hypha.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Fixtures;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A worker as an owner, the workflow of a compensation and the sender of a signal are read as they were first stored.
@Timeout(180)
class OwnersFormatTest extends WithWorkers {
    private static final String WORKER = "spiffe://shop/node/a";
    private static final String UNDO = "hypha:compensation/1/undo";

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws Exception {
        new OwnersFormatTest().write(Path.of(arguments[0], "owners-1.sql"));
        System.exit(0);
    }

    private void write(Path file) throws Exception {
        Path scratch = Fixtures.scratch();
        database = TestDatabase.sqlite(scratch.resolve("calls.db"));
        try (Teams teams = new Teams(scratch, database)) {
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

    @Test
    void theyAreRead() throws Exception {
        restore(Path.of("src/test/resources/schema-1/owners-1.sql"));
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
