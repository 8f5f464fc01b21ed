package dev.hypha.distribution;

import static dev.hypha.testkit.coordination.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.Outcome.Failed;
import dev.hypha.Placement;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A node of the image, with TLS and Raft, in a container of 512 MiB without swap. Needs a Docker engine on this
/// machine.
@OnlyInTrial
@EnabledOnOs(OS.LINUX)
@Timeout(600)
@Tag("trial")
@Tag("process")
class MemoryTrialTest {
    private static final String IMAGE = "hypha:memory-trial";
    private static final int CLIENTS = 6;

    private final String container = "hypha-trial-" + UUID.randomUUID();
    private final List<ClusterRuntime> clients = new ArrayList<>();

    @TempDir
    Path folder;

    @Test
    void memoryLimitRejectsLargeCallsAndKillsNothing() throws Exception {
        ClusterConfig config = startNode();
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(ClusterRuntime.builder().config(config).start());
        }
        for (int kilobytes : new int[] {40, 1024, 3000, 8192, 30_000, 200_000, 8192, 1024}) {
            Map<String, Integer> outcomes = flood(kilobytes, Placement.ANY.orReject());
            System.out.println("trial: calls of " + kilobytes + " KiB: " + outcomes);
            assertEquals(
                    kilobytes < 200_000 ? Set.of("Success", "Rejected") : Set.of("Rejected"), outcomes.keySet(), log());
        }
        assertEquals(Set.of("Success"), flood(3000, Placement.ANY).keySet(), "other calls wait for room");
        System.out.print("trial: peak of the process "
                + Programs.run("docker", "exec", container, "grep", "VmHWM", "/proc/1/status"));
        Programs.run("docker", "stop", container);
        assertEquals(
                "0 false",
                Programs.run("docker", "inspect", "-f", "{{.State.ExitCode}} {{.State.OOMKilled}}", container)
                        .strip());
        assertFalse(log().contains("MemoryError"), log());
    }

    /// Sends 1.2 GB in calls that keep their argument for a second and return it.
    private Map<String, Integer> flood(int kilobytes, Placement placement) throws InterruptedException {
        Call<byte[]> call = WorkCalls.echo(new byte[kilobytes << 10], 1000).on(placement);
        List<JoinHandle<byte[]>> calls = IntStream.range(0, 1_200_000 / kilobytes)
                .mapToObj(n -> clients.get(n % CLIENTS).spawn(call))
                .toList();
        Map<String, Integer> outcomes = new TreeMap<>();
        for (JoinHandle<byte[]> each : calls) {
            Object end = each.outcome() instanceof Failed<byte[]> failed ? failed.failure() : each.outcome();
            outcomes.merge(end.getClass().getSimpleName(), 1, Integer::sum);
        }
        return outcomes;
    }

    /// Returns the configuration of its clients.
    private ClusterConfig startNode() throws Exception {
        Programs.run(
                "docker", "build", "-t", IMAGE, "-f", Programs.HOME.resolve("deploy/image/Dockerfile"), Programs.HOME);
        Programs.install(folder);
        Programs.run(
                "sh",
                "-ec",
                "cd \"$0\"; hypha ca init; hypha ca issue small; hypha ca issue web --client; hypha policy starter >policy",
                folder);
        Programs.run(
                "docker",
                "run",
                "--detach",
                "--name=" + container,
                "--memory=512m",
                "--memory-swap=512m",
                "--network=host",
                "--read-only",
                "--tmpfs=/tmp:exec",
                "--user=" + Files.getAttribute(folder, "unix:uid"),
                "--volume=" + folder + ":/var/lib/hypha",
                "--volume=" + folder + "/functions:/opt/hypha/functions/mounted",
                IMAGE,
                "node",
                "--listen=tcp://127.0.0.1:0",
                "--directory=small",
                "--policy=policy",
                "--coordination=algorithm=raft",
                "--coordination=members=small",
                "--coordination=folder=raft");
        String endpoint =
                await(this::log, text -> text.contains("listens at")).replaceAll("(?s).*listens at (\\S+).*", "$1");
        return ClusterConfig.load(
                Files.writeString(folder.resolve("client.yaml"), "{client: true, replica: true}"),
                Map.of("HYPHA_PEERS", endpoint, "HYPHA_SECURITY_DIRECTORY", folder + "/web"));
    }

    private String log() throws InterruptedException {
        return Programs.run("docker", "logs", container);
    }

    @AfterEach
    void removeContainer() throws InterruptedException {
        clients.forEach(ClusterRuntime::close);
        Programs.attempt("docker", "rm", "--force", container);
        Programs.attempt("docker", "rmi", IMAGE);
    }
}
