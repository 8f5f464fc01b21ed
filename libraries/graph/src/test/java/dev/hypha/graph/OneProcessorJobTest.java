package dev.hypha.graph;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.NodeMain;
import dev.hypha.graph.TestPrograms.Held;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A node with a single processor answers while a graph job computes there.
@Timeout(120)
@Tag("long")
class OneProcessorJobTest {
    private static final int CALLS = 100;

    private static volatile boolean computes;
    private static volatile boolean released;

    /// Makes one superstep of the next job compute until it is released.
    @DistributedFunction
    static void hold() {
        Held.COMPUTE.add(() -> {
            computes = true;
            while (!released) {
                Thread.onSpinWait();
            }
            computes = false;
        });
    }

    @DistributedFunction
    static boolean computes() {
        return computes;
    }

    @DistributedFunction
    static void release() {
        released = true;
    }

    private static ChildJvm node() throws IOException {
        return JvmCommand.of(NodeMain.class, "--cluster=test", "--name=one", "--listen=tcp://127.0.0.1:0")
                .options("-XX:ActiveProcessorCount=1")
                .optimized()
                .start();
    }

    @Test
    void smallCallsAreAnsweredWhileASuperstepComputes() throws IOException, InterruptedException {
        try (ChildJvm node = node();
                ClusterRuntime client = ClusterRuntime.builder()
                        .cluster("test")
                        .client()
                        .peers(node.endpoint())
                        .start()) {
            client.spawn(OneProcessorJobTestCalls.hold()).join();
            SubmittedJob job = GraphCluster.submit(
                    client,
                    JobSpec.named("held")
                            .source("rmat", Map.of("scale", "6"))
                            .algorithm("held", Map.of())
                            .build());
            Await.until(() -> client.spawn(OneProcessorJobTestCalls.computes()).join());
            for (int i = 0; i < CALLS; i++) {
                assertTrue(client.spawn(OneProcessorJobTestCalls.computes()).join());
            }
            client.spawn(OneProcessorJobTestCalls.release()).join();
            assertTrue(job.join().vertices() > 0);
        }
    }
}
