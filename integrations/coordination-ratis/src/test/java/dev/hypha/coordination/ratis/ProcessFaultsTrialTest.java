package dev.hypha.coordination.ratis;

import static dev.hypha.testkit.coordination.Eventually.await;
import static dev.hypha.testkit.internal.Trial.size;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.EventBus;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.TopicStatistics;
import dev.hypha.coordination.Versioned;
import dev.hypha.coordination.Write;
import dev.hypha.coordination.internal.net.Message;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Entry;
import dev.hypha.testkit.internal.Trial;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Processes are paused and killed.
@Tag("trial")
@Tag("long")
@Tag("timed")
class ProcessFaultsTrialTest extends ThreeProcesses {

    @Test
    void pausedHolderIsFenced() throws Exception {
        // Each holder has a lock of its own, so that ten pauses of 15 s pass at once.
        List<String> holders = IntStream.range(0, size(1, 10))
                .mapToObj(i -> "client-paused-" + i)
                .toList();
        for (String holder : holders) {
            nodes.start(holder);
        }
        int rounds = size(2, 10);
        for (int round = 0; round < rounds; round++) {
            Map<String, Long> tokens = new HashMap<>();
            for (String holder : holders) {
                tokens.put(holder, Long.parseLong(nodes.ask(holder, "lock " + holder + " " + size(1, 5))));
                nodes.pause(holder);
            }
            Thread.sleep(size(0, 15_000));
            for (String holder : holders) {
                takeOverFrom(holder, tokens.get(holder));
            }
        }
        for (String holder : holders) {
            assertEquals(
                    10L * rounds,
                    client.registers(holder, Long.class)
                            .get("count")
                            .orElseThrow()
                            .value());
            nodes.kill(holder);
        }
    }

    private void takeOverFrom(String paused, long token) throws Exception {
        Registers<Long> counts = client.registers(paused, Long.class);
        try (Hold hold = client.lock(paused, MINUTE, MINUTE)) {
            assertTrue(hold.token() > token);
            counts.put("count", counts.get("count").map(Versioned::value).orElse(0L) + 10, hold.condition());
            nodes.resume(paused);
            assertEquals("false", nodes.ask(paused, "valid"));
            assertEquals("NOT_HELD", nodes.ask(paused, "write"));
        }
    }

    @Test
    void killedHolderIsSucceededEvenIfItLed() throws Exception {
        String leader = leader();
        long token = Long.parseLong(nodes.ask(leader, "lock killed " + size(1, 5)));
        nodes.kill(leader);
        try (Hold hold = Trial.within(6, "the next waiter holds", () -> client.lock("killed", MINUTE, MINUTE))) {
            assertTrue(hold.token() > token);
        }
        nodes.start(leader);
    }

    @Test
    void heldLockSurvivesKilledLeaders() throws Exception {
        try (Hold hold = client.lock("survivor", Duration.ofSeconds(size(20, 10)), MINUTE)) {
            for (int i = 0; i < size(1, 10); i++) {
                replaceLeader();
                assertTrue(hold.valid());
                client.registers("survivor", Integer.class).put("round", i, hold.condition());
            }
        }
    }

    @Test
    void noQuorumFailsCallsAndEndsHolds() throws Exception {
        List<String> followers = followers();
        CountDownLatch lost = new CountDownLatch(1);
        client.lock("quorum", Duration.ofSeconds(2), MINUTE).onLost(lost::countDown);
        Registers<Long> hurried = client.within(Duration.ofMillis(500)).registers("quorum", Long.class);
        client.registers("quorum", Long.class).get("key"); // Ratis itself would now answer reads without asking
        nodes.kill(followers.get(0), followers.get(1));
        Future<Double> cpu = Threads.inBackground(() -> {
            double atFirst = nodes.cpuPercent();
            Thread.sleep(size(0, 65_000)); // pauses between attempts to connect grow meanwhile
            return Math.max(atFirst, nodes.cpuPercent());
        });
        long longest = 0;
        do {
            for (Callable<?> call : List.<Callable<?>>of(() -> hurried.get("key"), () -> hurried.put("key", 1L))) {
                long begun = System.nanoTime();
                assertEquals(
                        CoordinationException.Kind.UNAVAILABLE,
                        assertThrows(CoordinationException.class, call::call).kind());
                longest = Math.max(longest, System.nanoTime() - begun);
            }
        } while (!cpu.isDone());
        lost.await();
        assertFalse(client.within(Duration.ofMillis(500)).check().consistent());
        nodes.start(followers.get(0));
        Trial.within(10, "service is back", this::write);
        assertTrue(client.check()
                .groups()
                .getFirst()
                .problems()
                .toString()
                .contains("node " + followers.get(1) + " could not compute"));
        nodes.start(followers.get(1));
        Trial.limit("seconds until the slowest call fails", longest / 1e9, 1);
        Trial.limit("percent of a core without a quorum", cpu.get(), 5);
    }

    @Test
    void incrementsCountOnce() throws Exception {
        Registers<Long> counts = client.registers("once", Long.class);
        int total = size(200, 10_000);
        int kills = size(2, 20);
        Write first = counts.putting("count", 1L, Condition.always());
        await(() -> sendAs(1, first) && counts.get("count").isPresent());
        long sentAt = System.nanoTime();
        for (int round = 0; round < kills; round++) {
            int share = total / kills - (round == 0 ? 1 : 0);
            long before = counts.get("count").orElseThrow().value();
            String unusedLeader = leader();
            Future<?> increments = Threads.inBackground(() -> {
                Threads.inParallel(share, 2, _ -> counts.update("count", count -> count.orElseThrow() + 1));
                return true;
            });
            await(() -> counts.get("count").orElseThrow().value() > before + 10);
            replaceLeader();
            increments.get();
            if (round == 0) {
                purge(leader());
            }
        }
        Thread.sleep(Duration.ofSeconds(size(0, 70)).minusNanos(System.nanoTime() - sentAt));
        await(() -> sendAs(1, first)
                && sendAs(2, counts.putting("repeated", 1L, Condition.always()))
                && counts.get("repeated").isPresent());
        assertEquals(total, counts.get("count").orElseThrow().value());
    }

    /// Sends a write as a client does that has never received an answer.
    private boolean sendAs(long sequence, Write write) throws Exception {
        Request request = new Request.ToGroup(
                0,
                new Request.Propose(new Entry.Origin(42, sequence, 1), new Command.Transaction(List.of(write)), false));
        return runtime.services()
                .send("coordination", new NodeId(leader()), Message.CODEC.encode(new Message.Ask(0, request)));
    }

    @Test
    void stoppedSubscriberDelaysNobodyAndReceivesAgain() throws Exception {
        nodes.start("client-stopped");
        nodes.ask("client-stopped", "subscribe");
        nodes.ask("a", "subscribe");
        EventBus bus = client.events();
        AtomicLong sent = new AtomicLong();
        for (String subscriber : List.of("a", "client-stopped")) {
            awaitEvent(subscriber, sent);
        }
        nodes.pause("client-stopped");
        long slowest = 0;
        for (int round = 0; round < size(12, 60); round++) {
            long begun = System.nanoTime();
            IntStream.range(0, 1000).forEach(_ -> bus.publish(TrialNode.TOPIC, sent.incrementAndGet()));
            await(() -> nodes.ask("a", "event"), sent.toString()::equals);
            slowest = Math.max(slowest, System.nanoTime() - begun);
            Thread.sleep(size(20, 1000));
        }
        nodes.resume("client-stopped");
        awaitEvent("client-stopped", sent);
        TopicStatistics books = await(() -> bus.statistics().getFirst(), it -> it.waiting() == 0);
        assertTrue(books.dropped() > 0 && books.published() == books.delivered() + books.dropped(), books::toString);
        nodes.kill("client-stopped");
        Trial.limit("seconds for 1,000 events beside a stopped subscriber", slowest / 1e9, 1);
    }

    private void awaitEvent(String subscriber, AtomicLong sent) throws Exception {
        long before = sent.get();
        await(() -> {
            client.events().publish(TrialNode.TOPIC, sent.incrementAndGet());
            return Long.parseLong(nodes.ask(subscriber, "event")) > before;
        });
    }
}
