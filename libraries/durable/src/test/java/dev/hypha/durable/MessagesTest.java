package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.RetryPolicy;
import dev.hypha.testkit.internal.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each message is accounted for: read, answered, kept for the next call, or reported.
@Timeout(180)
class MessagesTest extends WithWorkers {
    private Optional<Long> book(String key, Object value) throws InterruptedException {
        return durable.ask("account/ann", "book", key, value, Long.class, FOR_EVER);
    }

    private static String item(String name) throws InterruptedException {
        return Durable.current().receive(name, "item", String.class, FOR_EVER).orElseThrow();
    }

    @Test
    void anAccountRepliesRefusesEndsAndStartsAgain() throws Exception {
        start();
        durable.sendOrStart("account/ann", "book", "transfer 1", 500, BankCalls.account(0));
        Optional<Long> left = durable.ask("account/ann", "book", "transfer 2", -200, Long.class, ofMinutes(1));
        Optional<Long> balance = durable.query("account/ann", "balance", Long.class);

        assertEquals(List.of(300L, 300L), List.of(left.orElseThrow(), balance.orElseThrow()));
        assertHas(assertRefused(Message.REFUSED, () -> book("much", -301)), "the balance is 300");
        assertHas(assertRefused(Message.REFUSED, () -> book("typo", "ten")), "no java.lang.Long");
        assertRefused("HYP-DUR-008", () -> book("transfer 2", -1));
        assertRefused("HYP-DUR-003", () -> durable.sendOrStart("account/ann", "book", "k", 1, once("other")));
        crashAndRestart();
        assertEquals(left, book("transfer 2", -200));
        assertEquals(
                "Optional[0]",
                submitParent("closing", () -> book("all", -300).toString()).join());

        Submitted<Long> first = durable.submit("account/ann", BankCalls.account(0));
        awaitRest("account/ann", "'booking 4'");
        advance(ofDays(366));
        assertEquals(0, first.join());
        assertTrue(durable.sendOrStart("account/ann", "book", "transfer 1", 500, BankCalls.account(0)));
        assertEquals(CallState.SUCCEEDED, first.status().state());
        assertTrue(durable.sendOrStart("account/ann", "book", "again", 7, BankCalls.account(0)));
        assertTrue(durable.send("account/ann", "book", "transfer 1", 500));
        assertFalse(durable.send("account/ann", "book", "transfer 1", 501));
        assertEquals(Optional.of(8L), book("more", 1));
        assertFalse(first.cancel());
        assertEquals(CallState.SUCCEEDED, first.status().state());
        assertEquals(0, first.join());
    }

    @Test
    void anUnreadMessageIsReportedAndListed() throws Exception {
        try (Warnings log = new Warnings()) {
            start();
            CountDownLatch close = hold("close");
            submitParent("basket", () -> step("close"));
            assertEquals(Optional.empty(), durable.ask("basket", "item", "1", "tea", String.class, Duration.ZERO));
            close.countDown();
            log.await("HYP-DUR-029 the durable call 'basket'");
            assertFalse(durable.send("basket", "item", "1", "tea"));
            assertHas(describe("basket").status().reason(), "not read 1 of its messages");
            assertTrue(timeline("basket").contains("message item/1 unread"));

            durable.submit("later", once("later"), Start.after(FOR_EVER));
            durable.send("later", "item", "1", "tea");
            durable.cancel("later");
            advance(Duration.ZERO);
            log.await("HYP-DUR-029 the durable call 'later'");
        }
    }

    @Test
    void aClosedInboxKeepsAStartingMessageUntilItsWorkflowHasEnded() throws Exception {
        start();
        CountDownLatch save = hold("save");
        Submitted<String> first = submitParent("basket", () -> {
            List<String> items = new ArrayList<>(List.of(signal("go")));
            while (!Durable.current().closeInbox()) {
                items.add(item("item " + items.size()));
            }
            step("save");
            return items.toString();
        });
        durable.send("basket", "item", "1", "tea");
        durable.signal("basket", "go", "first");
        awaitStarts("save", 1);
        assertFalse(durable.send("basket", "item", "2", "milk"));
        assertTrue(durable.sendOrStart("basket", "item", "3", "rice", repeatable("basket")));
        assertTrue(durable.send("basket", "item", "4", "salt"));
        assertEquals(2, database.count("$calls"));
        save.countDown();
        assertEquals("[first, tea]", first.join());
        awaitReason("basket", "'go'");
        durable.signal("basket", "go", "second");
        assertEquals("[second, rice, salt]", join("basket"));
    }

    @Test
    @Tag("large")
    void sendersThatRaceWithTheEndLoseNothing() throws Exception {
        start();
        Map<String, String> read = new ConcurrentHashMap<>();
        scripts.define("basket", () -> {
            for (int i = 0; !Durable.current().closeInbox(); i++) {
                read.put(Durable.current().idempotencyKey() + i, item("item " + i));
            }
            return "";
        });
        List<String> sent = IntStream.range(10, 40).mapToObj(String::valueOf).toList();
        Callable<Void> sender = () -> {
            for (String each : sent) {
                assertTrue(durable.sendOrStart("basket", "item", each, each, repeatable("basket")));
                advance(Duration.ZERO);
                Await.until(() -> read.containsValue(each));
            }
            return null;
        };
        try (ExecutorService threads = Executors.newFixedThreadPool(3)) {
            for (Future<Void> each : threads.invokeAll(Collections.nCopies(3, sender))) {
                each.get();
            }
        }
        Await.until(() -> database.count("$waits WHERE seq = 0") + database.count("$queue") == 0);
        assertEquals(sent, read.values().stream().sorted().toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void continuingAsNewKeepsWhatIsUnreadAndGivesStepsNewKeys(boolean asStep) throws Exception {
        start();
        Set<String> keys = ConcurrentHashMap.newKeySet();
        scripts.define("charge", () -> String.valueOf(keys.add(Durable.current().idempotencyKey())));
        scripts.define("old", () -> {
            durable.compensate("refund", once("refund"));
            durable.publish("first", item("item"));
            durable.step("charge", repeatable("charge"), Start.after(ofDays(1)));
            return durable.continueAsNew(repeatable("new"));
        });
        scripts.define(
                "new",
                () -> step("mail") + " "
                        + durable.step("charge", repeatable("charge")).join() + " " + item("item") + " "
                        + signal("early"));
        scripts.define("outer", () -> durable.step("inner", repeatable("old")).join());
        Call<String> call = repeatable(asStep ? "outer" : "old");
        durable.submit("id", call.retrying(RetryPolicy.upTo(7)));
        awaitStarts("old", 1);
        String id = asStep ? describe("id").steps().getFirst().status().id() : "id";
        durable.send(id, "item", "1", "tea");
        durable.send(id, "item", "2", "milk");
        durable.signal(id, "early", "yes");
        awaitRest(id, "to continue as new");
        deploy();
        advance(ofDays(1));
        assertEquals("mail done true milk yes", join("id"));
        assertEquals(join("id"), durable.submit("id", call).join());
        assertEquals(2, keys.size());
        assertHas(describe("id").options(), "7 attempts");
        assertEquals(Map.of("first", "\"tea\""), durable.operator().published(id));
        assertEquals(0, database.count("$waits WHERE name LIKE '%refund'"));
    }

    @Test
    void aPublishedValueIsReadWithoutARunAndDoesNotGoBack() throws Exception {
        start();
        List<String> stored = new CopyOnWriteArrayList<>();
        submitParent("order", () -> {
            Durable.current().publish("state", "new");
            stored.addAll(database.sql("SELECT value FROM $waits WHERE kind = 'published'"));
            Durable.current().publish("state", step("pay"));
            return signal("go");
        });
        awaitRest("order", "'go'");
        deploy();
        stored.clear();
        assertEquals(Optional.of("pay done"), durable.query("order", "state", String.class));
        assertRefused("HYP-DUR-015", () -> durable.query("order", "state", Long.class));
        durable.signal("order", "go", "now");
        join("order");
        assertEquals(List.of("\"pay done\""), stored);
    }

    @Test
    void aRestartDoesNotProlongAnAsk() throws Exception {
        start();
        durable.submit("silent", once("silent"), Start.after(FOR_EVER));
        submitParent(
                "asker",
                () -> Durable.current()
                        .ask("silent", "item", "1", "tea", String.class, ofDays(2))
                        .orElse("none"));
        Await.until(() -> database.count("$waits WHERE kind = 'deadline'") == 1);
        deploy();
        advance(ofDays(3));
        assertEquals("none", join("asker"));
    }

    @Test
    void aMessageIsProgressBetweenCrashes() throws Exception {
        start();
        AtomicInteger allowed = new AtomicInteger();
        Semaphore works = new Semaphore(0);
        scripts.define("basket", () -> {
            for (int i = 0; i <= allowed.get(); i++) {
                item("item " + i);
            }
            works.release();
            return new CompletableFuture<String>().get();
        });
        durable.submit("basket", repeatable("basket"), Start.after(ofHours(1)));
        IntStream.range(0, 4).forEach(i -> durable.send("basket", "item", "k" + i, "tea"));
        advance(ofHours(1));
        works.acquire();
        while (allowed.incrementAndGet() < 4) {
            crashAndRestart();
            works.acquire();
            assertEquals(0, describe("basket").crashes());
        }
    }

    @Test
    void aCrashRightAfterAwaitFirstAndReceiveDoesNotParkTheWorkflow() throws Exception {
        start();
        CountDownLatch works = new CountDownLatch(1);
        submitParent("basket", () -> {
            Durable.current().awaitFirst("next", FOR_EVER, Event.message("item"));
            String item = item("item");
            works.await();
            return item;
        });
        awaitRest("basket", "'next'");
        database.sql("CREATE TABLE noted AS SELECT waiting FROM $queue");
        durable.send("basket", "item", "1", "tea");
        Await.until(() -> database.count("$waits WHERE state = 'taken'") == 1);
        runtime.kill(runtime.self().id());
        database.sql("UPDATE $queue SET waiting = (SELECT waiting FROM noted)"); // the worker had not noted more
        works.countDown();
        crashAndRestart();
        assertEquals("tea", join("basket"));
    }
}
