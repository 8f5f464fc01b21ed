package dev.hypha.coordination.ratis;

import static dev.hypha.testkit.coordination.Eventually.await;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.ConsistencyReport;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Versioned;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The nodes `a`, `b` and `c`, which the tests of a class share. Each test leaves all three running.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 60, unit = TimeUnit.MINUTES)
abstract class ThreeProcesses {
    static final Duration MINUTE = Duration.ofMinutes(1);

    Processes nodes;
    ClusterRuntime runtime;
    Coordination client;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        nodes = new Processes(folder, "members=a,b,c");
        nodes.start("a", "b", "c");
        runtime = nodes.connect();
        client = Coordination.of(runtime);
    }

    /// A test that has failed may have left a node down.
    @AfterEach
    void startMissing() throws Exception {
        nodes.start(Stream.of("a", "b", "c").filter(name -> !nodes.runs(name)).toArray(String[]::new));
    }

    @AfterAll
    void stop() {
        nodes.close();
    }

    /// Waits until the cluster is whole, and returns its leader.
    String leader() throws Exception {
        return Processes.awaitMembers(client, "a", "b", "c")
                .leader()
                .orElseThrow()
                .name();
    }

    List<String> followers() throws Exception {
        String leader = leader();
        return Stream.of("a", "b", "c").filter(name -> !name.equals(leader)).toList();
    }

    Versioned<Long> write() throws InterruptedException {
        return client.registers("probe", Long.class).put("probe", 1L);
    }

    void replaceLeader() throws Exception {
        String leader = leader();
        nodes.kill(leader);
        write();
        nodes.start(leader);
    }

    ConsistencyReport awaitAgreement() throws Exception {
        return await(
                client::check,
                report -> report.consistent()
                        && report.groups().getFirst().digests().size() == 3);
    }

    List<Path> files(String node, String prefix) {
        try (Stream<Path> all = Files.walk(nodes.folderOf(node))) {
            return all.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .toList();
        } catch (IOException | UncheckedIOException deletedMeanwhile) {
            return files(node, prefix);
        }
    }

    /// Writes until a node has taken a snapshot, and has deleted the log that it has now.
    void purge(String node) throws Exception {
        List<String> starts =
                files(node, "log_").stream().map(ThreeProcesses::firstIndex).toList();
        await(() -> {
            client.registers("filler", String.class).put("filler", "x".repeat(Trial.size(20_000, 200_000)));
            return files(node, "log_").stream().map(ThreeProcesses::firstIndex).noneMatch(starts::contains);
        });
    }

    private static String firstIndex(Path segment) {
        return segment.getFileName().toString().replaceAll("\\D*(\\d+).*", "$1");
    }
}
