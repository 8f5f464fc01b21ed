package dev.hypha.samples.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.stream.Delivery;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamStatus;
import dev.hypha.testkit.coordination.Eventually;
import dev.hypha.testkit.internal.Trial;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Twenty million events from twelve files, while the processes of worker, driver and master are killed in turn. The
/// sample is its short form.
@Timeout(1800)
@EnabledIfSystemProperty(named = Trial.PROPERTY, matches = "true", disabledReason = "only ./hypha trial runs it")
@Tag("trial")
@Tag("process")
class StreamTrialTest {

    @ParameterizedTest
    @EnumSource(Delivery.class)
    void streamKilled(Delivery delivery) throws Exception {
        Random random = new Random(Trial.SEED);
        try (CountingCluster cluster = new CountingCluster(delivery, Trial.SEED)) {
            for (int kill = 0; kill < 20; kill++) {
                long reached = cluster.files.written() + random.nextInt(500_000);
                cluster.files.append(1_000_000);
                StreamStatus status = cluster.await(
                        it -> it.progress().events() > reached && !it.workers().isEmpty());
                String node = switch (kill % 3) {
                    case 0 ->
                        status.workers().get(random.nextInt(status.workers().size()));
                    case 1 -> status.driver().orElseThrow();
                    default ->
                        Eventually.await(() -> StreamCluster.master(cluster.client), Optional::isPresent)
                                .orElseThrow()
                                .name();
                };
                Thread.sleep(random.nextInt(300));
                System.out.println("kill of the "
                        + List.of("worker", "driver", "master").get(kill % 3) + " on " + node + " at " + status.line());
                cluster.kill(node);
            }
            Comparison result = cluster.finish();
            System.out.println(delivery.word() + ", seed " + Trial.SEED + ": " + result);
            assertEquals(
                    cluster.files.written(), cluster.job.status().progress().events());
            assertEquals(
                    new Comparison(result.expected(), 0, 0, delivery == Delivery.EXACTLY_ONCE ? 0 : result.repeated()),
                    result);
        }
    }
}
