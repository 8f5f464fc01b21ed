package dev.hypha.cli;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.spi.Catalogue;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.FunctionOptions;
import dev.hypha.spi.FunctionTraits;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The batches of a [TrainingRun]. Without them, a worker would load and link its scheduler during its first batch.
final class TrainingBatch implements Catalogue {
    private static final int CALLS = 1_000;
    private static final long CALL_NANOS = 1_000_000;

    private final List<Spin> functions =
            List.of(new Spin(1, FunctionOptions.DEFAULT), new Spin(2, FunctionOptions.DEFAULT.withPooledThreads()));

    void run(String cluster) throws InterruptedException {
        try (ClusterRuntime worker = ClusterRuntime.builder()
                        .cluster(cluster)
                        .functions(this)
                        .listen("tcp://127.0.0.1:0")
                        .start();
                ClusterRuntime client = ClusterRuntime.builder()
                        .cluster(cluster)
                        .functions(this)
                        .client()
                        .peers(worker.endpoint().orElseThrow().toString())
                        .start()) {
            for (Spin function : functions) {
                for (JoinHandle<Long> each : Stream.generate(() -> client.spawn(Call.of(function, CALL_NANOS)))
                        .limit(CALLS)
                        .toList()) {
                    var _ = each.outcome();
                }
            }
        }
    }

    @Override
    public List<FunctionDescriptor<?, ?>> functions() {
        return List.copyOf(functions);
    }

    @Override
    public Map<String, Class<?>> wireTypes() {
        return Map.of();
    }

    /// Written by hand, because every node would offer a generated function.
    private static final class Spin extends FunctionDescriptor<Long, Long> {
        Spin(long id, FunctionOptions options) {
            super(
                    id,
                    "training.spin" + id,
                    "(long)long",
                    new FunctionTraits(1, false, false, false, true, true, true, true),
                    Map.of(),
                    options);
        }

        @Override
        public Object invoke(Long nanos, @Nullable Object receiver) {
            for (long begun = System.nanoTime(); System.nanoTime() - begun < nanos; ) {
                Thread.onSpinWait();
            }
            return nanos;
        }

        @Override
        public void writeArguments(Long nanos, WireWriter out) {
            out.writeLong(nanos);
        }

        @Override
        public Long readArguments(WireReader in) {
            return in.readLong();
        }

        @Override
        public void writeResult(@Nullable Long nanos, WireWriter out) {
            out.writeLong(Objects.requireNonNull(nanos));
        }

        @Override
        public Long readResult(WireReader in) {
            return in.readLong();
        }
    }
}
