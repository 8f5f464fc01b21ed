package dev.hypha.coordination.etcd;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.testkit.internal.Await;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// How much of etcd's quota coordination takes.
@Tag("process")
@Timeout(180)
class EtcdSpaceTest {
    @Test
    void snapshotsDoNotMultiplyTheWrites(@TempDir Path folder) throws Exception {
        try (EtcdServers etcd = new EtcdServers(folder, 1);
                Gateway gateway = new Gateway(etcd.access());
                ClusterRuntime node = ClusterRuntime.builder()
                        .listen("tcp://127.0.0.1:0")
                        .coordination(Map.of(
                                "algorithm",
                                "etcd",
                                "etcd.endpoints",
                                etcd.access().find("endpoints").orElseThrow(),
                                "groups",
                                "1",
                                "proposal-timeout",
                                "60s",
                                "snapshot-bytes",
                                "400000"))
                        .start()) {
            var registers = Coordination.of(node).registers("large", String.class);
            for (int i = 0; i < 200; i++) {
                var _ = registers.put("key" + i % 80, "x".repeat(50_000));
            }

            double used = QuotaWatch.value(gateway.metrics(), "etcd_mvcc_db_total_size_in_use_in_bytes");
            assertTrue(used > 5e6 && used < 35e6, used + " bytes for 10 MB of writes");
        }
    }

    @Test
    void aWarningComesBeforeTheQuota(@TempDir Path folder) throws Exception {
        try (EtcdServers etcd = new EtcdServers(folder, 1, "--quota-backend-bytes=1000000");
                Gateway gateway = new Gateway(etcd.access())) {
            assertEquals(Optional.empty(), QuotaWatch.warning(gateway));

            var _ = gateway.post("kv/put", Map.of("key", new byte[] {1}, "value", new byte[750_000]));

            assertHas(
                    Await.value(() -> QuotaWatch.warning(gateway), Optional::isPresent)
                            .orElseThrow(),
                    "HYP-COORD-015",
                    "of its 1 MB");
        }
    }
}
