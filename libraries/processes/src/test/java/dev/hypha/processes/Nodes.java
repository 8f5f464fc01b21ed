package dev.hypha.processes;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Progress;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.membership.MembershipOptions;
import dev.hypha.processes.internal.node.ProcessReport;
import dev.hypha.processes.internal.node.ProcessReports;
import dev.hypha.spi.NeedResources;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// Workers and a client in this JVM, whose children are real processes.
record Nodes(TestCluster cluster, Path folder) implements AutoCloseable {
    /// Children of tests end before the optimizing compiler pays off.
    static final String QUICK = "-XX:TieredStopAtLevel=1";

    static Nodes start(Path folder) {
        return start(1, folder, "", new ClusterSetup.None());
    }

    /// @param keys further lines of the configuration, as properties
    static Nodes start(int workers, Path folder, String keys, ClusterSetup more) {
        return new Nodes(
                TestCluster.start(workers, ClusterTransport.TCP, 1, (name, node) -> {
                    try {
                        String text = "cluster=test\ncancel-grace=3s\nprocesses.folder=" + folder.resolve("children")
                                + "\n" + keys;
                        node.config(ClusterConfig.load(
                                Files.writeString(folder.resolve(name + ".properties"), text), Map.of()));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    node.resource(NeedResources.PROCESSORS, 2)
                            .resource(NeedResources.PROCESS_MEMORY, 1L << 30)
                            .setting("folder", folder.toString());
                    node.membership(MembershipOptions.DEFAULT); // starting JVMs hold up the quick times of tests
                    more.configure(name, node);
                }),
                folder);
    }

    ClusterRuntime client() {
        return cluster.client();
    }

    <R> JoinHandle<R> spawn(Call<R> call) {
        return client().spawn(call);
    }

    <R> R run(Call<R> call) throws InterruptedException {
        return spawn(call).join();
    }

    <R> List<JoinHandle<R>> spawnAll(int count, IntFunction<Call<R>> calls) {
        return IntStream.range(0, count).mapToObj(calls).map(this::spawn).toList();
    }

    static <R> List<R> joinAll(List<JoinHandle<R>> calls) throws InterruptedException {
        List<R> results = new ArrayList<>();
        for (JoinHandle<R> each : calls) {
            results.add(each.join());
        }
        return results;
    }

    static Failure failureOf(JoinHandle<?> call) {
        return assertThrows(CallFailedException.class, call::join).failure();
    }

    /// Waits for the first progress of a call, and returns its message.
    static String awaitProgress(JoinHandle<?> call) {
        return Await.value(call::progress, it -> !it.equals(Progress.NONE)).message();
    }

    /// A zombie, which nobody has collected yet, has no command.
    static void awaitGone(long pid) {
        Await.until(
                "the end of " + pid,
                () -> ProcessHandle.of(pid).flatMap(it -> it.info().command()).isEmpty());
    }

    /// That of the first worker, which may be too busy to answer the first question in time.
    ProcessReport report() {
        NodeId first = new NodeId(cluster.workers().getFirst());
        return Await.value(
                        () -> ProcessReports.ask(client(), _ -> true),
                        all -> all.answered().containsKey(first))
                .answered()
                .get(first);
    }

    /// That of the first worker.
    Map<String, Long> metric(String name) {
        return NodeBridge.of(cluster.runtime(cluster.workers().getFirst()))
                .metrics()
                .read(name);
    }

    long ended(String reason) {
        return metric("hypha.processes.ended").get(reason);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
