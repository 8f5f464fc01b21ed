package dev.hypha.pipeline;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.DistributedRuntime;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemotePipelineTest extends PipelineContract {
    @TempDir
    static Path disks;

    private static PipelineCluster cluster;

    @BeforeAll
    static void start() {
        cluster = PipelineCluster.start(3, disks, "");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Override
    DistributedRuntime runtime() {
        return cluster.nodes().client();
    }

    @Override
    List<DistributedRuntime> workers() {
        return cluster.workers();
    }

    @Test
    void aTestClusterFindsAReaderThatChangesItsValue() throws Exception {
        List<Kept<long[]>> parts = load(1);

        assertHas(
                assertThrows(PipelineException.class, () -> pipeline.map(parts, StepsCalls::spoil)),
                "has changed while this function read it");
    }
}
