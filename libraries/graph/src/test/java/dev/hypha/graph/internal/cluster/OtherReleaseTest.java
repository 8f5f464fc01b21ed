package dev.hypha.graph.internal.cluster;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hypha.NodeId;
import dev.hypha.graph.GraphCluster;
import dev.hypha.graph.MasterSettings;
import dev.hypha.local.LocalRuntime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Clients whose messages have another version than the master's.
@Timeout(120)
class OtherReleaseTest {
    private static final int NEWER = GraphRequest.PROTOCOL + 1;

    /// A client that found no master would start a second one.
    @Test
    void aClientOfAnotherReleaseFindsTheMasterAndIsRefused() throws InterruptedException {
        try (LocalRuntime runtime = LocalRuntime.builder().node("one").start()) {
            GraphCluster.startMaster(runtime, MasterSettings.IN_MEMORY);
            assertInstanceOf(GraphAnswer.Leading.class, Masters.who(runtime, new NodeId("one"), NEWER));
            assertInstanceOf(
                    GraphAnswer.Refused.class,
                    runtime.spawn(JobFunctionsCalls.serve(NEWER, new GraphRequest.Workers(null)))
                            .join());
        }
    }
}
