package dev.hypha.pipeline;

import dev.hypha.DistributedRuntime;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/// The contract with no room in the heap, so that each object comes from its file.
@Tag("large")
class SpilledPipelineTest extends PipelineContract {
    @TempDir
    static Path disks;

    private static PipelineCluster cluster;

    @BeforeAll
    static void start() {
        cluster = PipelineCluster.start(2, disks, ", pipeline-heap-bytes: 0");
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
}
