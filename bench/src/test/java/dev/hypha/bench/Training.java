package dev.hypha.bench;

import dev.hypha.bench.files.AccessLogs;
import dev.hypha.bench.observation.ObservationOverhead;
import dev.hypha.bench.observation.Observers;
import dev.hypha.bench.support.BenchFunctionsCalls;
import dev.hypha.bench.support.TempFolder;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Loads the classes that many JVMs of the benchmarks need, for their archive: those of calls, observers and streams.
/// A class that only one or two JVMs load costs more in the archive than it saves.
final class Training {
    private Training() {}

    static void main() throws IOException, InterruptedException {
        ObservationOverhead.main(new String[] {Observers.METRICS_AND_TRACES.name()});
        try (TempFolder folder = TempFolder.create();
                ClusterRuntime first = worker("first").start();
                ClusterRuntime _ = worker("second")
                        .peers(first.endpoint().stream().toList())
                        .start();
                ClusterRuntime client = ClusterRuntime.builder()
                        .client()
                        .peers(first.endpoint().stream().toList())
                        .connectTimeout(Duration.ofMinutes(1))
                        .start()) {
            var _ = client.spawn(BenchFunctionsCalls.add(40, 2)).join();
            var _ = StreamCluster.submit(first, countOfOneEvent(folder.path())).join();
        }
    }

    private static StreamSpec countOfOneEvent(Path folder) throws IOException {
        Path input = Files.createDirectory(folder.resolve("input"));
        Files.writeString(input.resolve("0.jsonl"), AccessLogs.json(new AccessLogs().next()) + "\n");
        return StreamSpec.parse("""
                name: training
                program: {name: access-logs, query: COUNT_JSON, input: '%s', output: '%s'}
                execution: {workers: 2}
                delivery: exactly-once
                checkpoint: {every: 1s, store: file, path: '%s'}
                """.formatted(input, folder.resolve("output"), folder.resolve("checkpoints")));
    }

    private static ClusterRuntimeBuilder worker(String name) {
        return ClusterRuntime.builder().node(name).listen("tcp://127.0.0.1:0").resource("stream-slots", 1);
    }
}
