package dev.hypha.local;

import static dev.hypha.local.Placing.A;
import static dev.hypha.local.Placing.B;
import static dev.hypha.local.Placing.client;
import static dev.hypha.local.Placing.failure;
import static dev.hypha.local.Placing.running;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.Strategy;
import dev.hypha.Taint;
import dev.hypha.testkit.internal.Await;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Taints that end calls which already run.
@Timeout(60)
class EvictionTest {
    private static final Taint OTHER = Taint.noExecute("other");

    @ParameterizedTest
    @EnumSource
    void noExecuteEvictsWhatRunsAndWhatWaits(LocalTransport transport) throws InterruptedException {
        try (LocalRuntime runtime = client().node("a", node -> node.concurrency(1))
                .node("b")
                .transport(transport)
                .start()) {
            String gate = "evict-" + transport;
            Placement onA = Placement.onNode(A);
            JoinHandle<String> runs = runtime.spawn(WorkCalls.waitAt(gate).on(onA));
            Work.arrival(gate).await();
            JoinHandle<String> waits = runtime.spawn(WorkCalls.where().on(Placement.ANY.by(Strategy.near("a"))));
            Await.until(() -> runtime.tasks(A).size() == 2);
            runtime.taint(A, Taint.noExecute("broken"));
            Failure.Evicted evicted = assertInstanceOf(Failure.Evicted.class, failure(runs));
            assertEquals(A, evicted.node());
            assertEquals("node a has the taint broken:NoExecute, which the call does not tolerate", evicted.reason());
            assertEquals("b", waits.join());
            assertInstanceOf(
                    Failure.Unplaceable.class,
                    failure(runtime.spawn(WorkCalls.where().on(onA))));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void evictedIdempotentCallRunsElsewhere(boolean remote) throws InterruptedException {
        try (LocalRuntime runtime = LocalRuntime.builder().node("a").node("b").start()) {
            String gate = "evict-again-" + remote;
            JoinHandle<String> moved = runtime.node(remote ? B : A)
                    .spawn(WorkCalls.waitAtAgain(gate)
                            .on(Placement.ANY.by(Strategy.near("a")))
                            .retrying(RetryPolicy.upTo(2)));
            Await.until(() -> running(runtime, A) == 1);
            runtime.taint(A, Taint.noExecute("broken"));
            Await.until(() -> running(runtime, B) == 1);
            Work.gate(gate).countDown();
            assertEquals("b", moved.join());
        }
    }

    @Test
    void toleratedTaintEvictsWhenItsTimeIsUp() throws InterruptedException {
        try (LocalRuntime runtime = client().node("a").start()) {
            Placement anyway = Placement.onNode(A);
            JoinHandle<String> soon = runtime.spawn(
                    WorkCalls.waitAt("evict-soon").on(anyway.tolerating("broken", Duration.ofMillis(30))));
            JoinHandle<String> never =
                    runtime.spawn(WorkCalls.waitAt("evict-soon").on(anyway.tolerating("broken")));
            JoinHandle<String> later =
                    runtime.spawn(WorkCalls.waitAt("evict-soon").on(anyway.tolerating("broken", Duration.ofHours(1))));
            Await.until(() -> running(runtime, A) == 3);
            runtime.taint(A, Taint.noExecute("broken"));
            assertInstanceOf(Failure.Evicted.class, failure(soon));
            // a call that arrives when the taint already exists has its full time too
            JoinHandle<String> guest = runtime.spawn(
                    WorkCalls.waitAt("evict-guest").on(anyway.tolerating("broken", Duration.ofSeconds(1))));
            assertInstanceOf(Failure.Evicted.class, failure(guest));
            assertFalse(never.isDone() || later.isDone());
            Work.gate("evict-soon").countDown();
            assertEquals("a", never.join());
            assertEquals("a", later.join());
        }
    }

    @Test
    void taintThatGoesAwayInTimeEvictsNobody() throws InterruptedException {
        try (LocalRuntime runtime = client().node("a").start()) {
            Placement stay = Placement.onNode(A).tolerating("other").tolerating("broken", Duration.ofSeconds(1));
            Placement witness = Placement.onNode(A).tolerating("broken").tolerating("other", Duration.ofSeconds(1));
            JoinHandle<String> stays =
                    runtime.spawn(WorkCalls.waitAt("evict-not").on(stay));
            JoinHandle<String> goes =
                    runtime.spawn(WorkCalls.waitAt("evict-not").on(witness));
            Await.until(() -> running(runtime, A) == 2);
            runtime.taint(A, Taint.noSchedule("broken"), new Taint("broken", "soon", Taint.Effect.NO_EXECUTE), OTHER);
            // the timer of the call that stays is cancelled; the one of the second call continues, and
            // does not run earlier
            runtime.taint(A, OTHER);
            assertInstanceOf(Failure.Evicted.class, failure(goes));
            assertFalse(stays.isDone());
            Work.gate("evict-not").countDown();
            assertEquals("a", stays.join());
        }
    }
}
