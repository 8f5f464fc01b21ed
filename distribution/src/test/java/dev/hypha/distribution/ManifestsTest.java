package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.cluster.ClusterConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares the parts of each overlay with each other, and with the configuration as a node reads it.
@ParameterizedClass
@MethodSource("dev.hypha.distribution.Overlay#names")
@Tag("process")
class ManifestsTest {
    private static final String ADDRESS = "127.0.0.9";
    /// For handing over Raft's leadership, leaving, and ending the JVM.
    private static final Duration LEAVING = Duration.ofSeconds(10);

    private final Overlay overlay;

    @TempDir
    Path folder;

    ManifestsTest(String name) throws InterruptedException {
        overlay = Overlay.render(name);
    }

    @Test
    void gracePeriodCoversTheLongestDrain() throws IOException {
        for (Workload group : overlay.workers()) {
            var options = config(group).options();
            Duration longest =
                    options.drainTimeout().plus(options.cancelGrace()).plus(LEAVING);
            assertTrue(group.pod().number("terminationGracePeriodSeconds") >= longest.toSeconds(), longest::toString);
        }
    }

    @Test
    void clusterSizeIsTheNumberOfReplicasUnlessTheyVary() throws IOException {
        int size = overlay.all("HorizontalPodAutoscaler").isEmpty()
                ? overlay.workers().stream()
                        .mapToInt(group -> group.manifest().number("spec.replicas"))
                        .sum()
                : 0;
        for (Workload group : overlay.workers()) {
            assertEquals(size, config(group).fencing().clusterSize());
            assertEquals(
                    size > 0
                            ? ""
                            : variables(new Workload(overlay.get("StatefulSet", "hypha")))
                                    .get("HYPHA_COORDINATION_MEMBERS"),
                    config(group).quorumMembers().stream()
                            .map(NodeId::name)
                            .sorted()
                            .collect(Collectors.joining(",")));
            assertEquals("QUORUM", config(group).fencing().policy().name());
        }
    }

    @Test
    void raftRunsOnTheCorePodsAndTheirOwnVolumes() {
        Workload core = new Workload(overlay.get("StatefulSet", "hypha"));
        assertEquals(
                IntStream.range(0, core.manifest().number("spec.replicas"))
                        .mapToObj(n -> "hypha-" + n)
                        .collect(Collectors.joining(",")),
                variables(core).get("HYPHA_COORDINATION_MEMBERS"));
        String claim =
                core.manifest().list("spec.volumeClaimTemplates").getFirst().text("metadata.name");
        String mount =
                core.container().named("volumeMounts", claim).orElseThrow().text("mountPath");
        assertTrue(variables(core).get("HYPHA_COORDINATION_FOLDER").startsWith(mount + "/"));
    }

    @Test
    void autoscalerOwnsTheSizeOfAGroupWithoutState() {
        for (Yaml autoscaler : overlay.all("HorizontalPodAutoscaler")) {
            Yaml group = overlay.get("StatefulSet", autoscaler.text("spec.scaleTargetRef.name"));
            assertFalse(group.has("spec.replicas"));
            assertTrue(new Workload(group).pod().number("terminationGracePeriodSeconds") > 3600);
            assertEquals("1h", variables(new Workload(group)).get("HYPHA_DRAIN_TIMEOUT"));
            assertFalse(variables(new Workload(group)).containsKey("HYPHA_COORDINATION_ALGORITHM"));
        }
    }

    @Test
    void probesAskTheMetricsPortAndOnlyReadinessAsksAboutTheCluster() {
        for (Workload group : overlay.workers()) {
            Map.of("startupProbe", "/health", "livenessProbe", "/health", "readinessProbe", "/ready?coordination")
                    .forEach((probe, path) -> {
                        Yaml request = group.container().at(probe + ".httpGet");
                        assertEquals(path, request.text("path"));
                        assertEquals(
                                ADDRESS + ":" + group.port(request.text("port")),
                                variables(group).get("HYPHA_METRICS_LISTEN"));
                    });
        }
    }

    @Test
    void podsFindEachOtherBeforeTheyAreReady() {
        for (Workload group : overlay.workers()) {
            Yaml service = overlay.get("Service", group.manifest().text("spec.serviceName"));
            assertEquals("Parallel", group.manifest().text("spec.podManagementPolicy"));
            assertEquals("None", service.text("spec.clusterIP"));
            assertEquals("true", service.text("spec.publishNotReadyAddresses"));
            int port = group.port("calls");
            assertEquals("tcp://" + ADDRESS + ":" + port, variables(group).get("HYPHA_LISTEN"));
            assertTrue(variables(group)
                    .get("HYPHA_DISCOVERY")
                    .startsWith("dns:" + overlay.serviceName() + ":" + port + "?"));
        }
    }

    @Test
    void selectorsMatchTheirOwnPodsOnly() {
        for (Yaml each : overlay.all("StatefulSet", "Deployment", "PodDisruptionBudget")) {
            assertEquals(Set.of(each.text("metadata.name")), selected(each.map("spec.selector.matchLabels")));
        }
        Set<String> workers = overlay.workers().stream().map(Workload::name).collect(Collectors.toSet());
        assertEquals(workers, selected(overlay.get("Service", "hypha").map("spec.selector")));
        assertEquals(
                Set.of("hypha-console"),
                selected(overlay.get("Service", "hypha-console").map("spec.selector")));
        workers.forEach(
                name -> assertEquals(1, overlay.get("PodDisruptionBudget", name).number("spec.maxUnavailable")));
    }

    @Test
    void podsAreConfinedAndHaveAVolumeForEachMount() {
        workloads().forEach(each -> {
            assertEquals("true", each.pod().text("securityContext.runAsNonRoot"));
            assertEquals("true", each.container().text("securityContext.readOnlyRootFilesystem"));
            assertEquals(
                    each.container().list("volumeMounts").stream()
                            .map(mount -> mount.text("name"))
                            .sorted()
                            .toList(),
                    Stream.concat(
                                    each.pod().list("volumes").stream(),
                                    each.manifest().list("spec.volumeClaimTemplates").stream()
                                            .map(claim -> claim.at("metadata")))
                            .map(volume -> volume.text("name"))
                            .sorted()
                            .toList());
        });
    }

    @Test
    void workersCountTheProcessorsThatTheyRequestAndHaveADiskAndAnAccount() throws IOException {
        for (Workload group : overlay.workers()) {
            assertEquals(
                    Map.of("hypha.processors", 1L), config(group).identity().resources());
            assertTrue(group.container().has("resources.requests.ephemeral-storage"));
            assertEquals(
                    "hypha",
                    overlay.get("ServiceAccount", group.pod().text("serviceAccountName"))
                            .text("metadata.namespace"));
        }
    }

    @Test
    void corePodsAvoidEachOthersZones() {
        Yaml term = new Workload(overlay.get("StatefulSet", "hypha"))
                .pod()
                .list("affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution")
                .getFirst()
                .at("podAffinityTerm");
        assertEquals("topology.kubernetes.io/zone", term.text("topologyKey"));
        assertEquals(Set.of("hypha"), selected(term.map("labelSelector.matchLabels")));
    }

    private Stream<Workload> workloads() {
        return overlay.all("StatefulSet", "Deployment").stream().map(Workload::new);
    }

    private Set<String> selected(Map<String, String> selector) {
        return workloads()
                .filter(each -> each.matches(selector))
                .map(Workload::name)
                .collect(Collectors.toSet());
    }

    private static Map<String, String> variables(Workload group) {
        return group.environment(group.name() + "-0", ADDRESS);
    }

    private ClusterConfig config(Workload group) throws IOException {
        String name = group.pod().named("volumes", "config").orElseThrow().text("configMap.name");
        String text = overlay.get("ConfigMap", name).map("data").get("hypha.yaml");
        return ClusterConfig.load(Files.writeString(folder.resolve("hypha.yaml"), text), variables(group));
    }

    @Test
    void workersShareEitherAVolumeOrABucket() throws IOException {
        for (Workload group : overlay.workers()) {
            assertEquals(
                    config(group).checkpoints().store().equals(Optional.of("file")),
                    overlay.text().contains("hypha-data"));
        }
    }
}
