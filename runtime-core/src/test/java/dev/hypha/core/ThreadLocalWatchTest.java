package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.JoinHandle;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.Threads;
import dev.hypha.testkit.internal.Await;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The warning for a function that builds the value of a `ThreadLocal` in each call.
@Timeout(60)
class ThreadLocalWatchTest {
    private static final Semaphore BUILT = new Semaphore(0);
    private static final ThreadLocal<String> PARSER = ThreadLocal.withInitial(() -> {
        BUILT.acquireUninterruptibly();
        return "parser";
    });

    @DistributedFunction
    static String parse() {
        return PARSER.get();
    }

    @DistributedFunction(threads = Threads.POOLED)
    static String parsePooled() {
        return PARSER.get();
    }

    @Test
    void morePooledThreadsThanProcessorsGetOneWarningThatNamesTheLimit() throws InterruptedException {
        try (LogLines log = new LogLines();
                Node node =
                        TestNodes.node("worker", new FakeTransport(new FakeTransport.Network()), NodeOptions.DEFAULT)) {
            int count = 8 + Runtime.getRuntime().availableProcessors();
            List<JoinHandle<String>> calls = IntStream.range(0, count)
                    .mapToObj(_ -> node.spawn(ThreadLocalWatchTestCalls.parsePooled()))
                    .toList();
            Await.until(() -> !log.with("declare maxPerNode").isEmpty());
            BUILT.release(count);
            for (JoinHandle<String> each : calls) {
                each.join();
            }
            BUILT.drainPermits(); // some threads may have run two calls
            assertEquals(1, log.with("HYP-RUN-020").size());
        }
    }

    @Test
    void manyCallsGetOneWarningAndOneSlowCallGetsNone() throws InterruptedException {
        try (LogLines log = new LogLines();
                Node node =
                        TestNodes.node("worker", new FakeTransport(new FakeTransport.Network()), NodeOptions.DEFAULT)) {
            node.parts().base().timers().close(); // so that only this test looks
            ThreadLocalWatch watch =
                    new ThreadLocalWatch(node.id(), node.parts().executions());
            sample(node, watch, 64);
            assertEquals(List.of(), log.with("HYP-RUN-020"));
            for (int i = 0; i < 70; i++) {
                sample(node, watch, 1);
            }
            Await.until(() -> !log.with("HYP-RUN-020").isEmpty());
            assertEquals(1, log.with("threads = POOLED").size());
        }
    }

    private static void sample(Node node, ThreadLocalWatch watch, int looks) throws InterruptedException {
        JoinHandle<String> call = node.spawn(ThreadLocalWatchTestCalls.parse());
        Await.until(BUILT::hasQueuedThreads);
        for (int i = 0; i < looks; i++) {
            watch.look();
        }
        BUILT.release();
        call.join();
    }
}
