package dev.hypha.durable;

import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.durable.internal.data.Answer;
import dev.hypha.durable.internal.data.Millis;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.data.Wake;
import dev.hypha.durable.internal.store.Claims;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.Inbox;
import dev.hypha.durable.internal.store.Report;
import dev.hypha.durable.internal.store.RunId;
import dev.hypha.durable.internal.store.Waits;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.ProgressHandler;

/// A message costs as much with 30,000 waiting as with 300. SQLite counts the instructions of its virtual machine, and
/// PostgreSQL the rows and index entries that it reads.
@Timeout(300)
class InboxCostTest {
    private static final NewCall CALL = DurableStoreContract.call("account", Start.NOW);

    private Connection connection;
    private DurableStore store;
    private long lease;
    private long seq;
    private int turns;

    private interface Counter {
        long read() throws SQLException;
    }

    @Test
    void onSqlite(@TempDir Path folder) throws Exception {
        try (Connection opened = open(TestDatabase.sqlite(folder.resolve("calls.db")))) {
            AtomicLong instructions = new AtomicLong();
            ProgressHandler.setHandler(opened, 10, new ProgressHandler() {
                @Override
                protected int progress() {
                    instructions.addAndGet(10);
                    return 0;
                }
            });
            compare(instructions::get);
        }
    }

    /// The plans are made while the tables are nearly empty, and are kept.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("process")
    void onPostgres(boolean hasStatistics) throws Exception {
        try (Connection opened = open(TestDatabase.postgres())) {
            for (String each : List.of("seqscan", "bitmapscan", "hashjoin", "mergejoin")) {
                TestDatabase.sql(opened, "SET enable_" + each + " = off");
            }
            TestDatabase.sql(opened, "SET plan_cache_mode = force_generic_plan; SET jit = off");
            if (hasStatistics) {
                turn();
                TestDatabase.sql(opened, "ANALYZE $waits, $notices");
            }
            compare(() -> Long.parseLong(TestDatabase.sql(opened, """
                    SELECT sum(pg_stat_get_xact_tuples_returned(oid)) FROM pg_class
                    WHERE relnamespace = current_schema()::regnamespace
                    """).getFirst()));
        }
    }

    private Connection open(TestDatabase database) throws SQLException {
        try (DurableStore own = database.open()) {
            lease = own.leases()
                    .take("node", ofHours(1), new long[] {CALL.call().kind().functionId()});
            seq = own.submissions().submit(CALL).seq();
            connection = database.source().getConnection();
            store = DurableStore.joining(connection, own.id());
        }
        connection.setAutoCommit(false);
        return connection;
    }

    private void compare(Counter counter) throws SQLException {
        for (int i = 0; i < 6; i++) { // the driver prepares a statement at its fifth use
            turn();
        }
        long few = costAfterAdding(1, 300, counter);
        long many = costAfterAdding(301, 30_000, counter);
        assertTrue(few > 0 && many <= 2 * few, few + " with 300 waiting, and " + many + " with 30,000");
    }

    /// Each waiting message was asked in a burst. As many replies are too young to be deleted.
    private long costAfterAdding(int first, int last, Counter counter) throws SQLException {
        String numbers = "WITH RECURSIVE numbers (n) AS (SELECT " + first
                + " UNION ALL SELECT n + 1 FROM numbers WHERE n < " + last + ") INSERT INTO ";
        for (String row : List.of(
                "'message', 'book\nwaiting ' || n, n, '1', 'open'",
                "'message sent', 'book\nwaiting ' || n, 0, NULL, 'open'",
                "'reply', 'book\nwaiting ' || n, n, NULL, 'asked'",
                "'reply', 'book\nanswered ' || n, " + store.timelines().now().toEpochMilli() + ", '{}', 'asked'")) {
            TestDatabase.sql(connection, numbers + "$waits SELECT " + seq + ", " + row + " FROM numbers");
        }
        TestDatabase.sql(connection, numbers + "$notices SELECT " + seq + " FROM numbers");
        long before = counter.read();
        turn();
        return counter.read() - before;
    }

    /// All that happens to a message, from its sender to the `continueAsNew` that deletes it.
    private void turn() {
        String key = "key " + ++turns;
        Inbox.Receiver account = store.inbox().receiver("account");
        assertTrue(store.successors().sendOrStart(CALL, new Inbox.Sent("book", key, "1"), (_, _) -> {}));
        assertTrue(store.replies().ask(account, new Inbox.Sent("book", key + " asked", "1")));
        assertTrue(store.inbox().signal(account, key, "1", Optional.empty()));
        assertEquals(Set.of(), store.claims().look(lease).notices());
        Wake wake = Wake.of(Millis.MAX, List.of("next"), List.of("other", "book"), List.of());
        report(new Report.Parked(claim(), wake.write("awaits"), OptionalLong.empty()));

        RunId run = claim();
        Waits.Key wait = new Waits.Key(run, Waits.Kind.SIGNAL, "next");
        List<Event> events = List.of(Event.message("book"));
        for (Waits.Key each : List.of(new Waits.Key(run, Waits.Kind.FIRST, "first"), wait)) {
            assertTrue(
                    store.waits().check(each, 0, events).orElseThrow().value().isPresent());
        }
        assertTrue(store.replies().add(wait, Answer.of(1)));
        assertTrue(store.replies()
                .read("account", "book", store.replies().keyOf(wait).orElseThrow())
                .answer()
                .isPresent());
        assertFalse(store.inbox().close(seq));
        report(new Report.Continued(run, CALL.call()));
    }

    private RunId claim() {
        return store.claims()
                .claim(
                        new Claims.Claimant(lease, "node", "f", true),
                        CALL.call().kind().queue(),
                        0,
                        1)
                .getFirst()
                .run();
    }

    private void report(Report report) {
        assertEquals(
                Set.of(report.run()), store.reports().record(List.of(report)).accepted());
    }
}
