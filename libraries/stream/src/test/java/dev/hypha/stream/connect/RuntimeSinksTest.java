package dev.hypha.stream.connect;

import static dev.hypha.testkit.coordination.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Topic;
import dev.hypha.local.LocalRuntime;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.View;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class RuntimeSinksTest {
    private static final Generator<View> VIEWS =
            Generator.of(number -> View.of("/", number, number)).limit(20);
    private static final Semaphore GATE = new Semaphore(0);
    private static final Queue<NodeId> STARTED = new ConcurrentLinkedQueue<>();
    private static final Set<Long> GREETED = ConcurrentHashMap.newKeySet();

    @DistributedFunction
    static boolean greet(long user) throws InterruptedException {
        if (user < 0) {
            throw new IllegalStateException("no such user");
        }
        STARTED.add(TaskContext.current().runtime().self().id());
        GATE.acquire();
        return GREETED.add(user);
    }

    @Test
    void callsAreBoundedAndThoseOfALostNodeAreRepeated() throws Exception {
        AtomicInteger made = new AtomicInteger();
        FunctionSink<View> sink = FunctionSink.calling(view -> RuntimeSinksTestCalls.greet(view.user())
                .on(Placement.onNode(new NodeId(made.incrementAndGet() <= 3 ? "b" : "a"))));
        try (LocalRuntime runtime = LocalRuntime.builder()
                        .node("a", _ -> {})
                        .node("b", _ -> {})
                        .start();
                RunningStream job = ConnectorsTest.copy(VIEWS, sink.concurrency(3))
                        .runtime(runtime)
                        .start()) {
            await(() -> STARTED.size() >= 3);
            assertEquals(3, made.get());
            runtime.kill(new NodeId("b"));
            await(() -> STARTED.size() >= 6);
            GATE.release(100);
            job.join();
            assertEquals(20, GREETED.size());
            assertEquals(20, Collections.frequency(STARTED, new NodeId("a")));
        }
    }

    @Test
    void aFunctionThatThrowsEndsTheJob() {
        try (LocalRuntime runtime = LocalRuntime.start()) {
            ConnectorsTest.assertFails(
                    "no such user",
                    ConnectorsTest.copy(VIEWS, FunctionSink.calling(_ -> RuntimeSinksTestCalls.greet(-1)))
                            .runtime(runtime));
        }
    }

    @Test
    void subscribersGetTheResults() throws Exception {
        Queue<Long> users = new ConcurrentLinkedQueue<>();
        try (LocalRuntime runtime = LocalRuntime.start();
                var _ = Coordination.of(runtime)
                        .events()
                        .subscribe(Topic.everyone("views", View.class), view -> users.add(view.user()));
                RunningStream job = ConnectorsTest.copy(VIEWS, TopicSink.to("views"))
                        .runtime(runtime)
                        .start()) {
            job.join();
            await(() -> List.copyOf(users), LongStream.range(0, 20).boxed().toList()::equals);
        }
    }

    @Test
    void aJobWithoutANodeSaysSo() {
        ConnectorsTest.assertFails("StreamJob.runtime", ConnectorsTest.copy(VIEWS, TopicSink.to("views")));
    }
}
