package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.Installed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// A Kubernetes of one node with a real kubelet, which `src/test/servers/kubernetes.sh` runs in namespaces of its own.
/// Nothing of it is left after [#close], or after this JVM has been killed.
///
/// This JVM reaches none of its addresses. Programs do, behind the words of [#onNode] or [#onUsersMachine]. There is no
/// registry, so a pod can use only imported images, and none with the tag `latest`.
final class KubernetesCluster implements AutoCloseable {
    static final String NODE = "10.99.0.1";

    private static final Path SCRIPTS = Checkout.file("distribution/src/test/servers");
    private static final List<String> ON_PATH = List.of(
            "kubectl",
            "kube-apiserver",
            "kube-controller-manager",
            "kube-scheduler",
            "kubelet",
            "etcd",
            "containerd",
            "runc",
            "ip",
            "curl",
            "openssl",
            "dpkg");
    private static final List<String> FILES =
            List.of("/usr/lib/cni/ptp", "/usr/sbin/dnsmasq", "/usr/sbin/nft", "/bin/busybox");
    private static final String JRE_CONFIG = """
            {"Cmd": ["/bin/bash"], "Env": ["JAVA_HOME=/opt/java/openjdk", "LANG=C.UTF-8",
             "PATH=/opt/java/openjdk/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"]}""";

    private final Path folder;
    private final Process script;
    /// The folder in `/proc` of a process in the cluster's namespaces.
    private final Path inside;

    /// Starts it, and returns when pods can run. Skips the test if the machine lacks something.
    ///
    /// @param parent gets the folder `kubernetes` with the servers' logs, until the cluster ends
    KubernetesCluster(Path parent) throws IOException, InterruptedException {
        this(parent, Map.of());
    }

    /// Starts it with a Docker engine for building images, which [#dockerHost] reaches.
    static KubernetesCluster withDocker(Path parent) throws IOException, InterruptedException {
        Programs.need(Installed.program("dockerd").isPresent(), "dockerd");
        return new KubernetesCluster(parent, Map.of("WITH_DOCKER", "true"));
    }

    private KubernetesCluster(Path parent, Map<String, String> options) throws IOException, InterruptedException {
        needPrograms();
        folder = Files.createDirectories(parent).toAbsolutePath().resolve("kubernetes");
        // It must outlive this JVM to clean up. So it is no ChildJvm, and has its own process group.
        ProcessBuilder command = Programs.builder(List.of("setsid", SCRIPTS.resolve("kubernetes.sh"), folder));
        command.environment().putAll(options);
        script = command.start();
        inside = Path.of("/proc", awaitReady());
    }

    private static void needPrograms() throws InterruptedException {
        Programs.need(Programs.attempt("unshare", "--net", "--mount", "true").exit() == 0, "root");
        List<String> missing = Stream.concat(
                        ON_PATH.stream().filter(name -> Installed.program(name).isEmpty()),
                        FILES.stream().filter(file -> !Files.isExecutable(Path.of(file))))
                .toList();
        Programs.need(missing.isEmpty(), "a kubelet, and lacks " + missing);
    }

    private String awaitReady() throws IOException {
        StringBuilder output = new StringBuilder();
        while (true) {
            String line = script.inputReader().readLine();
            assertNotNull(line, () -> "Kubernetes did not start:\n" + output);
            if (line.startsWith("ready ")) {
                return line.substring("ready ".length());
            }
            output.append(line).append('\n');
        }
    }

    /// The file with which `kubectl` is the administrator, on the node and on the user's machine.
    Path kubeconfig() {
        return folder.resolve("kubeconfig");
    }

    /// The words before a command that runs in the node's network, and so reaches all pods. They set `KUBECONFIG`.
    List<String> onNode() {
        return enter(inside.resolve("ns/net"));
    }

    /// The words before a command that reaches only the API server. Its other packets are dropped. They set
    /// `KUBECONFIG`.
    List<String> onUsersMachine() {
        return enter(nodeFile("/run/netns/user"));
    }

    private List<String> enter(Path network) {
        return List.of(
                "nsenter",
                "--net=" + network,
                "env",
                "KUBECONFIG=" + kubeconfig(),
                "KUBECACHEDIR=" + folder.resolve("cache"),
                "NO_PROXY=*",
                "no_proxy=*");
    }

    /// The value of `DOCKER_HOST` for the engine of [#withDocker].
    String dockerHost() {
        return "unix://" + nodeFile("/run/docker.sock");
    }

    /// Where this JVM finds a file of the node.
    Path nodeFile(String absolutePath) {
        return Path.of(inside + "/root" + absolutePath);
    }

    /// Runs `kubectl` as the administrator, requires that it succeeds, and returns its output with its warnings.
    String kubectl(Object... words) throws InterruptedException {
        return runOnNode("kubectl", words);
    }

    private String runOnNode(String program, Object... words) throws InterruptedException {
        return Programs.run(Stream.of(onNode(), List.of(program), List.of(words))
                .flatMap(List::stream)
                .toArray());
    }

    /// Drops all packets between the user's machine and the cluster, or lets them pass again. No connection is reset.
    void cutUsersLink(boolean cut) throws InterruptedException {
        drop("user_link", cut);
    }

    /// Drops all packets from one pod to another, or lets them pass again.
    void blockBetweenPods(boolean blocked) throws InterruptedException {
        drop("between_pods", blocked);
    }

    /// Lets pods and the user's machine reach a port of the node's loopback at [#NODE], and counts the user's bytes.
    void expose(int port) throws InterruptedException {
        runOnNode("sh", "-c", "echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet");
        runOnNode("/usr/sbin/nft", """
                add counter ip cluster port_%1$d
                add chain ip cluster to_%1$d { type nat hook prerouting priority -100; }
                add rule ip cluster to_%1$d tcp dport %1$d dnat to 127.0.0.1
                insert rule ip cluster input iifname uplink tcp dport %1$d counter name port_%1$d accept
                insert rule ip cluster output oifname uplink tcp sport %1$d counter name port_%1$d
                """.formatted(port));
    }

    /// What the user's machine has sent to an exposed port, and received from it.
    long usersBytesAt(int port) throws InterruptedException {
        String counter = runOnNode("/usr/sbin/nft", "list counter ip cluster port_" + port);
        return Long.parseLong(counter.replaceAll("(?s).*bytes (\\d+).*", "$1"));
    }

    private void drop(String chain, boolean all) throws InterruptedException {
        runOnNode(
                "/usr/sbin/nft", (all ? "add rule ip cluster %s drop" : "flush chain ip cluster %s").formatted(chain));
    }

    /// Adds volumes for claims without a storage class. Each serves once. They belong to root, as new disks do, and
    /// unlike a `hostPath` they get the `fsGroup` of their pod.
    void offerVolumes(int count) throws IOException, InterruptedException {
        Path volumes = Files.createDirectories(nodeFile("/var/lib/volumes"));
        StringBuilder manifests = new StringBuilder();
        for (int i = 0; i < count; i++) {
            manifests.append(
                    volumeNamed(Files.createTempDirectory(volumes, "volume-").getFileName()));
        }
        kubectl("create", "--filename", Files.writeString(folder.resolve("volumes.yaml"), manifests));
    }

    private static String volumeNamed(Path name) {
        return """
                ---
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: %1$s}
                spec:
                  capacity: {storage: 50Gi}
                  accessModes: [ReadWriteOnce, ReadWriteMany]
                  local: {path: /var/lib/volumes/%1$s}
                  nodeAffinity:
                    required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}
                """.formatted(name);
    }

    /// Where this JVM finds the files of a bound claim.
    Path filesOf(String namespace, String claim) throws InterruptedException {
        return nodeFile("/var/lib/volumes/"
                + kubectl("get", "--namespace", namespace, "pvc", claim, "--output=jsonpath={.spec.volumeName}"));
    }

    /// Makes an image of a folder.
    ///
    /// @param config the JSON object `config` of an image, such as `{"Entrypoint": ["/bin/sh"]}`
    void importImage(String name, Path root, String config) throws IOException, InterruptedException {
        Path layer = Files.createTempFile(folder, "layer", ".tar");
        Programs.run("tar", "-cf", layer, "-C", root, ".");
        load(SCRIPTS.resolve("image.sh"), name, layer, config);
        Files.delete(layer);
    }

    /// Makes an image like `eclipse-temurin`, with the Java of this JVM. Its user is root.
    void importJre(String name) throws IOException, InterruptedException {
        load(printJreImage(name).toArray());
    }

    /// A command that prints the image of [#importJre] in the format of `docker save`. Its layer is kept in `target`.
    static List<Object> printJreImage(String name) throws IOException, InterruptedException {
        Path maker = SCRIPTS.resolve("jre-layer.sh");
        String java = System.getProperty("java.home");
        int key = Objects.hash(java, Runtime.version().toString(), Files.readString(maker));
        Path layer = Path.of("target/jre-layer-%08x.tar".formatted(key)).toAbsolutePath();
        if (!Files.exists(layer)) {
            Programs.run(maker, java, layer);
        }
        return List.of(SCRIPTS.resolve("image.sh"), name, layer, JRE_CONFIG);
    }

    /// Imports the images that a command prints in the format of `docker save`.
    void load(Object... command) throws InterruptedException {
        String pipeline = "set -o pipefail; \"$@\" | ctr --address \"$0\" --namespace k8s.io images import -";
        Programs.run(Stream.concat(
                        Stream.of("bash", "-c", pipeline, nodeFile("/run/containerd/containerd.sock")),
                        Stream.of(command))
                .toArray());
    }

    /// Ends all pods and servers at once, and waits until nothing is left.
    @Override
    public void close() throws IOException {
        script.getOutputStream().close();
        assertEquals(0, script.onExit().join().exitValue(), "a server of Kubernetes has ended early");
    }
}
