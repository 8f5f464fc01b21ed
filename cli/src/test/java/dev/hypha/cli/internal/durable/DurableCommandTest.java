package dev.hypha.cli.internal.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cli.LiveCluster;
import dev.hypha.cli.LiveCluster.Said;
import dev.hypha.durable.Durable;
import dev.hypha.durable.Message;
import dev.hypha.durable.Submitted;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class DurableCommandTest {
    private static final AtomicBoolean IS_BROKEN = new AtomicBoolean(true);
    private static final String FUNCTION = DurableCommandTest.class.getName() + ".approve";

    @TempDir
    Path folder;

    @DistributedFunction(idempotent = true)
    static String approve(int order) throws InterruptedException {
        Durable durable = Durable.current();
        durable.step("check", DurableCommandTestCalls.check(order)).join();
        return durable.await("answer", String.class, Duration.ofDays(1)).orElseThrow();
    }

    @DistributedFunction(idempotent = true)
    static void check(int order) {
        if (IS_BROKEN.get()) {
            throw new IllegalStateException("order " + order + " is \u001b[2J wrong");
        }
    }

    @DistributedFunction(idempotent = true)
    static void till() throws InterruptedException {
        Durable durable = Durable.current();
        Message<BigDecimal> paid = durable.nextMessage("first", "pay", BigDecimal.class, Duration.ofDays(1))
                .orElseThrow();
        durable.publish("sum", paid.value());
        paid.reply("thanks");
    }

    private static void assertAskedAndQueried(LiveCluster cluster, Durable durable) throws Exception {
        durable.submit("till", DurableCommandTestCalls.till());
        assertSaid(1, cluster.as("viewer", "durable", "query", "till", "sum"), "has not published 'sum'");
        assertSaid(1, cluster.as("viewer", "durable", "ask", "till", "pay", "1", "--message-key=a"), "HYP-AUTH-001");
        assertSaid(1, cluster.as("admin", "durable", "ask", "till", "pay", "much", "--message-key=a"), "HYP-DUR-030");
        assertSaid(
                1,
                cluster.as("admin", "durable", "ask", "till", "tip", "1", "--message-key=a", "--reply-timeout=1ms"),
                "ask again");
        assertSaid(0, cluster.as("admin", "durable", "ask", "till", "pay", "12.50", "--message-key=b"), "\"thanks\"");
        assertSaid(0, cluster.as("viewer", "durable", "query", "till", "sum"), "12.50");
        assertSaid(0, cluster.as("viewer", "durable", "query", "till", "-o", "json"), "\"sum\" : 12.50");
        assertSaid(0, cluster.as("viewer", "durable", "timeline", "till"), "tip/a", "unread", "refused", "replied");
    }

    private void assertFoundAndSelected(LiveCluster cluster, Submitted<String> second) throws Exception {
        assertSaid(0, cluster.as("viewer", "durable", "ls", "--steps-of=order/2", "--since=1h"), "/check");
        assertSaid(0, cluster.as("viewer", "durable", "ls", "--until=1h"), "no durable call fits");
        assertSaid(2, cluster.as("viewer", "durable", "ls", "--since=today"), "neither an age");
        assertSaid(1, cluster.as("viewer", "durable", "retry", "--failed"), "retried 0 calls", "HYP-AUTH-001");
        String file = folder.resolve("selection").toString();
        assertSaid(
                0,
                cluster.as("admin", "durable", "retry", "--failed", "--failure=ORDER 2", "--save-selection", file),
                "selected 1 call;");
        assertSaid(1, cluster.as("admin", "durable", "cancel", "--selection", file), "made for the order retry");
        assertSaid(0, cluster.as("admin", "durable", "retry", "--selection", file), "retried order/2");
        second.outcome();
        assertSaid(0, cluster.as("admin", "durable", "retry", "--selection", file), "retried 0 calls; skipped 1");
    }

    private static void assertSaid(int code, Said said, String... parts) {
        assertEquals(code, said.code(), said::toString);
        for (String part : parts) {
            assertTrue((said.out() + said.err()).contains(part), () -> part + " in " + said);
        }
        assertFalse(said.out().contains("\u001b"), said::toString);
    }

    @Test
    void anOperatorFindsFailedCallsRunsThemAgainAndAnswersThem() throws Exception {
        Path store = folder.resolve("calls.db");
        try (LiveCluster cluster = new LiveCluster(folder, """
                rules:
                  - {name: all, effect: allow, principals: ["spiffe://shop/client/admin", "spiffe://shop/node/*"], functions: ["*"],
                     permissions: [call, cancel, read-state, administer]}
                  - {name: look, effect: allow, principals: ["spiffe://shop/client/viewer"], permissions: [read-state]}
                """)) {
            Durable durable = Durable.of(cluster.node("a", "durable: {path: '" + store + "', lease: 1m}"));
            cluster.issueClient("admin");
            cluster.issueClient("viewer");
            assertSaid(0, cluster.as("viewer", "durable", "ls"), "no durable calls");
            Submitted<String> first = durable.submit("order/1'; --", DurableCommandTestCalls.approve(1));
            Submitted<String> second = durable.submit("order/2", DurableCommandTestCalls.approve(2));
            first.outcome();
            second.outcome();

            assertSaid(
                    0,
                    cluster.as("viewer", "durable", "ls", "--state=failed", "--limit=1"),
                    "order/2",
                    "There are more");
            assertSaid(
                    0,
                    cluster.as("viewer", "durable", "describe", "order/2"),
                    "check",
                    "order 2 is",
                    "at " + getClass().getName());
            assertSaid(1, cluster.as("viewer", "durable", "describe", "order/3"), "there is no durable call 'order/3'");
            assertSaid(1, cluster.as("viewer", "durable", "retry", "order/2"), "retried 0 calls");
            assertSaid(2, cluster.as("admin", "durable", "retry"), "--failed");
            assertFoundAndSelected(cluster, second);

            IS_BROKEN.set(false);
            assertSaid(
                    0,
                    cluster.as("admin", "durable", "pause", "approve"),
                    "check that this is the function's whole name");
            assertSaid(0, cluster.as("admin", "durable", "pause", FUNCTION), FUNCTION);
            assertSaid(0, cluster.as("admin", "durable", "retry", "--failed", "--prefix=order/"), "retried 2 calls");
            assertSaid(0, cluster.as("admin", "durable", "ls", "--function", FUNCTION), "queued", "paused");
            assertSaid(0, cluster.as("admin", "durable", "cancel", "order/2"), "cancelled order/2");
            assertSaid(0, cluster.as("admin", "durable", "resume"), "nothing is paused");
            assertSaid(0, cluster.as("admin", "durable", "signal", first.id(), "answer", "007", "--text"), "sent");
            assertEquals("007", first.join());
            assertSaid(1, cluster.as("admin", "durable", "signal", first.id(), "answer", "late"), "not sent");
            assertSaid(0, cluster.as("viewer", "durable", "timeline", first.id()), "check", "answer");
            assertSaid(0, cluster.run("durable", "schema"), "CREATE TABLE");
            assertAskedAndQueried(cluster, durable);
            assertSaid(1, cluster.as("admin", "durable", "delete", "order/3", "order/2"), "deleted order/2", "order/3");

            assertSaid(
                    0,
                    cluster.run("durable", "ls", "--path", store.toString(), "-o", "json"),
                    "\"state\" : \"succeeded\"");
            assertSaid(0, cluster.run("durable", "status", "--path", store.toString()), "workers");
            assertSaid(
                    2,
                    cluster.run(
                            "durable",
                            "status",
                            "--path",
                            folder.resolve("other.db").toString()),
                    "there is no file");
        }
    }
}
