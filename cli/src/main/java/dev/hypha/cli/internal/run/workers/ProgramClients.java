package dev.hypha.cli.internal.run.workers;

import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.cli.internal.run.worker.WorkerList;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.security.SpiffeId;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.internal.NodeThread;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;

/// The clients that a program has open, and their connections to its workers. Thread safe.
final class ProgramClients {
    static final Duration CONNECTING_PAUSE = Duration.ofMillis(5);

    /// How long the program waits for its next connection. Many handshakes share its processors and its uplink.
    private static final Duration CONNECTING_MAX = Duration.ofSeconds(20);

    /// How long calls wait for a scheduler to replace their workers. Its queue may take days.
    private static final Duration QUEUE_MAX = Duration.ofDays(7);

    private final WorkerPlan plan;
    private final WorkerList list;
    private final RunAuthority authority;
    private final Supplier<List<String>> running;
    private final List<ClusterRuntime> open = new CopyOnWriteArrayList<>();
    private final CountDownLatch firstWorkers = new CountDownLatch(1);

    /// @param running gives the names of the workers that run
    ProgramClients(WorkerPlan plan, WorkerList list, RunAuthority authority, Supplier<List<String>> running) {
        this.plan = plan;
        this.list = list;
        this.authority = authority;
        this.running = running;
    }

    /// Starts one, and does not wait for its connections.
    ClusterRuntime add(List<RuntimeListener> listeners) {
        ClusterRuntimeBuilder builder = list.newMember(
                        authority.issue(SpiffeId.Role.CLIENT, "program"),
                        !plan.isOnThisMachine(),
                        plan.group().kind().isScheduled() ? QUEUE_MAX : WorkerList.OUTAGE_MAX)
                .replica()
                .reconnectGrace(plan.grace())
                .connectInBackground();
        plan.common().applyToClient(builder);
        listeners.forEach(builder::listener);
        ClusterRuntime client = builder.start();
        open.add(client);
        var _ = client.left().thenRun(() -> open.remove(client));
        return client;
    }

    /// Lets a client wait for the first workers only when the program needs one, which it does not for results that
    /// it remembers.
    void awaitWorkersAtFirstUse(ClusterRuntime client) {
        NodeBridge node = NodeBridge.of(client);
        node.peerGate(Optional.of(_ -> {
            try {
                if (!NodeThread.isCurrent()) {
                    firstWorkers.await();
                    var _ = awaitConnections(client, running.get());
                    node.peerGate(Optional.empty());
                    awaitMembership(client);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    /// The view follows the first connection after a round trip or two.
    private static void awaitMembership(ClusterRuntime client) throws InterruptedException {
        long begun = System.nanoTime();
        while (client.view().present().stream().noneMatch(each -> each.facts().runsCalls())
                && !workersOf(client, NodeInfo.State.ACTIVE).isEmpty()
                && System.nanoTime() - begun < CONNECTING_MAX.toNanos()) {
            Thread.sleep(CONNECTING_PAUSE);
        }
    }

    /// Records that the workers run for which a program waits.
    void firstWorkersRun() {
        firstWorkers.countDown();
    }

    boolean haveWorkers() {
        return firstWorkers.getCount() == 0;
    }

    /// Lets the first calls of a client see some workers, unless these end meanwhile.
    ///
    /// @return those that it has reached
    List<String> awaitConnections(ClusterRuntime client, List<String> expected) throws InterruptedException {
        long begun = System.nanoTime();
        Set<String> reached = new HashSet<>();
        while (true) {
            List<String> connected = workersOf(client, NodeInfo.State.ACTIVE);
            begun = reached.addAll(connected) ? System.nanoTime() : begun;
            if (running.get().stream().filter(expected::contains).allMatch(connected::contains)
                    || System.nanoTime() - begun > CONNECTING_MAX.toNanos()) {
                return connected;
            }
            Thread.sleep(CONNECTING_PAUSE);
        }
    }

    /// It does not pass the client's gate, as `nodes()` would.
    private static List<String> workersOf(ClusterRuntime client, NodeInfo.State state) {
        return NodeBridge.of(client).nodesWithAmounts().stream()
                .filter(node -> node.runsCalls() && node.state() == state)
                .map(node -> node.id().name())
                .toList();
    }

    List<ClusterRuntime> all() {
        return open;
    }

    /// One by which the workers can be asked something now.
    Optional<ClusterRuntime> anyWithWorkers() {
        return open.stream().filter(_ -> haveWorkers()).findFirst();
    }

    boolean isDraining(String worker) {
        return open.stream()
                .anyMatch(client -> workersOf(client, NodeInfo.State.DRAINING).contains(worker));
    }

    int callsWithoutWorker() {
        return open.stream()
                .mapToInt(client -> NodeBridge.of(client).callsWithoutWorker())
                .sum();
    }

    /// For a program that ends with open clients. Nothing else might ever delete their results, which cost money.
    void deleteObjects() {
        for (ClusterRuntime each : plan.common().bucket().isPresent() ? open : List.<ClusterRuntime>of()) {
            try {
                NodeBridge.of(each)
                        .service(FileCarrier.SERVICE, FileCarrier.class)
                        .deleteObjects();
            } catch (IllegalStateException e) {
                // The program is closing this client.
            }
        }
    }

    /// Ends the wait of a worker's calls. Other workers find its port closed, or its successor.
    void declareGone(String worker) throws InterruptedException {
        for (ClusterRuntime each : haveWorkers() ? open : List.<ClusterRuntime>of()) {
            try {
                var _ = each.operator().asking(List.of()).declareGone(new NodeId(worker));
            } catch (IllegalStateException e) {
                // The program is closing this client.
            }
        }
    }
}
