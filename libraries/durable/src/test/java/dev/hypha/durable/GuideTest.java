package dev.hypha.durable;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Outcome;
import dev.hypha.RetryPolicy;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.internal.TestClock;
import dev.hypha.local.LocalRuntime;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The examples of the guides to durable calls and workflows are those that run here.
@Timeout(180)
class GuideTest {
    record Order(int id, String tenant) {}

    record Bill(int cents) {}

    record Approval(String by) {}

    @TempDir
    Path folder;

    @DistributedFunction(idempotent = true)
    static String refund(Order order) throws InterruptedException {
        Durable durable = Durable.current();
        Bill bill = durable.step("bill", BillingCalls.bill(order)).join();
        durable.sleep("cooling-off", ofDays(14));
        Optional<Approval> approval = durable.await("approval", Approval.class, ofDays(2));
        return approval.isEmpty()
                ? "expired"
                : durable.step("pay", BillingCalls.payBack(bill)).join();
    }

    @DistributedFunction(idempotent = true)
    static String remind(Instant deadline) throws InterruptedException {
        Durable durable = Durable.current();
        Random jitter = durable.random("jitter");
        for (int turn = 0; durable.now("deadline").isBefore(deadline); turn++) {
            if (durable.await("paid " + turn, Boolean.class, ofHours(24 + jitter.nextInt(4)))
                    .isPresent()) {
                return "paid";
            }
        }
        return "overdue";
    }

    static boolean isPaid(Durable durable, int cents) throws InterruptedException {
        Event payment = Event.message("payment"); // from durable.send(id, "payment", transferNumber, 2_500)
        for (int i = 0, paid = 0; paid < cents; i++) {
            Optional<Event> first = durable.awaitFirst("next " + i, ofDays(30), payment, Event.signal("withdrawn"));
            if (!first.equals(Optional.of(payment))) {
                return false;
            }
            paid += durable.receive("payment " + i, "payment", Integer.class, Duration.ZERO)
                    .orElseThrow();
        }
        return true;
    }

    static void sell(Durable durable, Call<Void> charge, Call<Void> refund, Call<Void> ship)
            throws InterruptedException {
        durable.compensate("refund", refund.retrying(RetryPolicy.during(ofDays(3))));
        durable.step("charge", charge).join();
        var _ = durable.await("packed", Boolean.class, ofDays(14)).orElseThrow();
        durable.refuseCancel();
        durable.step("ship", ship).join();
    }

    @DistributedFunction(idempotent = true)
    static boolean purchase(Order order) throws InterruptedException {
        Call<Void> any = MailCalls.remind(order);
        sell(Durable.current(), any, any, any);
        return isPaid(Durable.current(), 5_000);
    }

    @Test
    void theExamplesRun() throws Exception {
        Path file = folder.resolve("shop.db");
        Order order = new Order(17, "acme");
        try (LocalRuntime runtime = LocalRuntime.start()) {
            Durable durable = Durable.start(runtime, DurableOptions.sqlite(file));
            Submitted<Bill> bill =
                    durable.submit("bill/17", BillingCalls.bill(order).retrying(RetryPolicy.upTo(5)));
            Bill now = bill.join();

            // later, from any process
            Bill later = durable.find("bill/17", Bill.class).orElseThrow().join();
            assertEquals(now, later);
            durable.submit(
                    "bill/18",
                    BillingCalls.bill(order)
                            .within(ofSeconds(30))
                            .retrying(RetryPolicy.during(ofDays(3)).evenAfterTimeout()));

            Submitted<Boolean> purchase = durable.submit("purchase", GuideTestCalls.purchase(order));
            durable.signal("purchase", "packed", true);
            List.of("1", "2").forEach(transfer -> durable.send("purchase", "payment", transfer, 2_500));
            assertTrue(purchase.join());

            try (Connection connection = TestDatabase.sqlite(file).source().getConnection()) {
                connection.setAutoCommit(false);
                insert(connection, order);
                durable.in(connection).submit("bill/" + order.id(), BillingCalls.bill(order));
                connection.commit();
            }

            durable.submit(
                    "remind/17", MailCalls.remind(order), Start.after(ofDays(3)).notAfter(ofHours(6)));
            durable.schedule("nightly", Cron.of("30 2 * * *", ZoneId.of("Europe/Berlin")), BillingCalls.close());

            durable.limit("mail", Limit.running(2).starts(10, ofSeconds(1)));
            durable.submit("mail/17", MailCalls.remind(order), Start.NOW.limitedBy("mail", order.tenant()));

            Submitted<String> refund = durable.submit("refund/17", GuideTestCalls.refund(order));
            durable.signal("refund/17", "approval", new Approval("ann"));
            Await.until(() -> refund.status().reason().contains("cooling-off"));
            TestClock.advance(file, ofDays(14));
            assertEquals("paid 1700", refund.join());

            Submitted<Void> reminder = durable.find("remind/17", Void.class).orElseThrow();
            assertInstanceOf(Outcome.Failed.class, reminder.outcome());
            DurableOperator operator = durable.operator();
            for (CallStatus call :
                    operator.list(CallQuery.ALL.in(CallState.FAILED)).calls()) {
                System.out.println(call.id() + ": " + call.reason());
                try {
                    operator.retry(call.id());
                } catch (DurableException refused) { // such as HYP-DUR-022: look at it, and decide on forceRetry
                    System.out.println(refused.getMessage());
                }
            }
            assertNull(reminder.join());
        }
    }

    @Test
    void theWrongExampleIsBlockedByItsReplayAndTheRightOneIsNot() throws Exception {
        try (LocalRuntime runtime = LocalRuntime.start()) {
            Durable durable = Durable.start(
                    runtime, DurableOptions.sqlite(folder.resolve("shop.db")).waitingBytes(0));
            Submitted<Integer> wrong = durable.submit("wrong", ShopCalls.wrong("tea"));
            Submitted<Integer> right = durable.submit("right", ShopCalls.right("tea"));
            Await.until(() -> right.status().reason().contains("'delivery'"));
            Await.until(() -> wrong.status().reason().matches(".*('delivery'|is blocked).*"));
            TestClock.advance(runtime, ofDays(3));

            assertTrue(right.join() >= 500);
            Await.until(() -> wrong.status().reason().contains("the step 'charge' is stored as"));
        }
    }

    private static void insert(Connection connection, Order order) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE orders AS SELECT " + order.id() + " AS id");
        }
    }

    @Test
    void aReminderEndsAtItsDeadline() throws Exception {
        try (LocalRuntime runtime =
                LocalRuntime.builder().functions(new GuideTestCatalogue()).start()) {
            Durable durable = Durable.start(runtime, DurableOptions.sqlite(folder.resolve("calls.db")));
            durable.submit("late", GuideTestCalls.remind(Instant.EPOCH));
            durable.submit("early", GuideTestCalls.remind(Instant.parse("2999-01-01T00:00:00Z")));
            durable.signal("early", "paid 0", true);

            assertEquals(
                    "overdue", durable.find("late", String.class).orElseThrow().join());
            assertEquals(
                    "paid", durable.find("early", String.class).orElseThrow().join());
        }
    }

    @Test
    void theGuideShowsOnlyThese() throws IOException {
        StringBuilder files = new StringBuilder();
        for (String name :
                List.of("GuideTest", "Shop", "Bank", "MessagesTest", "ChangedCodeTest", "ProgressTimeoutTest")) {
            files.append(Files.readString(Path.of("src/test/java/dev/hypha/durable", name + ".java")));
        }
        String source = files.toString().replaceAll("\\s", "");
        List<String> examples = Pattern.compile("(?s)```java\n(.*?)```")
                .matcher(Files.readString(Checkout.file("docs/durable.md"))
                        + Files.readString(Checkout.file("docs/workflows.md"))
                        + Files.readString(Checkout.file("docs/sagas.md"))
                        + Files.readString(Checkout.file("docs/workflow-changes.md")))
                .results()
                .map(found -> found.group(1))
                .toList();
        assertFalse(examples.isEmpty());
        examples.forEach(each -> assertTrue(source.contains(each.replaceAll("\\s", "")), each));
    }
}
