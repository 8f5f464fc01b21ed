package dev.hypha.samples.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.graph.GraphCluster;
import dev.hypha.graph.JobStatus;
import dev.hypha.stream.DataType;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamSimulation;
import dev.hypha.stream.StreamSpec;
import dev.hypha.stream.StreamStatus;
import dev.hypha.stream.SubmittedStream;
import dev.hypha.stream.spi.EventJson;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The stream runs on one node, and its graph jobs on all three.
@Timeout(300)
class ComponentsClusterTest {
    private static final int WINDOWS = 4;

    @TempDir
    Path folder;

    private void writeMinute(int minute) throws IOException {
        EventJson<Components.Edge> json = new EventJson<>(DataType.of(Components.Edge.class));
        Files.write(
                Files.createDirectories(folder.resolve("edges")).resolve("edges.jsonl"),
                LongStream.range(1000L * minute, 1000L * minute + 1000)
                        .mapToObj(number -> new String(json.write(Components.meeting(number)), StandardCharsets.UTF_8))
                        .toList(),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    private List<Object> published() throws IOException {
        EventJson<Components.Summary> json = new EventJson<>(DataType.of(Components.Summary.class));
        List<Components.Summary> summaries = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.resolve("components"), "*.jsonl")) {
            for (Path file : files) {
                Files.readAllLines(file).stream()
                        .map(line -> line.getBytes(StandardCharsets.UTF_8))
                        .forEach(line -> summaries.add(json.read(line, 0, line.length)));
            }
        }
        summaries.sort(Comparator.comparing(Components.Summary::until));
        return List.copyOf(summaries);
    }

    private static List<Object> withoutCluster() {
        try (var job = StreamSimulation.of(new Components(Optional.empty(), 1), 1)) {
            LongStream.range(0, 1000 * WINDOWS).forEach(number -> job.send("edges", Components.meeting(number)));
            job.finish();
            return job.received("components");
        }
    }

    @Test
    @Tag("long")
    void aKillOfEitherSideRepeatsNoResult() throws Exception {
        try (TestCluster cluster = TestCluster.start(3, ClusterTransport.TCP, 1, new ClusterSetup.None())) {
            cluster.awaitConnected();
            writeMinute(0);
            SubmittedStream job = StreamCluster.submit(cluster.client(), StreamSpec.parse("""
                    name: components
                    program: {name: components, folder: '%1$s/graphs', graph-workers: 3}
                    delivery: exactly-once
                    sources:
                      edges: {type: json-lines, path: '%1$s/edges'}
                    sinks:
                      components: {type: files, path: '%1$s/components'}
                    checkpoint: {every: 100ms, store: file, path: '%1$s/checkpoints'}
                    """.formatted(folder)));
            Set<String> known = new HashSet<>();
            for (int minute = 1; minute <= WINDOWS; minute++) {
                long windows = minute;
                writeMinute(minute);
                JobStatus graph = Await.value(
                                () -> GraphCluster.jobs(cluster.client()).stream()
                                        .filter(each -> known.add(each.id()))
                                        .findAny(),
                                Optional::isPresent)
                        .orElseThrow();
                StreamStatus stream = job.status();
                boolean killsStream = minute % 2 == 0;
                String victim = cluster.workers().stream()
                        .filter(node -> stream.workers().contains(node) == killsStream)
                        .findFirst()
                        .orElseThrow();
                cluster.kill(victim);
                cluster.restart(victim);
                Await.until(
                        "the result of " + graph.id(),
                        () -> job.status().progress().published() == windows);
                GraphCluster.jobs(cluster.client()).forEach(each -> known.add(each.id()));
            }
            job.cancel();
            job.join();

            assertEquals(withoutCluster(), published());
        }
    }
}
