package dev.hypha.coordination.ratis;

import static dev.hypha.testkit.coordination.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Topology;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.Trial;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// Raft nodes as processes. They get new ports at each start, and find each other through a file. Their logs are in
/// `target/trial`.
final class Processes implements AutoCloseable {
    private final Path folder;
    private final List<String> settings;
    private final Map<String, Child> children = new ConcurrentSkipListMap<>();
    private final Map<String, String> endpoints = new TreeMap<>();
    private final List<ClusterRuntime> clients = new ArrayList<>();

    private record Child(Process process, BlockingQueue<String> answers, Queue<String> log) {}

    Processes(Path folder, String... settings) throws IOException {
        this.folder = folder;
        this.settings = new ArrayList<>(List.of(settings));
        if (!Trial.FULL) {
            this.settings.addAll(List.of("election-timeout=400ms", "snapshot-bytes=200000", "check-period=2s"));
        }
        Files.writeString(folder.resolve("peers"), "");
    }

    /// Changes a setting for the nodes that start later.
    void replaceSetting(String before, String after) {
        Collections.replaceAll(settings, before, after);
    }

    /// Starts nodes. One whose name begins with `client` keeps no state.
    void start(String... names) throws Exception {
        for (String name : names) {
            launch(name);
        }
        for (String name : names) {
            endpoints.put(name, ask(name, "endpoint"));
        }
        Files.move(
                Files.write(folder.resolve("peers.new"), endpoints.values()),
                folder.resolve("peers"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private void launch(String name) throws IOException {
        List<String> lines = new ArrayList<>(List.of("node=" + name, "discovery=file:" + folder.resolve("peers")));
        if (name.startsWith("client")) {
            lines.add("client=true");
        } else {
            lines.addAll(List.of(
                    "listen=tcp://127.0.0.1:0",
                    "coordination.algorithm=raft",
                    "coordination.folder=" + folderOf(name)));
            settings.forEach(each -> lines.add("coordination." + each));
        }
        Path properties = Files.write(folder.resolve(name + ".properties"), lines);
        Process process = JvmCommand.of(TrialNode.class, properties.toString())
                .options("-Xmx256m", "-XX:MaxDirectMemorySize=128m", "-XX:+ExitOnOutOfMemoryError")
                .builder()
                .redirectErrorStream(true)
                .start();
        Child child = new Child(process, new LinkedBlockingQueue<>(), new ConcurrentLinkedQueue<>());
        children.put(name, child);
        Path log = Files.createDirectories(Path.of("target", "trial")).resolve(name + ".log");
        Thread.ofPlatform().daemon().start(() -> read(child, log));
    }

    private static void read(Child child, Path log) {
        try (BufferedReader output = child.process().inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                (line.startsWith("=") ? child.answers() : child.log()).add(line);
                Files.writeString(log, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
        } catch (IOException e) {
            child.log().add(e.toString());
        }
    }

    String ask(String name, String line) throws Exception {
        Child child = children.get(name);
        child.process().outputWriter().append(line).append('\n').flush();
        await(() -> !child.answers().isEmpty() || !child.process().isAlive());
        return Objects.requireNonNull(child.answers().poll(), () -> name + " has ended: " + child.log())
                .substring(1);
    }

    void awaitLog(String name, String text) throws Exception {
        await(() -> String.join("\n", children.get(name).log()), log -> log.contains(text));
    }

    boolean runs(String name) {
        return children.containsKey(name);
    }

    Path folderOf(String name) {
        return folder.resolve(name);
    }

    ClusterRuntime connect() {
        clients.add(ClusterRuntime.builder()
                .client()
                .discovery("file:" + folder.resolve("peers"))
                .coordination(Map.of("proposal-timeout", "80s"))
                .start());
        return clients.getLast();
    }

    void kill(String... names) {
        Stream.of(names)
                .map(name -> children.remove(name).process().destroyForcibly())
                .toList()
                .forEach(process -> process.onExit().join());
        Stream.of(names).forEach(endpoints::remove);
    }

    /// Runs a command whose last argument is the node's process id.
    void run(String name, String... command) throws Exception {
        List<String> words = new ArrayList<>(List.of(command));
        words.add(Long.toString(children.get(name).process().pid()));
        assertEquals(0, new ProcessBuilder(words).start().waitFor(), words::toString);
    }

    void pause(String name) throws Exception {
        run(name, "kill", "-STOP");
    }

    void resume(String name) throws Exception {
        run(name, "kill", "-CONT");
    }

    /// The share of one core that all processes use together, during ten seconds.
    double cpuPercent() throws InterruptedException {
        LongSupplier millis = () -> children.values().stream()
                .mapToLong(child ->
                        child.process().info().totalCpuDuration().orElseThrow().toMillis())
                .sum();
        long before = millis.getAsLong();
        Thread.sleep(Trial.size(0, 10_000));
        return (millis.getAsLong() - before) / 100.0;
    }

    /// Waits until every group has a leader and exactly these members.
    static Topology awaitMembers(Coordination client, String... names) throws Exception {
        return await(
                client::topology,
                topology -> topology.leader().isPresent()
                        && topology.problems().isEmpty()
                        && topology.groups().stream()
                                .allMatch(group -> group.replicas().stream()
                                        .map(replica -> replica.node().name())
                                        .toList()
                                        .equals(List.of(names))));
    }

    @Override
    public void close() {
        clients.forEach(ClusterRuntime::kill);
        kill(children.keySet().toArray(String[]::new));
    }
}
