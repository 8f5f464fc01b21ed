package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// The image and the manifests of `deploy` on a real kubelet, with the commands of `docs/deployment.md`. The scenarios
/// share the cluster and its images. A failed one leaves its folder, with the logs of the pods.
@EnabledOnOs(OS.LINUX)
@Timeout(1200)
@Tag("trial")
@Tag("long")
@Tag("process")
@Tag("timed") // beside other tests, the pods get too little processor time to renew a lock
class PodsTrialTest {
    private static final List<String> CORE = List.of("hypha-0", "hypha-1", "hypha-2");
    private static final List<String> BURST =
            IntStream.range(0, 5).mapToObj(n -> "hypha-burst-" + n).toList();
    private static final String LAPTOP = "../cluster/overlays/laptop/kustomization.yaml";

    private static KubernetesCluster cluster;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private Operator operator;

    @BeforeAll
    @Timeout(1200)
    static void startKubernetes(@TempDir Path shared) throws Exception {
        cluster = KubernetesCluster.withDocker(shared);
        Operator.buildImages(cluster, shared);
    }

    @BeforeEach
    void openShell() throws Exception {
        cluster.offerVolumes(4);
        operator = new Operator(cluster, folder);
    }

    @AfterEach
    void deleteEverything() throws Exception {
        operator.close();
        Programs.attempt("cp", "-R", cluster.nodeFile("/var/log/pods"), folder.resolve("logs"));
        Files.writeString(folder.resolve("events"), cluster.kubectl("get", "events", "--namespace=hypha"));
        cluster.kubectl("delete", "namespace", "hypha", "--ignore-not-found", "--wait=false");
        cluster.kubectl("delete", "pods", "--namespace=hypha", "--all", "--now"); // a failed scenario leaves busy ones
        cluster.kubectl("wait", "--for=delete", "--timeout=5m", "namespace/hypha");
    }

    @AfterAll
    static void stopKubernetes() throws Exception {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void podsRunAsTheManualSays() throws Exception {
        DeploymentPage first = DeploymentPage.section("Kubernetes");
        assertHas(operator.sh(first.commands()), "hypha-0", "hypha-1", "hypha-2", "pagerank: done");

        assertHas(operator.sh(DeploymentPage.section("Your own overlay").commands()), "com.example.Spelling.distance");
        try (ChildJvm forward = ChildJvm.start(operator.command(first.inline("kubectl -n hypha port-forward")))) {
            forward.await("Forwarding from");
            String[] address = operator.sh(first.inline("echo ")).split("#token=", -1);
            assertHas(operator.sh("""
                    curl -sS --cacert ../keys/hypha-ca/ca.pem -H 'Authorization: Bearer %s' '%sapi/v1/tasks?waitSeconds=8' \\
                        -d '{"function": "com.example.Spelling.distance", "arguments": {"from": "kitten", "to": "sitting"}}'
                    """.formatted(address[1], address[0])).replace(" ", ""), "\"result\":3");
        }

        operator.sh(DeploymentPage.section("Autoscaling").commands());
        assertHas(operator.sh("operate node ls"), "hypha-burst-0", "hypha-burst-1", "group=burst");

        operator.sh(DeploymentPage.section("When a pod is replaced").inline("kubectl delete namespace"));
        assertEquals("", cluster.kubectl("get", "pods,pvc,secrets", "--all-namespaces", "--output=name"));
    }

    @Test
    @OnlyInTrial
    void podsAreDeletedRenewedAndRestartedUnderLoad() throws Exception {
        String apples;
        try (PodsUnderLoad load = startLoad("kubectl apply -k ../cluster/overlays/laptop")) {
            deleteBusyPodAndEvictTheNext(load);
            renewCertificates(load);
            operator.sh("kubectl -n hypha rollout restart statefulset/hypha");
            operator.awaitRollout();
            load.awaitRunningOn(CORE);
            for (String pod : CORE) {
                Await.value(() -> raftConnectionsOf(pod), others -> others == 2);
            }
            apples = load.finish(CORE);
        }
        operator.sh("kubectl -n hypha delete pods --selector app.kubernetes.io/component=worker");
        operator.awaitRollout();
        assertHas(operator.sh("operate register get shop/apples"), apples);
        Await.value(() -> operator.sh("operate job status views"), status -> status.contains("running"));
    }

    /// The pod finishes its call. Meanwhile it is alive but not ready, and the next may be evicted only once
    /// it is back.
    private void deleteBusyPodAndEvictTheNext(PodsUnderLoad load) throws Exception {
        load.application.ask("pin hypha-1");
        operator.sh("kubectl -n hypha delete pod hypha-1 --wait=false");
        Await.value(() -> operator.probe("hypha-1", "/ready"), "503"::equals);
        assertEquals("200", operator.probe("hypha-1", "/health"));
        operator.sh("kubectl -n hypha wait --for=jsonpath={.status.disruptionsAllowed}=0 pdb/hypha");
        assertHas(evict("hypha-2"), "disruption budget");
        assertHas(load.application.ask("release"), "1 succeeded");

        // As `kubectl drain` does. Unlike an update, it does not wait for minReadySeconds.
        String evicted = uidOf("hypha-2");
        Await.value(() -> evict("hypha-2"), answer -> answer.contains("Success"));
        assertEquals("200", operator.probe("hypha-1", "/ready?coordination"));
        Await.value(() -> uidOf("hypha-2"), uid -> !uid.equals(evicted));
        operator.awaitRollout();
        load.awaitRunningOn(CORE);
    }

    private String evict(String pod) throws Exception {
        return operator.sh("""
                echo '{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "%1$s"}}' |
                    kubectl create --raw /api/v1/namespaces/hypha/pods/%1$s/eviction -f - || true
                """.formatted(pod));
    }

    /// To how many members a pod has connected. A follower needs them only for an election, but then at once.
    private long raftConnectionsOf(String pod) throws Exception {
        // The third column has the other end in hexadecimal, and 01 means established.
        return operator.sh("kubectl -n hypha exec " + pod + " -- sh -c 'cat /proc/net/tcp*'")
                .lines()
                .map(line -> line.strip().split("\\s+", -1))
                .filter(columns -> columns[2].endsWith(":%04X".formatted(7201)) && columns[3].equals("01"))
                .map(columns -> columns[2])
                .distinct()
                .count();
    }

    private String uidOf(String pod) throws Exception {
        return operator.sh("kubectl -n hypha get pod " + pod + " --ignore-not-found --output jsonpath={.metadata.uid}");
    }

    /// Runs the page's command, and then the line that it has added to the crontab.
    private void renewCertificates(PodsUnderLoad load) throws Exception {
        Path certificate = folder.resolve("keys/nodes/hypha-0/cert.pem");
        load.application.ask("pin hypha-0");
        for (String command : List.of(
                DeploymentPage.section("Certificates").commands(), "env -i sh -c \"$(cut -d ' ' -f 6- ../crontab)\"")) {
            String before = Files.readString(certificate);
            operator.sh(command);
            assertNotEquals(before, Files.readString(certificate));
            awaitIssuedCertificates();
        }
        load.awaitRunningOn(CORE);
        assertHas(load.application.ask("release"), "1 succeeded");
    }

    private void awaitIssuedCertificates() throws Exception {
        for (String pod : CORE) {
            awaitCertificate(pod, 7101, "nodes/" + pod);
            awaitCertificate(pod, 7201, "nodes/" + pod);
        }
        String console =
                operator.sh("kubectl -n hypha get pods --selector app.kubernetes.io/component=console -o name");
        awaitCertificate(console.replace("pod/", ""), 7100, "https");
    }

    private void awaitCertificate(String pod, int port, String keys) throws Exception {
        String issued =
                Files.readString(folder.resolve("keys/" + keys + "/cert.pem")).strip();
        Await.value(() -> operator.certificateAt(pod, port), shown -> shown.contains(issued));
    }

    @Test
    @OnlyInTrial
    void podsScaleFromTwoToFiveAndBackUnderLoad() throws Exception {
        List<String> added = BURST.subList(2, 5);
        try (PodsUnderLoad load =
                startLoad(DeploymentPage.section("Autoscaling").commands())) {
            // There is no metrics server, so this does what the autoscaler would.
            operator.sh("kubectl -n hypha scale statefulset/hypha-burst --replicas 5");
            operator.awaitRollout();
            load.awaitRunningOn(Stream.concat(CORE.stream(), BURST.stream()).toList());
            load.application.ask("wander 40");
            for (String pod : added) {
                load.application.ask("pin " + pod);
            }

            operator.sh("kubectl -n hypha scale statefulset/hypha-burst --replicas 2");
            for (String pod : added) {
                Await.value(() -> operator.probe(pod, "/ready"), "503"::equals);
            }
            assertHas(load.application.ask("release"), "3 succeeded");
            load.awaitRunningOn(
                    Stream.concat(CORE.stream(), BURST.stream().limit(2)).toList());
            operator.sh("kubectl -n hypha wait --for=delete --timeout=2m pod " + String.join(" ", added));

            List<String> ways = load.application
                    .ask("arrive")
                    .lines()
                    .filter(line -> line.startsWith("ran on "))
                    .toList();
            assertEquals(
                    40,
                    ways.stream()
                            .filter(way -> way.matches(".* hypha-burst-[01]"))
                            .count(),
                    ways::toString);
            assertTrue(ways.stream().anyMatch(way -> way.matches(".*burst-[2-4] .*")), ways::toString);
            load.finish(added);
        }
    }

    private PodsUnderLoad startLoad(String deploy) throws Exception {
        operator.prepare();
        operator.sh("kubectl label namespace hypha pod-security.kubernetes.io/enforce=restricted");
        PodsUnderLoad.allow(operator);
        operator.sh(deploy);
        operator.awaitRollout();
        return new PodsUnderLoad(operator);
    }

    @Test
    @OnlyInTrial
    void podsWithoutAQuorumAreAliveButNotReady() throws Exception {
        operator.prepare();
        operator.append(LAPTOP, "replicas: [{name: hypha, count: 1}]\n");
        operator.sh("kubectl apply -k ../cluster/overlays/laptop");
        Await.value(
                () -> operator.sh("kubectl -n hypha logs hypha-0 || true"),
                log -> log.contains("a quorum needs") && log.contains("listens at"));
        assertEquals("503", operator.probe("hypha-0", "/ready"));
        assertEquals("200", operator.probe("hypha-0", "/health"));

        operator.sh("kubectl -n hypha scale statefulset/hypha --replicas 2");
        Await.value(() -> operator.probe("hypha-0", "/ready"), "200"::equals);
        assertEquals("503", operator.probe("hypha-0", "/ready?coordination"), "the first start needs all members");

        operator.sh("kubectl -n hypha scale statefulset/hypha --replicas 3");
        operator.awaitRollout();
        assertEquals("200", operator.probe("hypha-0", "/ready?coordination"));
    }

    @Test
    @OnlyInTrial
    void podsWriteToAShareOfRootWithTheComponentForThat() throws Exception {
        operator.prepare();
        // Like many shares, a hostPath does not get the fsGroup.
        operator.append(LAPTOP, """
                patches:
                  - patch: |
                      {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: hypha}, spec: {template: {spec: {volumes: [
                        {name: data, persistentVolumeClaim: null, hostPath: {path: /var/lib/share, type: DirectoryOrCreate}}]}}}}
                """);
        operator.sh("kubectl apply -k ../cluster/overlays/laptop");
        Await.value(
                () -> operator.sh("kubectl -n hypha logs hypha-0 || true").replace("\\/", "/"),
                log -> log.contains("HYP-CKPT-001") && log.contains("/data/checkpoints"));

        operator.sh("sed -i 's|^patches:|  - ../../components/writable-data\\n&|' " + LAPTOP);
        operator.apply("laptop");
        assertEquals(10001, Files.getAttribute(cluster.nodeFile("/var/lib/share/checkpoints"), "unix:uid"));
    }

    /// cert-manager itself does not run. Folders of the node, which [CsiDriver] fills, replace the volumes of its
    /// driver.
    @Test
    @OnlyInTrial
    void podsAcceptTheCertificatesThatTheyAskOfCertManager() throws Exception {
        Overlay overlay = Overlay.render("cert-manager");
        for (String pod : CORE) {
            issue(overlay.get("StatefulSet", "hypha"), "tls", pod);
        }
        issue(overlay.get("Deployment", "hypha-console"), "tls", "console");
        issue(overlay.get("Deployment", "hypha-console"), "https", "console");
        operator.prepare();
        operator.append("../cluster/overlays/cert-manager/kustomization.yaml", """
                  - ../../components/one-machine
                patches:
                  - target: {group: cert-manager.io}
                    patch: "{$patch: delete, kind: Any, metadata: {name: any}}"
                  - patch: |
                      {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: hypha}, spec: {template: {spec: {
                        volumes: [{name: tls, csi: null, hostPath: {path: /var/lib/issued/tls}}]}}}}
                  - target: {kind: StatefulSet}
                    patch: |
                      - op: add
                        path: /spec/template/spec/containers/0/env/-
                        value: {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
                      - {op: test, path: /spec/template/spec/containers/0/volumeMounts/2/name, value: tls}
                      - {op: add, path: /spec/template/spec/containers/0/volumeMounts/2/subPathExpr, value: $(POD_NAME)}
                  - patch: |
                      {apiVersion: apps/v1, kind: Deployment, metadata: {name: hypha-console}, spec: {template: {spec: {
                        volumes: [{name: tls, csi: null, hostPath: {path: /var/lib/issued/tls/console}},
                                  {name: https, csi: null, hostPath: {path: /var/lib/issued/https/console}}]}}}}
                """);
        operator.apply("cert-manager");
        assertHas(operator.sh("operate register put shop/apples 1234; operate register get shop/apples"), "1234");
    }

    private void issue(Yaml workload, String volume, String pod) throws Exception {
        Map<String, String> asked = new Workload(workload)
                .pod()
                .named("volumes", volume)
                .orElseThrow()
                .map("csi.volumeAttributes");
        Path place = Files.createDirectories(cluster.nodeFile("/var/lib/issued/" + volume + "/" + pod));
        for (var file : CsiDriver.issue(folder, asked, pod).entrySet()) {
            Path written = Files.writeString(place.resolve(file.getKey()), file.getValue());
            Files.setAttribute(written, "unix:gid", Integer.valueOf(asked.get("csi.cert-manager.io/fs-group")));
            Files.setAttribute(written, "unix:mode", 0440);
        }
    }
}
