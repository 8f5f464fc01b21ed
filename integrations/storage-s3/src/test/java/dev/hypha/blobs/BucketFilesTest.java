package dev.hypha.blobs;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;

import dev.hypha.DistributedRuntime;
import dev.hypha.storage.s3.S3Storage;
import dev.hypha.storage.s3.internal.Server;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The contract of files holds if workers write all results to a bucket.
@Tag("process")
class BucketFilesTest extends FilesContract {
    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        S3Storage.configure(Server.settings());
        cluster = TestCluster.start(2, ClusterTransport.TCP, 1, (name, node) -> {
            Nodes.PATIENT.configure(name, node);
            if (name.startsWith("node-")) {
                node.storeServers(List.of("*"));
            } else {
                node.commonBucket(Server.newPrefix().toString());
            }
        });
    }

    @Override
    DistributedRuntime runtime() {
        return cluster.client();
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(cluster).ifPresent(TestCluster::close);
    }

    @Test
    void aResultIsAnObject() throws Exception {
        assertHas(runtime().spawn(StudioCalls.upper(text("a", "tea"))).join().toString(), "s3://hypha/");
    }
}
