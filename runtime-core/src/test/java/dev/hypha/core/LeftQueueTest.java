package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.JoinHandle;
import dev.hypha.core.internal.support.Quiet;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Calls that have left the queue of a node whose slots are taken for a long time.
class LeftQueueTest {
    private static final int CALLS = 20_000;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, -1})
    void theyTakeNoMemory(int priority) throws InterruptedException {
        String holder = "holder of priority " + priority;
        try (Node node = TestNodes.node(
                "node", new FakeTransport(new FakeTransport.Network()), NodeOptions.DEFAULT.withConcurrency(1))) {
            JoinHandle<Void> held = node.spawn(HeldFunctionsCalls.hold(holder));
            assertTrue(Quiet.await(ChannelFixture.WAIT, () -> HeldFunctions.RUNS.containsKey(holder)));
            List<WeakReference<JoinHandle<Void>>> left = new ArrayList<>();
            for (int i = 0; i < CALLS; i++) {
                JoinHandle<Void> waiting =
                        node.spawn(HeldFunctionsCalls.hold("never").priority(priority));
                waiting.cancel();
                left.add(new WeakReference<>(waiting));
            }
            assertTrue(
                    Quiet.await(ChannelFixture.WAIT, () -> {
                        System.gc();
                        left.removeIf(each -> each.get() == null);
                        return left.size() < CALLS / 4;
                    }),
                    () -> left.size() + " of " + CALLS + " calls are kept that have ended");
            HeldFunctions.gate(holder).countDown();
            assertTrue(held.outcome(ChannelFixture.WAIT).isPresent());
        }
    }
}
