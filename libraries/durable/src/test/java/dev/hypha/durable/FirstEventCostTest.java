package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.durable.internal.data.Millis;
import dev.hypha.durable.internal.data.Wake;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.Report;
import dev.hypha.durable.internal.store.RunId;
import dev.hypha.durable.internal.store.Waits;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The statements of `awaitFirst` do not grow with the number of its events.
@Timeout(180)
class FirstEventCostTest extends WithWorkers {
    @Test
    void aWideWindowNeedsAsManyStatementsAsANarrowOne() throws Exception {
        start();
        assertEquals(statementsFor(2), statementsFor(100));
    }

    /// Counts those with which the store begins a wait, looks at its events, and parks its workflow.
    private int statementsFor(int window) throws Exception {
        List<Event> events = new ArrayList<>();
        CompletableFuture<Long> token = new CompletableFuture<>();
        submitParent("w" + window, () -> {
            for (int i = 0; i < window; i++) {
                durable.step("s" + i, once("s"), Start.after(FOR_EVER));
                events.addAll(List.of(Event.step("s" + i), Event.signal("s" + i), Event.message("s" + i)));
            }
            token.complete(durable.token());
            return new CompletableFuture<String>().get();
        });
        long seq = Long.parseLong(database.sql("SELECT seq FROM $calls WHERE id = 'w" + window + "'")
                .getFirst());
        RunId run = new RunId(seq, token.get());
        List<Long> steps = database.sql("SELECT seq FROM $calls WHERE parent = " + seq).stream()
                .map(Long::valueOf)
                .toList();
        AtomicInteger statements = new AtomicInteger();
        try (Connection connection = database.source().getConnection();
                Statement begin = connection.createStatement()) {
            begin.execute("BEGIN IMMEDIATE");
            DurableStore store = DurableStore.joining(counting(Connection.class, connection, statements), "");
            assertTrue(store.waits()
                    .check(new Waits.Key(run, Waits.Kind.FIRST, "next"), Millis.MAX, events)
                    .isPresent());
            Report parked = new Report.Parked(
                    run, Wake.of(Millis.MAX, List.of(), List.of(), steps).write("awaits"), OptionalLong.empty());
            assertEquals(Set.of(run), store.reports().record(List.of(parked)).accepted());
        }
        assertTrue(statements.get() > 0);
        return statements.get();
    }

    private static <T> T counting(Class<T> type, T real, AtomicInteger statements) {
        return type.cast(Proxy.newProxyInstance(
                FirstEventCostTest.class.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    if (Set.of("execute", "addBatch").contains(method.getName())) {
                        statements.incrementAndGet();
                    }
                    Object result = method.invoke(real, arguments);
                    return result instanceof PreparedStatement statement
                            ? counting(PreparedStatement.class, statement, statements)
                            : result;
                }));
    }
}
