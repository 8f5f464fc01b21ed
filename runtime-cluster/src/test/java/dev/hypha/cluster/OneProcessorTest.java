package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.JoinHandle;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A node with a single processor answers while a function computes there.
@Timeout(120)
@Tag("process")
class OneProcessorTest {
    private static final int CALLS = 100;

    private static void await(ClusterRuntime client, Stubborn.State state) throws InterruptedException {
        Await.until(() -> client.spawn(StubbornCalls.state()).join() == state);
    }

    private static void assertAnswersWhile(ClusterRuntime client, Stubborn.State state) throws InterruptedException {
        for (int i = 0; i < CALLS; i++) {
            assertEquals(state, client.spawn(StubbornCalls.state()).join());
        }
    }

    @Test
    void smallCallsAreAnsweredWhileAFunctionComputesAndAfterItsCancellation() throws IOException, InterruptedException {
        try (ChildJvm worker = JvmCommand.of(
                                NodeMain.class, "--name", "one", "--cluster", "test", "--listen", "tcp://127.0.0.1:0")
                        .options("-XX:ActiveProcessorCount=1")
                        .start();
                ClusterRuntime client = ClusterRuntime.builder()
                        .cluster("test")
                        .client()
                        .peers(worker.endpoint())
                        .start()) {
            JoinHandle<Void> busy = client.spawn(StubbornCalls.compute());
            await(client, Stubborn.State.COMPUTES);
            assertAnswersWhile(client, Stubborn.State.COMPUTES);
            busy.cancel();
            await(client, Stubborn.State.COMPUTES_ALTHOUGH_CANCELLED);
            assertAnswersWhile(client, Stubborn.State.COMPUTES_ALTHOUGH_CANCELLED);
            client.spawn(StubbornCalls.release()).join();
            await(client, Stubborn.State.IDLE);
        }
    }
}
