package dev.hypha.cli.internal.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cli.LiveCluster;
import dev.hypha.cli.LiveCluster.Said;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.graph.GraphCluster;
import dev.hypha.graph.JobStatus;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamStatus;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Nodes with and without `jobs.store`. [JobsAfterKillTest] has whole processes, and jobs that were running.
@Timeout(300)
class JobStoreTest {
    @TempDir
    Path folder;

    private LiveCluster terminal;
    private ClusterRuntime node;

    @BeforeEach
    void open() throws IOException {
        terminal = new LiveCluster(folder, "");
    }

    @AfterEach
    void close() {
        if (node != null) {
            node.kill();
        }
    }

    /// Kills the node, and starts another.
    private void restart(String settings) throws IOException {
        close();
        Path file = Files.writeString(folder.resolve("node.yaml"), "listen: tcp://127.0.0.1:0\n" + settings);
        node = ClusterRuntime.builder()
                .config(ClusterConfig.load(file, Map.of()))
                .start();
    }

    private Said job(String... words) {
        return terminal.run(
                Map.of("HYPHA_PEERS", LiveCluster.endpoint(node)),
                Stream.concat(Stream.of("job"), Stream.of(words)).toArray(String[]::new));
    }

    private void submit(String text) throws IOException {
        Said said = job(
                "submit", Files.writeString(folder.resolve("job.yaml"), text).toString());
        assertEquals(0, said.code(), said::toString);
    }

    @Test
    void aNodeWithTheStoreFindsBothKindsOfJobAgainAndOneWithoutSaysWhatToSet() throws Exception {
        String store = "jobs: {store: File, path: '" + folder.resolve("records") + "'}\n";
        restart(store);
        // Neither makes checkpoints, so only the setting can make their records last.
        submit("{name: parts, source: {type: rmat, scale: 4}, algorithm: wcc, execution: {workers: 1}}");
        submit("{name: brief, program: {name: ticks, events: 10}, execution: {workers: 1}}");

        restart("");
        Said list = job("ls");
        assertEquals("there are no jobs", list.out().strip());
        assertTrue(list.err().contains("set jobs.store and jobs.path"), list::toString);
        Said resumed = job("resume", "brief");
        assertEquals(1, resumed.code());
        assertTrue(resumed.err().matches("(?s).*HYP-GRAPH-007 .*'brief'.*set jobs.store.*"), resumed::toString);

        // What lasts as long as the node must leave its only slot free.
        restart(store + "concurrency: 1");
        Await.until(() -> StreamCluster.master(node).isPresent());
        assertEquals(
                List.of("parts"),
                GraphCluster.jobs(node).stream().map(JobStatus::name).toList());
        assertEquals(
                List.of("brief"),
                StreamCluster.jobs(node).stream().map(StreamStatus::name).toList());
        assertEquals("", job("ls").err());
    }

    @Test
    void aNodeDoesNotStartWithAStoreThatCanNeverWork() {
        Map.of(
                        "jobs: {path: records}", "is needed for the other keys",
                        "jobs: {store: memory}", "a store that the nodes share",
                        "jobs: {store: file}", "the section 'jobs' is wrong: HYP-CKPT-005",
                        "jobs: {store: flie}", "no checkpoint store 'flie'")
                .forEach((settings, words) -> {
                    String message = assertThrows(RuntimeException.class, () -> restart(settings))
                            .getMessage();
                    assertTrue(message.contains(words), message);
                });
    }
}
