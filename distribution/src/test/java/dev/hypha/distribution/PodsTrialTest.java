package dev.hypha.distribution;

import static dev.hypha.testkit.coordination.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.Outcome.Success;
import dev.hypha.Placement;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.testkit.internal.Trial;
import dev.hypha.testkit.soak.Books;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// What Kubernetes does to pods, done to processes of the rendered StatefulSets. The build runs the first scenario;
/// `./hypha trial pods` runs all.
@EnabledOnOs(OS.LINUX)
@Timeout(600)
@Tag("trial")
@Tag("process")
@Tag("timed")
class PodsTrialTest {
    private static final List<String> CORE = List.of("hypha-0", "hypha-1", "hypha-2");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    @Tag("long")
    void podsFormAClusterAndDrainUnderLoad() throws Exception {
        try (Pods pods = new Pods("hypha-ca", folder, List.of())) {
            long begun = System.nanoTime();
            try (ClusterRuntime client = form(pods, CORE)) {
                Trial.limit("seconds until the cluster has formed", Trial.secondsSince(begun), 30);
                try (var _ = new Books(client, folder)) {
                    Pod pod = pods.get("hypha-1");
                    JoinHandle<Integer> running = hold(client, pod);
                    pod.process().destroy();
                    pod.awaitProbe("readiness", 503);
                    assertEquals(200, pod.probe("liveness"));
                    Files.createFile(folder.resolve("end"));
                    assertEquals(1, running.join());
                    pod.awaitCleanExit();
                }
            }
        }
    }

    @Test
    @OnlyInTrial
    void podsWithoutAQuorumAreAliveButNeverReady() throws Exception {
        try (Pods pods = new Pods("hypha-ca", folder, List.of())) {
            pods.start(List.of("hypha-0"));
            Pod first = pods.get("hypha-0");
            await(() -> {
                assertNotEquals(200, first.probe("readiness"), first.log());
                return first.log().contains("a quorum needs") && first.log().contains("listens at");
            });
            assertEquals(503, first.probe("readiness"));
            assertEquals(200, first.probe("liveness"));
            pods.start(List.of("hypha-1"));
            pods.awaitReady();
        }
    }

    @Test
    @OnlyInTrial
    void podsAreReplacedOneByOneAndThenAllAtOnce() throws Exception {
        try (Pods pods = new Pods("hypha-ca", folder, List.of());
                ClusterRuntime client = form(pods, CORE)) {
            var stock = Coordination.of(client).registers("shop", String.class);
            try (var _ = new Books(client, folder)) {
                for (String name : CORE.reversed()) {
                    pods.delete(List.of(name));
                    stock.put(name, "replaced");
                    pods.start(List.of(name));
                    pods.awaitReady();
                    Thread.sleep(Duration.ofSeconds(
                            pods.get(name).workload().manifest().number("spec.minReadySeconds")));
                }
            }
            pods.delete(CORE);
            pods.start(CORE);
            pods.awaitReady();
            pods.awaitMembers(client);
            for (String name : CORE) {
                assertEquals("replaced", stock.get(name).orElseThrow().value());
            }
        }
    }

    @Test
    @OnlyInTrial
    void podsTakeNewCertificatesWithoutLosingACall() throws Exception {
        try (Pods pods = new Pods("hypha-ca", folder, List.of());
                ClusterRuntime client = form(pods, CORE);
                var _ = new Books(client, folder)) {
            JoinHandle<Integer> running = hold(client, pods.get("hypha-0"));
            pods.renewCertificates();
            for (String name : CORE) {
                String issued = Files.readString(folder.resolve("keys/nodes/" + name + "/cert.pem"))
                        .strip();
                String show = "openssl s_client -connect " + pods.get(name).address() + ":7101 </dev/null";
                await(() -> Programs.attempt("sh", "-c", show).output(), shown -> shown.contains(issued));
            }
            Thread.sleep(Duration.ofSeconds(15)); // the load goes on while connections are renewed, for up to 10 s
            Files.createFile(folder.resolve("end"));
            assertEquals(1, running.join());
        }
    }

    @Test
    @OnlyInTrial
    void podsAcceptTheCertificatesThatTheyAskOfCertManager() throws Exception {
        try (Pods pods = new Pods("cert-manager", folder, List.of());
                ClusterRuntime client = form(pods, CORE)) {
            assertEquals(
                    12,
                    Coordination.of(client)
                            .registers("shop", Integer.class)
                            .put("apples", 12)
                            .value());
        }
    }

    @Test
    @OnlyInTrial
    void podsScaleFromTwoToFiveAndBackUnderLongTasks() throws Exception {
        List<String> burst =
                IntStream.range(0, 5).mapToObj(n -> "hypha-burst-" + n).toList();
        List<String> added = burst.subList(2, 5);
        Path end = folder.resolve("enough");
        Call<String> wander = WorkCalls.wander(end.toString()).on(Placement.selecting("group = burst"));
        try (Pods pods = new Pods("autoscaled", folder, burst);
                ClusterRuntime client = form(
                        pods,
                        Stream.concat(CORE.stream(), burst.stream().limit(2)).toList())) {
            List<JoinHandle<String>> movable = new ArrayList<>();
            IntStream.range(0, 10).forEach(_ -> movable.add(client.spawn(wander)));
            pods.start(added);
            pods.awaitReady();
            pods.awaitMembers(client);
            List<JoinHandle<Integer>> fixed = new ArrayList<>();
            for (String name : burst) {
                fixed.add(hold(client, pods.get(name)));
            }
            IntStream.range(0, 30).forEach(_ -> movable.add(client.spawn(wander)));
            try (var _ = new Books(client, folder)) {
                Thread.sleep(Duration.ofSeconds(5));
                added.forEach(name -> pods.get(name).process().destroy());
                Thread.sleep(Duration.ofSeconds(40)); // beyond the default grace period of Kubernetes
                Files.createFile(folder.resolve("end"));
                pods.delete(added);
            }
            pods.awaitReady();
            Files.createFile(end);
            for (JoinHandle<Integer> task : fixed) {
                assertEquals(1, task.join());
            }
            int moved = 0;
            for (JoinHandle<String> task : movable) {
                assertTrue(task.join().matches(".*hypha-burst-[01]"), task.join());
                moved += task.join().contains(" ") ? 1 : 0;
            }
            System.out.println("trial: " + moved + " of 40 long tasks continued from their checkpoints");
            assertTrue(moved > 0);
        }
    }

    /// Starts pods, and returns a client when each of them knows all others.
    private static ClusterRuntime form(Pods pods, List<String> names) throws Exception {
        pods.start(names);
        pods.awaitReady();
        ClusterRuntime client = pods.client();
        for (String name : names) {
            await(
                    () -> client.spawn(WorkCalls.workers().on(pods.get(name).only()))
                            .outcome(),
                    new Success<>(names.size())::equals);
        }
        return client;
    }

    private JoinHandle<Integer> hold(ClusterRuntime client, Pod pod) throws Exception {
        JoinHandle<Integer> task =
                client.spawn(WorkCalls.hold(folder.toString(), new byte[1]).on(pod.only()));
        await(() -> Files.exists(folder.resolve(task.id().toString())));
        return task;
    }
}
