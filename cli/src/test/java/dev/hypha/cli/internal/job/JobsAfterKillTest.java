package dev.hypha.cli.internal.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cli.LiveCluster;
import dev.hypha.cli.LiveCluster.Said;
import dev.hypha.cli.Main;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// All processes of a cluster are killed while a stream and a graph job run.
@Tag("long")
@Timeout(600)
class JobsAfterKillTest {
    @TempDir
    Path folder;

    private final List<ChildJvm> nodes = new ArrayList<>();
    private final List<String> endpoints = new ArrayList<>();
    private LiveCluster terminal;

    @AfterEach
    void killAll() {
        nodes.forEach(ChildJvm::kill);
        nodes.forEach(ChildJvm::close);
        nodes.clear();
        endpoints.clear();
    }

    /// Starts a node that knows those before it.
    private ChildJvm start(String name, String settings) throws IOException {
        Path file = Files.writeString(
                folder.resolve(name + ".yaml"),
                "node: %s\nlisten: tcp://127.0.0.1:0\nlabels: {name: %1$s}\npeers: %s\n%s"
                        .formatted(name, endpoints, settings.replace("@", folder + "/" + name)));
        ChildJvm node = JvmCommand.of(Main.class, "node", "--config=" + file).start();
        nodes.add(node);
        endpoints.add(node.endpoint());
        return node;
    }

    private Said hypha(String... words) {
        return terminal.run(Map.of("HYPHA_PEERS", String.join(",", endpoints)), words);
    }

    private void await(String expression, String... words) {
        Await.value(
                () -> hypha(words),
                said -> Pattern.compile(expression).matcher(said.out()).find());
    }

    private void submit(String name, String text) throws IOException {
        Path file = Files.writeString(folder.resolve("job.yaml"), "name: " + name + "\n" + text);
        Said said = hypha("job", "submit", file.toString(), "--detach");
        assertEquals(0, said.code(), said::toString);
    }

    /// The sum of a metric's values on all nodes.
    private double metric(String name) throws IOException {
        double sum = 0;
        for (ChildJvm node : nodes) {
            try (InputStream in =
                    URI.create(node.awaitGroup("(http://\\S+/metrics)")).toURL().openStream()) {
                sum += new String(in.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.startsWith(name + "{"))
                        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                        .sum();
            }
        }
        return sum;
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "cluster-size: 3\ncoordination: {algorithm: raft, members: [a, b, c], folder: '@'}"})
    void bothContinueFromTheirCheckpointsUnderOneMasterEach(String more) throws Exception {
        terminal = new LiveCluster(folder, "");
        String settings = "jobs: {store: file, path: '" + folder.resolve("records") + "'}\n" + more;
        for (String name : List.of("a", "b", "c")) {
            start(name, settings);
        }
        await("a [^\\n]*\\s+b [^\\n]*\\s+c ", "job", "workers");
        String store = "store: file, path: '" + folder.resolve("checkpoints") + "'}\n";
        String onlyOnA = "execution: {workers: 1, selector: name = a}\n";
        submit("views", "program: ticks\ncheckpoint: {every: 1s, " + store + onlyOnA);
        submit(
                "ranks",
                "source: {type: rmat, scale: 6}\nalgorithm: {name: pagerank, iterations: 2000000000}\n"
                        + "checkpoint: {every: 200, " + store + onlyOnA);
        await("checkpoint \\d", "job", "status", "views");
        await("checkpoint of superstep", "job", "status", "ranks");

        killAll();
        start("c", settings);
        start("b", settings);
        await("waits for a node", "job", "logs", "views");
        await("waits for a node", "job", "logs", "ranks");
        start("a", settings);

        await("continues from checkpoint", "job", "logs", "views");
        await("begins after superstep [1-9]", "job", "logs", "ranks");
        for (String name : List.of(
                "stream_read_total",
                "stream_round_duration_seconds_count",
                "stream_checkpoint_duration_seconds_count",
                "stream_recovery_duration_seconds_count",
                "graph_messages_total",
                "graph_superstep_duration_seconds_count",
                "graph_checkpoint_duration_seconds_count",
                "graph_recovery_duration_seconds_count")) {
            Await.until(name, () -> metric("hypha_" + name) > 0);
        }
        Await.value(
                () -> hypha("task", "ls").out(),
                tasks -> Stream.of("graph", "stream")
                        .allMatch(kind -> tasks.split("dev.hypha." + kind + ".lead", -1).length == 2));
        nodes.forEach(node -> assertFalse(node.output().contains("set jobs.store"), node::output));
    }

    @Test
    void aNodeWithoutTheStoreLogsWhatToSet() throws IOException {
        assertTrue(start("a", "").await("does not continue earlier graph jobs").contains("set jobs.store"));
    }
}
