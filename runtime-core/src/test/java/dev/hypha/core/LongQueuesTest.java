package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.Placement;
import dev.hypha.core.internal.frames.IdRing;
import dev.hypha.core.internal.support.Quiet;
import dev.hypha.testkit.internal.Provokes;
import dev.hypha.transport.Endpoint;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The queues and tables of a node at ten times the size that programs usually give them. The tests count operations,
/// because a time would depend on the machine.
@Timeout(120)
class LongQueuesTest {
    private static final int CALLS = 100_000;

    private final FakeTransport.Network network = new FakeTransport.Network();
    private final Node node =
            TestNodes.node("node", new FakeTransport(network), NodeOptions.DEFAULT.withConcurrency(1));

    @AfterEach
    void close() {
        node.kill();
    }

    @Test
    void endingAllEntriesOfATableReadsEachAFewTimes() {
        AtomicLong reads = new AtomicLong();
        BitSet ended = new BitSet();
        record Entry(int id, BitSet ended, AtomicLong reads) implements IdRing.Entry {
            @Override
            public boolean isUnder(IdRing<?> ring, long asked) {
                reads.incrementAndGet();
                return asked == id && !ended.get(id);
            }

            @Override
            public long idIn(IdRing<?> ring) {
                return id;
            }
        }
        IdRing<Entry> ring = new IdRing<>();
        IntStream.range(0, CALLS).forEach(id -> ring.put(id, new Entry(id, ended, reads)));
        List<Entry> all = new ArrayList<>(ring.all());
        reads.set(0);
        for (Entry each : all) { // in their order, as calls end
            assertFalse(ring.isEmpty());
            ended.set(each.id());
        }
        assertTrue(ring.isEmpty());
        assertTrue(reads.get() < 5L * CALLS, reads + " reads");
    }

    @Test
    void everyCallThatWaitsForNodesIsWokenOnce() {
        Destinations destinations = node.parts().routing().destinations();
        AtomicInteger woken = new AtomicInteger();
        for (int i = 0; i < CALLS; i++) {
            destinations.whenChanged(woken::incrementAndGet, TimeUnit.HOURS.toNanos(1));
        }
        destinations.changed();
        destinations.changed();
        assertEquals(CALLS, woken.get());
    }

    @Test
    @Tag("large")
    void theQueueOfALostCallerIsEmptiedWhileSlotsBecomeFree() throws InterruptedException {
        Node caller = TestNodes.node("caller", new FakeTransport(network), NodeOptions.DEFAULT);
        caller.peers().add(node.listen(new Endpoint.Memory("long-queue")));
        assertTrue(caller.peers().awaitConnected(ChannelFixture.WAIT));
        Call<Void> call = TestFunctionsCalls.sleep(600_000).on(Placement.onNode(node.id()));
        for (int i = 0; i < CALLS / 2; i++) {
            var unusedHandle = caller.spawn(call);
        }
        NodeQueue queue = node.parts().executions().queue();
        assertTrue(Quiet.await(ChannelFixture.WAIT, () -> queue.waiting() == CALLS / 2 - 1));
        caller.kill();
        assertTrue(Node.awaitQuiet(List.of(node), ChannelFixture.WAIT));
        assertEquals(3, node.spawn(TestFunctionsCalls.add(1, 2)).join());
    }

    @Test
    @Provokes({"StackOverflowError", "OutOfMemoryError: for a moment"})
    void timersGoOnAfterErrors() throws InterruptedException {
        CountDownLatch ticks = new CountDownLatch(4);
        CountDownLatch once = new CountDownLatch(2);
        node.parts().base().timers().everyMillis(1, () -> {
            ticks.countDown();
            if (ticks.getCount() > 0) { // the last does not throw, or its error could be recorded after this class
                throw new StackOverflowError();
            }
        });
        var unusedTimer = node.parts().base().timers().afterMillis(1, () -> {
            once.countDown();
            if (once.getCount() > 0) {
                throw new OutOfMemoryError("for a moment");
            }
        });
        ticks.await();
        once.await();
    }
}
