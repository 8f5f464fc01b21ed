package dev.hypha.blobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.blobs.internal.transfer.Workers;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("large")
@Timeout(180)
class SharingThroughBreaksTest {
    @Test
    void aValueIsSharedAfterABreakThatOutlastsItsQuestions() throws Exception {
        try (TestCluster cluster =
                TestCluster.start(1, ClusterTransport.TCP, 1, (_, node) -> node.reconnectGrace(Duration.ofHours(1)))) {
            Sharing sharing = Sharing.of(cluster.client());
            cluster.faults().isolate("node-1");
            FutureTask<Share<String>> put = new FutureTask<>(() -> sharing.put("prices"));
            Thread.startVirtualThread(put);
            assertThrows(TimeoutException.class, () -> put.get(Workers.QUESTION.toSeconds() + 1, TimeUnit.SECONDS));
            cluster.faults().heal();
            try (Share<String> share = put.get()) {
                assertEquals("prices", sharing.get(share.ref()));
            }
        }
    }

    @Test
    void aValueIsFetchedAfterABreakThatOutlastsItsSearch() throws Exception {
        try (TestCluster cluster = TestCluster.start(
                        1, ClusterTransport.TCP, 1, (_, node) -> node.reconnectGrace(Duration.ofHours(1)));
                Share<String> share = Sharing.of(cluster.runtime("node-1")).put("prices")) {
            Sharing reader = Sharing.of(cluster.client());
            cluster.faults().isolate("node-1");
            cluster.faults().reset("client", "node-1");
            FutureTask<String> get = new FutureTask<>(() -> reader.get(share.ref()));
            Thread.startVirtualThread(get);
            assertThrows(TimeoutException.class, () -> get.get(Workers.QUESTION.toSeconds() + 1, TimeUnit.SECONDS));
            cluster.faults().heal();
            assertEquals("prices", get.get());
        }
    }
}
