package dev.hypha.cli.internal.run.workers;

import dev.hypha.cli.internal.run.description.RunDescription;
import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.worker.Assignment;
import dev.hypha.cli.internal.run.worker.RunLog;
import dev.hypha.cli.internal.run.worker.WorkerList;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.security.SpiffeId;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.Launcher;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Workers that start and end with the program, one on each [Host]. They start in parallel. The program waits for
/// all of them, or only for the first of a scheduler. If that has queued them all, the program waits only when it needs
/// one.
public final class StartedWorkers implements Workers, Supervisor.Owner {
    private final WorkerPlan plan;
    private final HostGroup group;
    private final WorkerTraits traits;
    private final Messages messages;
    private final RunAuthority authority;
    private final WorkerList list = new WorkerList();
    private final LimitsMet limits = new LimitsMet();
    private final ProgramClients clients;
    private final List<Supervisor> supervisors = new CopyOnWriteArrayList<>();
    private final SchedulerLoop schedulerLoop;
    private final AtomicBoolean isDivided = new AtomicBoolean();
    private final Set<String> announced = ConcurrentHashMap.newKeySet();
    private volatile boolean hasEnded;

    /// That of `--port`, or 0.
    private volatile int port;

    /// The program's first client, which starts while the workers do.
    private final AtomicReference<@Nullable ClusterRuntime> prepared = new AtomicReference<>();

    public StartedWorkers(WorkerPlan plan, Messages messages) {
        this.plan = plan;
        this.group = plan.group();
        this.traits = plan.traits();
        this.messages = messages;
        RunLog.start();
        group.hosts().forEach(Host::connect);
        authority = new RunAuthority();
        clients = new ProgramClients(plan, list, authority, this::running);
        schedulerLoop = new SchedulerLoop(plan, supervisors, clients, messages);
    }

    @Override
    public void launch(RunDescription run) {
        if (!plan.isOnThisMachine() && !run.propertiesOfThisMachine().isEmpty()) {
            messages.say("HYP-LAUNCH-006 hosts do not get these properties, which describe this machine: "
                    + String.join(", ", run.propertiesOfThisMachine())
                    + "; give their values for the hosts with -J-DNAME=VALUE");
        }
        if (plan.isOnThisMachine()
                && group.hosts().size() > 1
                && !traits.commonResources().isEmpty()) {
            messages.say("each of the " + group.hosts().size() + " workers has the whole amount of "
                    + String.join(", ", traits.commonResources())
                    + ", and counts its units from 0; for devices of this machine, use --workers 1");
        }
        RunDescription sent = plan.isOnThisMachine() ? run : run.forOtherMachines();
        for (Host host : group.hosts()) {
            supervisors.add(new Supervisor(host, sent, this, list, limits, messages));
        }
        supervisors.forEach(Supervisor::start);
        if (isScheduled()) {
            schedulerLoop.start();
        } else if (plan.isOnThisMachine() && plan.chosenGrace().isEmpty() && !mayBeDebugged(run)) {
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
        new BackgroundLoop(RunThreads.named("silence"), () -> {
                    if (hasEnded) {
                        return BackgroundLoop.END;
                    }
                    Set<String> names = silent.look(clients.all());
                    supervisors.stream()
                            .filter(each -> names.contains(each.name()))
                            .forEach(Supervisor::killSilent);
                    return SilentWorkers.PERIOD;
                })
                .start();
    }

    @Override
    public void start(RunDescription run, List<RuntimeListener> listeners) throws InterruptedException {
        ClusterRuntime client = clients.add(listeners);
        prepared.set(client);
        List<String> expected;
        List<String> connected;
        do { // a scheduler may take the first worker back at once
            awaitUntil(() -> mayBegin() || group.scheduler().hasQueuedAll());
            if (!mayBegin()) {
                clients.awaitWorkersAtFirstUse(client);
                RunThreads.named("first-worker").start(this::awaitFirstWorkers);
                return;
            }
            expected = running();
            connected = clients.awaitConnections(client, expected);
        } while (isScheduled() && connected.isEmpty() && !running().containsAll(expected));
        if (!connected.containsAll(expected)) {
            client.connectionProblems().forEach(messages::say);
        }
        if (connected.isEmpty()) {
            throw LaunchException.ofAllWorkers(
                    "no worker has started, so the program does not run; the lines above say why");
        }
        begin(connected);
        reportTunnels(connected);
    }

    /// Waits beside a program that has begun. That must not take the end of the run for the failure of its inputs.
    private void awaitFirstWorkers() {
        try {
            awaitUntil(() -> hasEnded || mayBegin());
        } catch (InterruptedException e) {
            throw new IllegalStateException("nothing interrupts this thread", e);
        }
        List<String> first = running();
        if (!hasEnded && first.isEmpty()) {
            messages.say("HYP-LAUNCH-005 no worker has started, so the program ends; the lines above say why");
            System.exit(1);
        } else if (!hasEnded) {
            begin(first);
        }
    }

    private void begin(List<String> first) {
        int all = supervisors.size();
        messages.say("running on " + String.join(", ", first)
                + (first.size() < all ? " (" + first.size() + " of " + all + " workers)" : ""));
        announced.addAll(first);
        clients.firstWorkersRun();
        running().forEach(this::announce);
    }

    private void announce(String worker) {
        if (announced.add(worker)) {
            messages.say(worker, "the worker has joined");
        }
    }

    private static void awaitUntil(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(ProgramClients.CONNECTING_PAUSE);
        }
    }

    private boolean mayBegin() {
        boolean hasOne = isScheduled() && supervisors.stream().anyMatch(Supervisor::isRunning);
        return supervisors.stream()
                .filter(each -> !hasOne || traits.singlesOut(each.name()))
                .allMatch(Supervisor::isSettled);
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
        if (clients.haveWorkers() && isSuccessor) {
            messages.say(host.name(), "the worker is back");
        } else if (clients.haveWorkers()) {
            announce(host.name());
        }
    }

    /// A worker that is just ending cannot be reached either.
    @Override
    public void cannotReach(Host host, String other) {
        boolean isEnding = hasEnded || !running().contains(other) || clients.isDraining(other);
        if (!isEnding && !isDivided.getAndSet(true)) {
            messages.say("HYP-LAUNCH-010 " + host.name() + " cannot connect to " + other + ", so nested calls stay with"
                    + " the workers that they reach, and shared values come from this machine; to change that, open a"
                    + " TCP port between the hosts, and name it with --port");
        }
    }

    @Override
    public Duration grace() {
        return plan.grace();
    }

    @Override
    public void lost(Host host) throws InterruptedException {
        if (!grace().isZero()) {
            clients.declareGone(host.name());
        }
    }

    @Override
    public Assignment assign(Host host, Host.Addresses addresses, RunDescription run) {
        port = addresses.listen().port();
        group.scheduler().workerStarts();
        return new Assignment(
                authority.issue(SpiffeId.Role.NODE, host.name()),
                addresses.listen(),
                addresses.outer(),
                grace(),
                plan.common(),
                traits.of(host.name()),
                run.workers().settings(),
                run.privateProperties());
    }

    @Override
    public ClusterRuntime connect(Program program, List<RuntimeListener> listeners) {
        @Nullable ClusterRuntime client = prepared.getAndSet(null);
        if (client == null) {
            client = clients.add(listeners);
            clients.awaitWorkersAtFirstUse(client);
            if (clients.haveWorkers()) {
                var _ = client.nodes(); // so that its view and its operator know them too
            }
        }
        return client;
    }

    @Override
    public Optional<ClusterRuntime> clientWithWorkers() {
        return clients.anyWithWorkers();
    }

    @Override
    public Optional<Launcher.Image> image() {
        return group.scheduler().image();
    }

    @Override
    public Optional<Launcher.Limit> limitThatEnded(String worker, long attemptNanos) {
        return limits.thatEnded(worker, attemptNanos);
    }

    @Override
    public List<String> startedSince(long nanos) {
        return supervisors.stream()
                .filter(each -> each.hasStartedSince(nanos))
                .map(Supervisor::name)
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
        schedulerLoop.close();
        RunLog.hideBreaks();
        try (ExecutorService threads =
                Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
            supervisors.forEach(each -> threads.execute(() -> each.end(hasReturned)));
        }
        group.scheduler().close();
        clients.deleteObjects();
    }

    @Override
    public void abandon() {
        clients.deleteObjects();
    }
}
