package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.Provokes;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What a function can do to the whole process of a worker, which only a separate JVM can show.
@Timeout(120)
@Tag("process")
class HarmfulFunctionsTest {
    private static final Placement WORKER = Placement.onNode(new NodeId("worker"));

    private static JvmCommand worker() {
        return JvmCommand.of(NodeMain.class, "--name", "worker", "--listen", "tcp://127.0.0.1:0");
    }

    private static ClusterRuntime client(ChildJvm worker) {
        return ClusterRuntime.builder().client().peers(worker.endpoint()).start();
    }

    private static Failure failure(JoinHandle<?> handle) throws InterruptedException {
        return assertInstanceOf(Outcome.Failed.class, handle.outcome()).failure();
    }

    /// The worker connects to the other node when its membership has found it.
    private static void awaitConnectionBack(ClusterRuntime other) throws InterruptedException {
        while (other.spawn(HarmfulCalls.fetch("other", 1).on(WORKER)).join().startsWith("HYP-PLACE-001")) {
            Thread.onSpinWait();
        }
    }

    @Test
    @Provokes("OutOfMemoryError")
    void aWorkerGoesOnAfterItsMemoryHasRunOut() throws Exception {
        try (ChildJvm worker = worker().options("-Xmx48m").start();
                ClusterRuntime other = ClusterRuntime.builder()
                        .node("other")
                        .listen("tcp://127.0.0.1:0")
                        .peers(worker.endpoint())
                        .start()) {
            Await.until(() ->
                    other.explain(HarmfulCalls.fillHeap().on(WORKER)).chosen().isPresent());
            awaitConnectionBack(other); // a full heap during the first one may rightly end the worker
            for (int i = 0; i < 3; i++) {
                Failure failure = failure(other.spawn(HarmfulCalls.fillHeap().on(WORKER)));
                assertTrue(failure.mayHaveRun(), () -> failure + "\n" + worker.output());
            }
            JoinHandle<Void> reporting =
                    other.spawn(HarmfulCalls.reportAndWait().on(WORKER));
            Await.until(() -> reporting.progress().done() == 1);
            reporting.cancel();

            awaitConnectionBack(other);
            for (int megabytes : List.of(45, 60)) { // too large for the heap, and for a buffer
                String outcome = other.spawn(
                                HarmfulCalls.fetch("other", megabytes << 20).on(WORKER))
                        .join();
                assertTrue(outcome.startsWith("HYP-WIRE-007") && outcome.contains("more memory"), outcome);
            }
        }
    }

    @Test
    void systemExitIsNamedAndNotRetried() throws Exception {
        try (ChildJvm worker = worker().start();
                ClusterRuntime client = client(worker)) {

            Failure failure = failure(client.spawn(HarmfulCalls.exit().retrying(RetryPolicy.upTo(3))));
            assertTrue(failure.message().contains("Harmful.exit has called System.exit at"), failure.message());
            worker.await("HYP-CALL-017");
            assertEquals(3, worker.awaitExit());
        }
    }

    @Test
    void aWorkerAnswersWhileNobodyReadsItsLog() throws Exception {
        try (ChildJvm worker = ChildJvm.start(worker().builder());
                ClusterRuntime client = client(worker)) {
            JoinHandle<Void> flooding = client.spawn(HarmfulCalls.flood());
            Await.until(() -> flooding.progress().done() == 1);
            for (int i = 0; i < 2; i++) { // the membership logs each client that joins
                try (ClusterRuntime joining = client(worker)) {
                    Await.until(() -> client.view().node(joining.self().id()).isPresent());
                }
            }
            assertFalse(flooding.isDone());
            assertEquals(2, client.spawn(HarmfulCalls.length(new byte[2])).join());
            client.kill();
        }
    }
}
