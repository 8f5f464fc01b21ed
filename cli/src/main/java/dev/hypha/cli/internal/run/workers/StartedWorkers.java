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
import dev.hypha.spi.internal.BackgroundLoop;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Workers that start and end with the program, one on each [Host]. They start in parallel. The program waits for
/// all of them, or only for the first of a scheduler.
public final class StartedWorkers implements Workers, Supervisor.Owner {
    /// How long the program waits for its next connection. Many handshakes share its processors and its uplink.
    private static final Duration CONNECTING_MAX = Duration.ofSeconds(20);

    private static final Duration CONNECTING_PAUSE = Duration.ofMillis(5);

    /// A scheduler's next host may work where one has failed.
    private static final int SCHEDULED_ATTEMPTS = 3;

    /// How long calls wait for a scheduler to replace their workers. Its queue may take days.
    private static final Duration QUEUE_MAX = Duration.ofDays(7);

    private final HostGroup group;
    private final WorkerTraits traits;
    private final Duration grace;
    private final boolean hasChosenGrace;
    private final Messages messages;
    private final RunAuthority authority;
    private final WorkerList list = new WorkerList();
    private final List<ClusterRuntime> clients = new CopyOnWriteArrayList<>();
    private final List<Supervisor> supervisors = new CopyOnWriteArrayList<>();

    private final AtomicBoolean isDivided = new AtomicBoolean();

    private final Set<String> announced = ConcurrentHashMap.newKeySet();
    private volatile boolean hasBegun;
    private volatile boolean hasEnded;

    /// That of `--port`, or 0.
    private volatile int port;

    /// The program's first client, which starts while the workers do.
    private final AtomicReference<@Nullable ClusterRuntime> prepared = new AtomicReference<>();

    /// @param chosenGrace empty if the user has set none
    public StartedWorkers(HostGroup group, WorkerTraits traits, Optional<Duration> chosenGrace, Messages messages) {
        this.group = group;
        this.traits = traits;
        this.grace = chosenGrace.orElse(DEFAULT_GRACE);
        this.hasChosenGrace = chosenGrace.isPresent();
        this.messages = messages;
        RunLog.start();
        group.hosts().forEach(Host::connect);
        this.authority = new RunAuthority();
    }

    @Override
    public void launch(RunDescription run) {
        if (!areOnThisMachine() && !run.propertiesOfThisMachine().isEmpty()) {
            messages.say("HYP-LAUNCH-006 hosts do not get these properties, which describe this machine: "
                    + String.join(", ", run.propertiesOfThisMachine())
                    + "; give their values for the hosts with -J-DNAME=VALUE");
        }
        if (areOnThisMachine()
                && group.hosts().size() > 1
                && !traits.commonResources().isEmpty()) {
            messages.say("each of the " + group.hosts().size() + " workers has the whole amount of "
                    + String.join(", ", traits.commonResources())
                    + ", and counts its units from 0; for devices of this machine, use --workers 1");
        }
        RunDescription sent = areOnThisMachine() ? run : run.forOtherMachines();
        for (Host host : group.hosts()) {
            supervisors.add(new Supervisor(host, sent, this, list, messages));
        }
        supervisors.forEach(Supervisor::start);
        if (areOnThisMachine() && !hasChosenGrace && !mayBeDebugged(run)) {
            watchForSilence();
        }
    }

    /// A worker at a breakpoint is silent too.
    private static boolean mayBeDebugged(RunDescription run) {
        return Stream.concat(run.workerArguments().stream(), Stream.ofNullable(System.getenv("JAVA_TOOL_OPTIONS")))
                .anyMatch(each -> each.contains("jdwp"));
    }

    private void watchForSilence() {
        SilentWorkers silent = new SilentWorkers();
        new BackgroundLoop(WorkerProcess.thread("silence"), () -> {
                    if (hasEnded) {
                        return BackgroundLoop.END;
                    }
                    Set<String> names = silent.look(clients);
                    supervisors.stream()
                            .filter(each -> names.contains(each.name()))
                            .forEach(Supervisor::killSilent);
                    return SilentWorkers.PERIOD;
                })
                .start();
    }

    @Override
    public void start(RunDescription run, List<RuntimeListener> listeners) throws InterruptedException {
        ClusterRuntime client = newClient(listeners);
        prepared.set(client);
        List<String> expected;
        List<String> connected;
        do { // a scheduler may take the first worker back at once
            expected = awaitWorkers();
            connected = awaitConnections(client, expected);
        } while (isScheduled() && connected.isEmpty() && !running().containsAll(expected));
        if (!connected.containsAll(expected)) {
            client.connectionProblems().forEach(messages::say);
        }
        if (connected.isEmpty()) {
            throw LaunchException.ofAllWorkers(
                    "no worker has started, so the program does not run; the lines above say why");
        }
        int all = supervisors.size();
        messages.say("running on " + String.join(", ", connected)
                + (connected.size() < all ? " (" + connected.size() + " of " + all + " workers)" : ""));
        reportTunnels(connected);
        announced.addAll(connected);
        hasBegun = true;
        running().forEach(this::announce);
    }

    private void announce(String worker) {
        if (announced.add(worker)) {
            messages.say(worker, "the worker has joined");
        }
    }

    /// Returns those that run when the program may begin.
    private List<String> awaitWorkers() throws InterruptedException {
        while (!mayBegin()) {
            Thread.sleep(CONNECTING_PAUSE);
        }
        return running();
    }

    private boolean mayBegin() {
        if (!isScheduled()) {
            return supervisors.stream().allMatch(each -> each.isSettledAfter(1));
        }
        boolean hasOne = supervisors.stream().anyMatch(Supervisor::isRunning);
        return supervisors.stream()
                .filter(each -> !hasOne || traits.singlesOut(each.name()))
                .allMatch(each -> each.isSettledAfter(SCHEDULED_ATTEMPTS));
    }

    private void reportTunnels(List<String> connected) {
        List<String> names = supervisors.stream()
                .filter(each -> connected.contains(each.name()) && each.isTunnelled())
                .map(Supervisor::name)
                .toList();
        if (!names.isEmpty()) {
            messages.say((port == 0 ? "" : "HYP-LAUNCH-004 ") + "calls travel through " + group.kind().carrier
                    + ", because this machine " + (port == 0 ? "reaches no port" : "does not reach port " + port)
                    + " of "
                    + (names.size() == connected.size() ? "the workers" : String.join(", ", names)));
        }
    }

    private boolean areOnThisMachine() {
        return group.kind() == HostGroup.Kind.THIS_MACHINE;
    }

    @Override
    public boolean inheritVariables() {
        return group.inheritsVariables();
    }

    @Override
    public boolean isScheduled() {
        return group.kind().isScheduled();
    }

    @Override
    public void ready(Host host, boolean isSuccessor) {
        supervisors.forEach(Supervisor::heartbeat);
        if (hasBegun && isSuccessor) {
            messages.say(host.name(), "the worker is back");
        } else if (hasBegun) {
            announce(host.name());
        }
    }

    /// A worker that is just ending cannot be reached either.
    @Override
    public void cannotReach(Host host, String other) {
        boolean isEnding = hasEnded
                || !running().contains(other)
                || clients.stream()
                        .flatMap(client -> client.nodes().stream())
                        .anyMatch(node -> node.id().name().equals(other) && node.state() == NodeInfo.State.DRAINING);
        if (!isEnding && !isDivided.getAndSet(true)) {
            messages.say("HYP-LAUNCH-010 " + host.name() + " cannot connect to " + other + ", so nested calls stay with"
                    + " the workers that they reach, and shared values come from this machine; to change that, open a"
                    + " TCP port between the hosts, and name it with --port");
        }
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
    public Assignment assign(Host host, Host.Addresses addresses, RunDescription run) {
        port = addresses.listen().port();
        return new Assignment(
                authority.issue(SpiffeId.Role.NODE, host.name()),
                addresses.listen(),
                addresses.outer(),
                grace,
                traits.of(host.name()),
                run.workers().settings(),
                run.privateProperties());
    }

    @Override
    public ClusterRuntime connect(Program program, List<RuntimeListener> listeners) {
        @Nullable ClusterRuntime client = prepared.getAndSet(null);
        if (client == null) {
            client = newClient(listeners);
            try {
                var _ = awaitConnections(client, running());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // its calls wait for the connections instead
            }
        }
        return client;
    }

    private ClusterRuntime newClient(List<RuntimeListener> listeners) {
        ClusterRuntimeBuilder builder = list.newMember(
                        authority.issue(SpiffeId.Role.CLIENT, "program"),
                        !areOnThisMachine(),
                        isScheduled() ? QUEUE_MAX : WorkerList.OUTAGE_MAX)
                .replica()
                .reconnectGrace(grace)
                .connectInBackground();
        listeners.forEach(builder::listener);
        ClusterRuntime client = builder.start();
        clients.add(client);
        var _ = client.left().thenRun(() -> clients.remove(client));
        return client;
    }

    /// Lets the first calls of a client see some workers, unless these end meanwhile.
    ///
    /// @return those that it has reached
    private List<String> awaitConnections(ClusterRuntime client, List<String> expected) throws InterruptedException {
        long begun = System.nanoTime();
        Set<String> reached = new HashSet<>();
        while (true) {
            List<String> connected = connected(client);
            begun = reached.addAll(connected) ? System.nanoTime() : begun;
            if (running().stream().filter(expected::contains).allMatch(connected::contains)
                    || System.nanoTime() - begun > CONNECTING_MAX.toNanos()) {
                return connected;
            }
            Thread.sleep(CONNECTING_PAUSE);
        }
    }

    private static List<String> connected(ClusterRuntime client) {
        return client.nodes().stream()
                .filter(node -> node.runsCalls() && node.state() == NodeInfo.State.ACTIVE)
                .map(node -> node.id().name())
                .toList();
    }

    private List<String> running() {
        return supervisors.stream()
                .filter(Supervisor::isRunning)
                .map(Supervisor::name)
                .toList();
    }

    @Override
    public void end(boolean hasReturned) {
        hasEnded = true;
        RunLog.hideBreaks();
        try (ExecutorService threads =
                Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
            supervisors.forEach(each -> threads.execute(() -> each.end(hasReturned)));
        }
        group.release().run();
    }
}
