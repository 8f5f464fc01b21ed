package dev.hypha.distribution;

import static dev.hypha.testkit.coordination.Eventually.await;

import dev.hypha.ClusterNode;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.testkit.internal.Trial;
import dev.hypha.testkit.internal.mix.EventFiles;
import dev.hypha.testkit.soak.Books;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/// Runs the StatefulSets of an overlay as processes, with their arguments, variables and volumes. Only the absolute
/// paths and the address of the name server differ. Each new pod gets a new address.
final class Pods implements AutoCloseable {
    /// Random, so that two builds can use the same ports.
    private final String network = "127.%d.%d."
            .formatted(
                    ThreadLocalRandom.current().nextInt(1, 255),
                    ThreadLocalRandom.current().nextInt(256));
    private final Map<String, Pod> pods = new TreeMap<>();
    private final Overlay overlay;
    private final Path folder;
    private final Path launcher;
    private final Volumes volumes;
    private final ClusterDns dns;
    private int addresses = 1;

    /// @param more the names of the workers that need certificates beside the core
    Pods(String name, Path folder, List<String> more) throws Exception {
        Programs.need(Files.isExecutable(ClusterDns.PROGRAM), "dnsmasq");
        this.overlay = Overlay.render(name);
        this.folder = folder;
        launcher = Programs.install(folder.resolve("home"));
        volumes = new Volumes(overlay, folder);
        volumes.issue(more);
        dns = new ClusterDns(folder, network + 1, overlay.serviceName());
    }

    Pod get(String name) {
        return pods.get(name);
    }

    /// Starts pods together, without waiting for them.
    void start(List<String> names) throws Exception {
        for (String name : names) {
            Workload workload = new Workload(overlay.get("StatefulSet", name.substring(0, name.lastIndexOf('-'))));
            String address = network + ++addresses;
            Path root = folder.resolve(name + "@" + addresses);
            volumes.mount(workload, name, root);
            List<Object> words = new ArrayList<>(List.of(launcher));
            workload.container()
                    .list("args")
                    .forEach(word -> words.add(Volumes.below(root, word.value().toString())));
            ProcessBuilder builder =
                    Programs.builder(words).redirectOutput(root.resolve("log").toFile());
            workload.environment(name, address)
                    .forEach((key, value) -> builder.environment().put(key, Volumes.below(root, value)));
            builder.environment()
                    .put(EventFiles.VARIABLE, Books.eventsIn(folder).toString());
            builder.environment().merge("HYPHA_DISCOVERY", "&" + dns.option(), String::concat);
            if (!Trial.FULL) {
                builder.environment().put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1");
            }
            pods.put(name, new Pod(name, workload, address, root, builder.start()));
        }
        publish();
    }

    void awaitReady() throws Exception {
        for (Pod pod : pods.values()) {
            pod.awaitProbe("readiness", 200);
        }
    }

    /// Sends SIGTERM to pods together, and requires that they end in good order.
    void delete(List<String> names) throws Exception {
        names.forEach(name -> get(name).process().destroy());
        for (String name : names) {
            get(name).awaitCleanExit();
            pods.remove(name);
        }
        publish();
    }

    private void publish() throws Exception {
        dns.publish(pods.values().stream().map(Pod::address).toList());
    }

    /// Issues new certificates, and updates the volumes of the running pods.
    void renewCertificates() throws Exception {
        volumes.issue(List.of());
        for (Pod pod : pods.values()) {
            volumes.mount(pod.workload(), pod.name(), pod.root());
        }
    }

    /// Connects with the console's certificate, and waits until all pods are active members.
    ClusterRuntime client() throws Exception {
        Path keys = folder.resolve("keys/operator");
        Yaml tls = new Workload(overlay.get("Deployment", "hypha-console"))
                .pod()
                .named("volumes", "tls")
                .orElseThrow();
        if (tls.has("csi")) {
            keys = Files.createTempDirectory(folder, "operator");
            Volumes.project(keys, CsiDriver.issue(folder, tls.map("csi.volumeAttributes"), "console"), 0440);
        }
        ClusterConfig config = ClusterConfig.load(
                Files.writeString(folder.resolve("client.yaml"), "{client: true, replica: true, connect-timeout: 90s}"),
                Map.of(
                        "HYPHA_SECURITY_DIRECTORY",
                        keys.toString(),
                        "HYPHA_DISCOVERY",
                        "dns:" + overlay.serviceName() + ":7101?ttl-max=5s&" + dns.option()));
        ClusterRuntime client = ClusterRuntime.builder().config(config).start();
        awaitMembers(client);
        return client;
    }

    void awaitMembers(ClusterRuntime client) throws Exception {
        try {
            await(
                    () -> client.view().nodes().stream()
                            .filter(node -> node.facts().runsCalls() && node.state() == ClusterNode.State.ACTIVE)
                            .map(node -> node.id().name())
                            .collect(Collectors.toSet()),
                    pods.keySet()::equals);
        } catch (AssertionError e) {
            for (Pod pod : pods.values()) {
                pod.dumpThreads();
            }
            throw new AssertionError("the logs and threads of the pods are in " + folder, e);
        }
    }

    @Override
    public void close() {
        pods.values().forEach(pod -> pod.process().destroyForcibly().onExit().join());
        dns.close();
    }
}
