package dev.hypha.durable;

import static dev.hypha.durable.CallState.CANCELLED;
import static dev.hypha.durable.CallState.DELAYED;
import static dev.hypha.durable.CallState.FAILED;
import static dev.hypha.durable.CallState.RUNNING;
import static dev.hypha.durable.CallState.SUCCEEDED;
import static dev.hypha.durable.DurableOperator.Order.CANCEL;
import static dev.hypha.durable.DurableOperator.Order.RETRY;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.RetryPolicy;
import dev.hypha.durable.DurableOperator.Applied;
import dev.hypha.durable.DurableOperator.Order;
import dev.hypha.durable.DurableOperator.Selection;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.sql.Connection;
import java.time.Instant;
import java.time.Month;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Searches, orders for all their calls, and what else the page of a call reads.
@Tag("trial")
class SearchTest extends WithWorkers {
    private static final CallSearch ALL = CallSearch.of(CallQuery.ALL);

    private static CallSearch in(CallState... states) {
        return CallSearch.of(CallQuery.ALL.in(states));
    }

    /// Reads pages of two.
    private List<String> ids(CallSearch search) {
        List<String> ids = new ArrayList<>();
        Optional<CallQuery> query = Optional.of(search.query().first(2));
        while (query.isPresent()) {
            DurableOperator.Page page = durable.operator().search(search.with(query.get()));
            page.calls().forEach(call -> ids.add(call.id().replaceFirst("hypha:step/\\d+/", "")));
            query = page.next().map(query.get()::after);
        }
        assertEquals(ids.size(), durable.operator().count(search));
        return ids;
    }

    private Selection select(CallSearch search, Order order) {
        return durable.operator().select(search, order, Integer.MAX_VALUE, _ -> true);
    }

    private Applied apply(Order order, Selection selection) {
        return durable.operator().apply(order, selection.token(), _ -> true);
    }

    private void fail(String id) throws InterruptedException {
        failAlways(id);
        durable.submit(id, ScriptsCalls.once(id)).outcome();
    }

    @Test
    void callsAreFoundByFunctionFailureAndTime() throws Exception {
        start();
        fail("early");
        advance(ofHours(1));
        Instant between = durable.operator().counts().now();
        submitParent("caused", () -> {
                    throw new IllegalStateException("no mail", new IOException("Gerät is full, 100%"));
                })
                .outcome();
        fail("late");
        durable.submit("fine", ScriptsCalls.once("fine")).join();
        durable.submit("later", ScriptsCalls.once("later"), Start.after(FOR_EVER));

        assertEquals(List.of("late", "early"), ids(ALL.failedWith("IS BROKEN")));
        assertEquals(List.of("caused"), ids(in(FAILED).failedWith("gerät is full, 100%")));
        assertEquals(List.of("caused"), ids(in(FAILED, SUCCEEDED).failedWith("java.io.IOException")));
        assertEquals(List.of(), ids(ALL.failedWith("%is_")));
        assertEquals(List.of("later", "fine", "late", "caused"), ids(ALL.since(between)));
        assertEquals(List.of("early"), ids(ALL.since(Instant.MIN).until(between)));
        assertEquals(List.of("later", "late", "caused"), ids(in(FAILED, DELAYED).since(between)));
        CallQuery once = CallQuery.ALL.ofFunction("test.once").startingWith("la");
        assertEquals(List.of("later", "late"), ids(CallSearch.of(once).until(Instant.MAX)));
        assertRefused(
                "HYP-DUR-015",
                () -> durable.operator()
                        .search(CallSearch.of(CallQuery.ALL.after("x")).withSteps()));
    }

    @Test
    void stepsAreListedByStateAndWithTheUnfinishedFirst() throws Exception {
        start();
        hold("running");
        failAlways("failed");
        failAlways("retried");
        submitParent("import", () -> {
            for (String name : List.of("one", "failed", "running", "two", "retried", "three")) {
                var hourly = new RetryPolicy(name.equals("retried") ? 2 : 1, ofHours(1), ofHours(1));
                var _ = Durable.current()
                        .step(name, ScriptsCalls.repeatable(name).retrying(hourly));
            }
            return signal("end");
        });
        awaitReason("import", "awaits");
        Await.until(() -> database.count("$outcomes") == 4
                && durable.operator().count(in(DELAYED).withSteps()) == 1
                && scripts.starts("running") == 1);

        assertEquals(List.of("retried", "running", "failed", "one", "two", "three"), ids(ALL.stepsOf("import")));
        assertEquals(List.of("one", "two", "three"), ids(in(SUCCEEDED).stepsOf("import")));
        assertEquals(List.of("running"), ids(in(RUNNING).withSteps()));
        assertEquals(List.of("retried", "failed"), ids(ALL.withSteps().failedWith("broken")));
        assertEquals(List.of(), ids(ALL.failedWith("broken")));
        assertRefused("HYP-DUR-007", () -> ids(ALL.stepsOf("export")));
    }

    @Test
    void aBlockedWorkflowIsFoundAndTakesItsSignalAgain() throws Exception {
        start();
        submitParent("healthy", () -> signal("go"));
        submitParent("saga", () -> {
            Durable own = Durable.current();
            own.compensate("undo", ScriptsCalls.repeatable("undo"));
            var _ = own.awaitFirst("answer", FOR_EVER, Event.signal("count"), Event.message("notes"));
            return "" + own.await("count", Integer.class, FOR_EVER).orElseThrow();
        });
        awaitReason("saga", "the first of");
        assertEquals(
                List.of(Event.signal("count"), Event.message("notes")),
                durable.operator().awaited("saga"));

        durable.signal("saga", "count", "many");
        CallSearch blocked = ALL.onlyBlocked().failedWith("java.lang.Integer");
        Await.until(() -> durable.operator().search(blocked).calls().size() == 1);
        Await.until(() -> durable.operator().count(ALL.onlyBlocked()) == 1);
        Await.until(() -> select(blocked, RETRY).count() == 1);
        assertEquals(0, select(ALL, RETRY).count());
        assertEquals(List.of(Event.signal("count")), durable.operator().awaited("saga"));
        durable.signal("saga", "count", 2);
        assertEquals("2", join("saga"));
        assertEquals(List.of(), ids(ALL.onlyBlocked()));
    }

    @Test
    void anOrderSkipsWhatHasChangedOrHasComeToFit() throws Exception {
        start();
        for (String id : List.of("same", "retried", "cancelled", "replaced", "foreign")) {
            fail(id);
        }
        Selection selection = select(in(FAILED), RETRY);
        fail("new");
        durable.operator().retry("retried");
        var _ = failureOf("retried");
        durable.cancel("cancelled");
        durable.operator().delete("replaced");
        durable.submit("replaced", ScriptsCalls.once("replaced")).outcome();

        Applied first = durable.operator()
                .apply(RETRY, selection.token(), call -> !call.id().equals("foreign"));
        assertEquals(List.of("same"), first.changed());
        assertEquals(3, first.skipped());
        assertEquals(Set.of("foreign"), first.refused().keySet());
        var _ = failureOf("same");
        assertEquals(new Applied(List.of("foreign"), 4, Map.of()), apply(RETRY, selection));
        assertEquals(
                List.of(2, 2, 1), List.of(scripts.starts("same"), scripts.starts("retried"), scripts.starts("new")));
        assertHas(assertRefused("HYP-DUR-015", () -> apply(CANCEL, selection)), "made for the order retry");
    }

    @Test
    void aCancelOfAllStopsNeitherAStepBehindARefusalNorACompensation() throws Exception {
        start();
        var _ = hold("ship");
        var _ = hold("refund");
        submitParent("shipping", () -> {
            Durable.current().refuseCancel();
            return step("ship");
        });
        submitParent("sold out", () -> {
            Durable.current().compensate("refund", ScriptsCalls.once("refund"));
            throw new IllegalStateException("sold out");
        });
        awaitStarts("ship", 1);
        awaitStarts("refund", 1);

        Applied applied =
                apply(CANCEL, select(in(CallState.RUNNING, CallState.WAITING).withSteps(), CANCEL));

        assertEquals(List.of(), applied.changed());
        assertEquals(3, applied.refused().size());
    }

    @Test
    void aCancelReachesUnfinishedCallsAndDeadLettersAndNamesThoseThatRefuse() throws Exception {
        start();
        fail("dead");
        durable.submit("done", ScriptsCalls.once("done")).join();
        durable.submit("later", ScriptsCalls.once("later"), Start.after(FOR_EVER));
        submitParent("ends", () -> signal("go"));
        submitParent("refuses", () -> {
            Durable.current().refuseCancel();
            return signal("go");
        });
        awaitReason("refuses", "awaits");
        Selection some =
                durable.operator().select(ALL, CANCEL, 2, call -> !call.id().equals("refuses"));
        assertTrue(some.more());
        assertEquals("refuses", some.forbidden().getFirst().id());
        Selection all = select(ALL, CANCEL);
        assertEquals(4, all.count());
        assertFalse(all.more());
        durable.signal("ends", "go", "now");
        join("ends");

        Applied applied = apply(CANCEL, all);
        assertEquals(List.of("dead", "later"), applied.changed());
        assertEquals(1, applied.skipped());
        assertHas(applied.refused().toString(), "'refuses' refuses to be cancelled");
        assertEquals(List.of("later", "dead"), ids(in(CANCELLED)));
    }

    @Test
    void oneOrderThatIsGivenTwiceAtOnceRetriesEachCallOnce() throws Exception {
        int calls = Trial.size(200, 100_000);
        int dead = Trial.size(40, 5_000);
        start(50, _ -> {});
        failAlways("bad");
        for (int from = 0; from < calls; from += 200) {
            try (Connection connection = database.source().getConnection()) {
                connection.setAutoCommit(false);
                Submitter submitter = durable.in(connection);
                for (int i = from; i < from + 200; i++) {
                    boolean fails = i % (calls / dead) == 0;
                    Call<?> call = fails ? ScriptsCalls.once("bad") : ScriptsCalls.fill(0);
                    submitter.submit("mail/" + i, call);
                }
                connection.commit();
            }
        }
        Await.until(() -> database.count("$queue") == 0);

        Selection selection = Trial.within(60, "select", () -> select(ALL.failedWith("bad is broken"), RETRY));
        assertEquals(dead, selection.count());
        FutureTask<Applied> other = new FutureTask<>(() -> apply(RETRY, selection));
        Thread.startVirtualThread(other);
        int changed = Trial.within(
                300,
                "retry",
                () -> apply(RETRY, selection).changed().size()
                        + other.get().changed().size());
        assertEquals(dead, changed);
        Await.until(() -> database.count("$queue") == 0);
        assertEquals(2 * dead, scripts.starts("bad"));
    }

    @Test
    void argumentsAndResultsAreShownAsJsonIfTheFunctionIsKnown() throws Exception {
        start();
        var stock = new Scripts.Stock(Set.of("Köln"), Set.of(Month.MAY), Map.of());
        durable.submit("stock", ScriptsCalls.stock(stock)).join();
        fail("dead");

        String json = "{\"depots\":[\"Köln\"],\"months\":[\"MAY\"],\"codes\":{}}";
        assertEquals("{\"given\":" + json + "}", durable.operator().arguments("stock"));
        assertEquals(Optional.of(json), durable.operator().result("stock"));
        assertEquals(Optional.empty(), durable.operator().result("dead"));
        durable.submit("large", ScriptsCalls.fill(2 << 20)).join();
        assertHas(assertRefused("HYP-DUR-015", () -> durable.operator().result("large")), "it has over");
        database.sql("UPDATE $calls SET function_id = 1 WHERE id = 'stock'");
        assertRefused("HYP-DUR-019", () -> durable.operator().arguments("stock"));
    }
}
