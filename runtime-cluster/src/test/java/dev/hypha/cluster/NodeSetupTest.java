package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Placement;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.NodeSetup;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Nodes without a program of their own, which are set up by service lists on their class path.
@Timeout(120)
class NodeSetupTest {
    @TempDir
    private Path directory;

    private String classPath = "";

    /// The service list is not among the test's own classes, so that the nodes of other tests have no setup.
    @BeforeEach
    void listTheSetup() throws IOException {
        Path list = directory.resolve("jar/META-INF/services/" + NodeSetup.class.getName());
        Files.createDirectories(list.getParent());
        Files.writeString(list, TillSetup.class.getName() + "\r\n");
        classPath = directory.resolve("jar") + File.pathSeparator + System.getProperty("java.class.path");
    }

    private static ClusterRuntime client(String endpoint) {
        return ClusterRuntime.builder().cluster("test").client().peers(endpoint).start();
    }

    @Test
    @Tag("process")
    void aStockNodeKeepsItsObjectsUntilTheLastCallHasEnded() throws IOException, InterruptedException {
        assertEquals(0, exitCodeOf(NodeMain.class, "", ChildJvm::terminate));
    }

    @Test
    @Tag("process")
    void soItDoesAfterCtrlC() throws IOException, InterruptedException {
        assertEquals(0, exitCodeOf(NodeMain.class, "", node -> node.signal("INT")));
    }

    @Test
    @Tag("process")
    void soDoesANodeWithinAProgram() throws IOException, InterruptedException {
        assertEquals(
                143,
                exitCodeOf(EmbeddedWorker.class, "node-setups: true\nclose-on-shutdown: true\n", ChildJvm::terminate));
    }

    private interface Signal {
        void to(ChildJvm node) throws IOException, InterruptedException;
    }

    private int exitCodeOf(Class<?> program, String more, Signal signal) throws IOException, InterruptedException {
        Path config = Files.writeString(directory.resolve("node.yaml"), """
                cluster: test
                node: worker
                listen: tcp://127.0.0.1:0
                drain-timeout: 1m
                settings: {till: coins}
                labels: {zone: eu-1}
                """ + more);
        try (ChildJvm worker = JvmCommand.of(
                                program, program == NodeMain.class ? "--config=" + config : config.toString())
                        .classPath(classPath)
                        .start();
                ClusterRuntime client = client(worker.endpoint())) {
            JoinHandle<String> counting =
                    client.spawn(TillCalls.countAt(directory.toString()).on(Placement.selecting("till, zone = eu-1")));
            String unusedNode = Tasks.awaitArrival(directory);
            signal.to(worker);
            Await.until(() -> client.nodes().stream()
                    .noneMatch(node -> node.id().name().equals("worker") && node.state() == NodeInfo.State.ACTIVE));
            Tasks.open(directory);
            assertEquals("coins at worker", counting.join());
            worker.await("the till is closed");
            return worker.awaitExit();
        }
    }

    @Test
    @Tag("process")
    void aStockNodeThatCannotBeSetUpSaysWhoseFaultItIs() throws IOException, InterruptedException {
        Files.writeString(
                directory.resolve("jar/META-INF/services/" + NodeSetup.class.getName()), "shop.Gone # was renamed\n");
        String said = JvmCommand.of(NodeMain.class, "--listen", "tcp://127.0.0.1:0")
                .classPath(classPath)
                .start()
                .endsWith(1);
        assertTrue(
                said.contains("the node could not start: HYP-RUN-008 the node setup shop.Gone, which "
                        + directory.resolve("jar") + " lists"),
                said);
        assertFalse(said.contains("\tat "), said);
    }

    @Test
    void aRuntimeWithinAProgramIsSetUpIfItsFileSaysSo() throws IOException, InterruptedException {
        List<String> files = List.of("mode: local", "listen: tcp://127.0.0.1:0");
        for (String kind : files) {
            Path file = Files.writeString(
                    directory.resolve("open.yaml"),
                    kind + "\nnode: here\nnode-setups: true\nsettings:\n  till: notes\n");
            try (DistributedRuntime runtime = withList(() -> DistributedRuntime.open(file))) {
                assertEquals(
                        "notes at here",
                        runtime.spawn(TillCalls.content().on(Placement.selecting("zone = unknown")))
                                .join());
            }
            Files.writeString(file, kind + "\n");
            try (DistributedRuntime runtime = withList(() -> DistributedRuntime.open(file))) {
                assertFalse(runtime.explain(TillCalls.content()).toString().contains("admitted=true"));
            }
        }
    }

    private interface Opening {
        DistributedRuntime open();
    }

    private DistributedRuntime withList(Opening opening) throws MalformedURLException {
        ClassLoader own = Thread.currentThread().getContextClassLoader();
        URL jar = directory.resolve("jar").toUri().toURL();
        Thread.currentThread().setContextClassLoader(new URLClassLoader(new URL[] {jar}, own));
        try {
            return opening.open();
        } finally {
            Thread.currentThread().setContextClassLoader(own);
        }
    }

    @Test
    void aBuilderTakesASetupAndGoesBeforeIt() throws InterruptedException {
        List<Till> closed = new ArrayList<>();
        Till own = new Till("own");
        try (ClusterRuntime runtime = ClusterRuntime.builder()
                .node("here")
                .listen("tcp://127.0.0.1:0")
                .setup(new TillSetup())
                .setup(node -> closed.add(node.closeAtEnd(new Till("other"))))
                .bind(Till.class, own)
                .label("zone", "eu-1")
                .start()) {
            assertEquals("own", runtime.spawn(TillCalls.content()).join());
            assertEquals("eu-1", runtime.self().labels().get("zone"));
            assertEquals("yes", runtime.self().labels().get("till"));
            assertFalse(closed.getFirst().isClosed());
        }
        assertTrue(closed.getFirst().isClosed());
        assertFalse(own.isClosed());
    }

    @Test
    void aListenerOfASetupHearsOfTheNodesCalls() throws InterruptedException {
        List<String> spawned = new CopyOnWriteArrayList<>();
        RuntimeListener listener = new RuntimeListener() {
            @Override
            public CallListener callSpawned(NodeId node, JoinHandle<?> call) {
                spawned.add(call.id() + " at " + node);
                return RuntimeListener.super.callSpawned(node, call);
            }
        };
        try (ClusterRuntime runtime = ClusterRuntime.builder()
                .node("here")
                .listen("tcp://127.0.0.1:0")
                .setup(node -> node.listener(listener))
                .start()) {
            JoinHandle<Integer> call = runtime.spawn(TasksCalls.add(2, 3));
            assertEquals(5, call.join());
            assertEquals(List.of(call.id() + " at here"), spawned);
        }
    }

    @Test
    void whatWasOpenedIsClosedIfTheNodeDoesNotStart() {
        List<Till> opened = new ArrayList<>();
        try (ClusterRuntime taken =
                ClusterRuntime.builder().listen("tcp://127.0.0.1:0").start()) {
            ClusterRuntimeBuilder second = ClusterRuntime.builder()
                    .listen(taken.endpoint().orElseThrow())
                    .setup(node -> opened.add(node.closeAtEnd(new Till("in vain"))));
            assertThrows(RuntimeException.class, second::start);
        }
        assertTrue(opened.getFirst().isClosed());
    }
}
