package dev.hypha.cli.internal.run.workers;

import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.cli.internal.run.description.RunDescription;
import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.worker.Assignment;
import dev.hypha.cli.internal.run.worker.RunLog;
import dev.hypha.cli.internal.run.worker.WorkerList;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.security.SpiffeId;
import dev.hypha.spi.RuntimeListener;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Workers that start and end with the program, one on each [Host]. They start in parallel.
public final class StartedWorkers implements Workers, Supervisor.Owner {
    private static final Duration CONNECTING_MAX = Duration.ofSeconds(20);
    private static final Duration CONNECTING_PAUSE = Duration.ofMillis(5);

    private final List<Host> hosts;

    private final Duration grace;
    private final Messages messages;
    private final RunAuthority authority;
    private final WorkerList list = new WorkerList();
    private final List<ClusterRuntime> clients = new CopyOnWriteArrayList<>();
    private final List<Supervisor> supervisors = new CopyOnWriteArrayList<>();

    /// The program's first client, which starts while the workers do.
    private final AtomicReference<@Nullable ClusterRuntime> prepared = new AtomicReference<>();

    public StartedWorkers(List<Host> hosts, Duration grace, Messages messages) {
        this.hosts = hosts;

        this.grace = grace;
        this.messages = messages;
        RunLog.start();
        hosts.forEach(Host::connect);

        this.authority = new RunAuthority();
    }

    @Override
    public void launch(RunDescription run) {
        if (!areOnThisMachine() && !run.propertiesOfThisMachine().isEmpty()) {
            messages.say("HYP-LAUNCH-006 hosts do not get these properties, which describe this machine: "
                    + String.join(", ", run.propertiesOfThisMachine())
                    + "; give their values for the hosts with -J-DNAME=VALUE");
        }
        RunDescription sent = areOnThisMachine() ? run : run.forOtherMachines();
        for (Host host : hosts) {
            supervisors.add(new Supervisor(host, sent, this, list, messages));
        }
        supervisors.forEach(Supervisor::start);
    }

    @Override
    public void start(RunDescription run, List<RuntimeListener> listeners) throws InterruptedException {

        ClusterRuntime client = newClient(listeners);
        prepared.set(client);
        for (Supervisor each : supervisors) {
            each.awaitFirstAttempt();
        }
        supervisors.forEach(Supervisor::heartbeat);
        List<String> connected = awaitConnections(client);
        if (connected.size() < running().size()) {
            client.connectionProblems().forEach(messages::say);
        }
        if (connected.isEmpty()) {
            throw LaunchException.ofAllWorkers(
                    "no worker has started, so the program does not run; the lines above say why");
        }
        messages.say("running on " + String.join(", ", connected)
                + (connected.size() < hosts.size()
                        ? " (" + connected.size() + " of " + hosts.size() + " workers)"
                        : ""));
    }

    @Override
    public boolean areOnThisMachine() {
        return hosts.stream().allMatch(LocalHost.class::isInstance);
    }

    @Override
    public Duration grace() {
        return grace;
    }

    /// Ends the wait of the worker's calls. Other workers find its port closed, or its successor.
    @Override
    public void lost(Host host) throws InterruptedException {
        if (grace.isZero()) {
            return;
        }
        for (ClusterRuntime each : clients) {
            try {
                var _ = each.operator().asking(List.of()).declareGone(new NodeId(host.name()));
            } catch (IllegalStateException e) {
                // The program is closing this client.
            }
        }
    }

    @Override
    public Assignment assign(Host host, Host.Started started, RunDescription run) {
        return new Assignment(
                authority.issue(SpiffeId.Role.NODE, host.name()),
                started.listen(),
                started.address(),
                grace,
                run.workers().settings(),
                run.privateProperties());
    }

    @Override
    public ClusterRuntime connect(Program program, List<RuntimeListener> listeners) {
        @Nullable ClusterRuntime client = prepared.getAndSet(null);
        if (client == null) {
            client = newClient(listeners);
            try {
                var _ = awaitConnections(client);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // its calls wait for the connections instead
            }
        }
        return client;
    }

    private ClusterRuntime newClient(List<RuntimeListener> listeners) {
        ClusterRuntimeBuilder builder = list.newMember(authority.issue(SpiffeId.Role.CLIENT, "program"))
                .replica()
                .reconnectGrace(grace)
                .connectInBackground();
        listeners.forEach(builder::listener);
        ClusterRuntime client = builder.start();
        clients.add(client);
        var _ = client.left().thenRun(() -> clients.remove(client));
        return client;
    }

    /// Lets the first calls of a client see all workers.
    ///
    /// @return those that it has reached
    private List<String> awaitConnections(ClusterRuntime client) throws InterruptedException {
        long begun = System.nanoTime();
        while (true) {
            List<String> connected = client.nodes().stream()
                    .filter(node -> node.runsCalls() && node.state() == NodeInfo.State.ACTIVE)
                    .map(node -> node.id().name())
                    .toList();
            if (connected.containsAll(running()) || System.nanoTime() - begun > CONNECTING_MAX.toNanos()) {
                return connected;
            }
            Thread.sleep(CONNECTING_PAUSE);
        }
    }

    private List<String> running() {
        return supervisors.stream()
                .filter(Supervisor::isRunning)
                .map(Supervisor::name)
                .toList();
    }

    @Override
    public void end(boolean hasReturned) {
        RunLog.hideBreaks();
        try (ExecutorService threads =
                Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
            supervisors.forEach(each -> threads.execute(() -> each.end(hasReturned)));
        }
    }
}
