package dev.hypha.pipeline;

import static dev.hypha.testkit.TenantPropagator.TENANT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.testkit.TenantPropagator;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A lost value is made again for the tenant for whom it was made.
@Tag("large")
@Timeout(180)
class TenantsOfValuesTest {
    @DistributedFunction(idempotent = true)
    static Kept<String> load(int part) {
        return Kept.of(part + " of " + TenantPropagator.current());
    }

    @DistributedFunction(idempotent = true)
    static String read(Kept<String> part) {
        return part.get() + " for " + TenantPropagator.current();
    }

    @Test
    void alsoIfAnotherReadsIt(@TempDir Path folder) throws Exception {
        TestCluster nodes =
                TestCluster.start(1, ClusterTransport.TCP, 1, (_, node) -> node.propagating(new TenantPropagator()));
        try (PipelineCluster cluster = new PipelineCluster(nodes, folder);
                Pipeline pipeline = cluster.pipeline()) {
            List<Kept<String>> parts = new ArrayList<>(pipeline.map(List.of(1), TenantsOfValuesTestCalls::load));
            parts.addAll(ScopedValue.where(TENANT, "acme")
                    .call(() -> pipeline.map(List.of(2), TenantsOfValuesTestCalls::load)));

            nodes.workers().forEach(cluster::replace);

            assertEquals(
                    List.of("1 of nobody for other", "2 of acme for other"),
                    ScopedValue.where(TENANT, "other").call(() -> pipeline.map(parts, TenantsOfValuesTestCalls::read)));
        }
    }
}
