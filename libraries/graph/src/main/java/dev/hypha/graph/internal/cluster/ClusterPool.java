package dev.hypha.graph.internal.cluster;

import dev.hypha.Call;
import dev.hypha.ChannelException;
import dev.hypha.ChannelReceiver;
import dev.hypha.ChannelSender;
import dev.hypha.Explanation;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.graph.Command;
import dev.hypha.graph.ExecutionPlan;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.JobSpec;
import dev.hypha.graph.Report;
import dev.hypha.graph.WorkerStart;
import dev.hypha.graph.internal.Failures;
import dev.hypha.graph.internal.edges.Assignment;
import dev.hypha.graph.internal.engine.DriverEvent;
import dev.hypha.graph.internal.engine.FatalFailures;
import dev.hypha.graph.internal.engine.WorkerPool;
import dev.hypha.jobs.internal.DriverLink;
import dev.hypha.jobs.internal.DriverOrder;
import dev.hypha.jobs.internal.MasterAnswer;
import dev.hypha.jobs.internal.MasterClient;
import dev.hypha.jobs.internal.MasterRequest;
import dev.hypha.transport.Features;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;

/// Workers that are calls on the nodes of a cluster. They are children of the driver's call, and end with it.
///
/// They are distributed evenly over the nodes that admit them. If there are too few slots, an execution gets fewer
/// workers.
final class ClusterPool implements WorkerPool {
    /// The beginning of lines in a job's log that explain why it has not begun.
    static final String WAITS = "waits ";

    /// Ends the name of an execution whose workers can all exchange edges. Released nodes read no other new field.
    static final String READS_TOGETHER = "t";

    /// Ends it if they can also compare their fingerprints.
    static final String COMPARES = "f" + READS_TOGETHER;

    /// Ends it if they also take part in the further rounds of [Features#GRAPH_ROUNDS].
    static final String HAS_ROUNDS = "r" + COMPARES;

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /// The time after which the log reports what the job waits for.
    private static final Duration SILENCE = Duration.ofSeconds(2);

    /// The maximum time to wait for nodes that are new to the master: when a job begins, and when it has lost a
    /// worker.
    private static final Duration REGISTRATION = Duration.ofSeconds(15);

    /// How long a job that begins waits for known nodes to which this one has no connection yet. Afterwards it keeps
    /// the number of workers that it has got.
    private static final Duration MEETING = Duration.ofSeconds(3);

    private static final Duration REGISTRATION_AFTER_LOSS = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration FAREWELL = Duration.ofSeconds(10);

    private final TaskContext task;
    private final ExecutionPlan plan;
    private final JobSpec spec;
    private final Placement placement;
    private final DriverReports driver;
    private final DriverLink master;
    private final Function<WorkerStart, Call<Report>> work;
    private final String run;
    private final List<Remote> remotes = new ArrayList<>();

    /// The nodes of lost workers of the previous execution; they may seem to be alive for a moment.
    private final Set<NodeId> suspects = new HashSet<>();

    /// The reason why a worker of the previous execution could not continue, and no other could. Other workers
    /// may notice its end, and are lost with it, before the loss is reported here.
    private Optional<Report.Broken> broken = Optional.empty();

    /// Creates a pool for one driver.
    ///
    /// @param task the driver's call
    /// @param spec the job
    /// @param plan the job's plan
    /// @param driver the driver's connection to the master, which assigns slots
    /// @param work creates the call of a worker
    ClusterPool(
            TaskContext task,
            JobSpec spec,
            ExecutionPlan plan,
            DriverReports driver,
            Function<WorkerStart, Call<Report>> work) {
        this.task = task;
        this.plan = plan;
        this.work = work;
        this.spec = spec;
        this.placement = GraphKind.GRAPH.workers(new GraphPlan(spec));
        this.driver = driver;
        this.master = driver.link();
        this.run = master.id().job() + "/" + master.id().attempt();
    }

    @Override
    public int launch(int execution, EventQueue events) throws InterruptedException {
        if (broken.isPresent()) {
            throw Failures.of(broken.get().message());
        }
        List<NodeId> nodes = awaitSlots(execution);
        List<Integer> owners = Assignment.among(nodes.size(), plan.owners());
        String abilities = abilitiesOf(nodes);
        for (int worker = 0; worker < nodes.size(); worker++) {
            WorkerStart start = new WorkerStart(
                    master.id().job(),
                    run + "-" + execution + abilities,
                    worker,
                    owners,
                    nodes,
                    task.node(),
                    new Command.Load());
            remotes.add(new Remote(start, execution, events));
        }
        remotes.forEach(Remote::start);
        return nodes.size();
    }

    private String abilitiesOf(List<NodeId> nodes) {
        if (allHave(nodes, Features.GRAPH_ROUNDS)) {
            return HAS_ROUNDS;
        } else if (allHave(nodes, Features.GRAPH_FINGERPRINTS)) {
            return COMPARES;
        }
        return allHave(nodes, Features.EDGE_EXCHANGE) ? READS_TOGETHER : "";
    }

    private boolean allHave(List<NodeId> nodes, long feature) {
        var peers = NodeBridge.of(task.runtime()).peers();
        return nodes.stream()
                .allMatch(node -> node.equals(task.node())
                        || Optional.ofNullable(peers.get(node))
                                .filter(peer -> (peer.features() & feature) != 0)
                                .isPresent());
    }

    /// Waits for slots: without limit while other jobs use them, but only for a short time if there are none at
    /// all. While the job is to be paused, it requests none.
    private List<NodeId> awaitSlots(int execution) throws InterruptedException {
        Duration registration = execution == 0 ? REGISTRATION : REGISTRATION_AFTER_LOSS;
        long begun = System.nanoTime();
        boolean isReported = false;
        while (true) {
            if (awaitResume()) {
                begun = System.nanoTime();
            }
            List<NodeId> nodes = admitted();
            List<NodeId> trusted =
                    nodes.stream().filter(node -> !suspects.contains(node)).toList();
            long waited = System.nanoTime() - begun;
            if (execution == 0
                    && nodes.size() < spec.execution().workers()
                    && waited < MEETING.toNanos()
                    && !MasterClient.hasMetAll(task.runtime())) {
                Thread.sleep(PAUSE);
                continue;
            }
            MasterAnswer.Slots slots = master.allocate(new MasterRequest.Allocate(
                    master.id(),
                    execution,
                    spec.execution().workers(),
                    spec.execution().workersPerNode(),
                    trusted.isEmpty() ? nodes : trusted,
                    waited < registration.toNanos()));
            if (!slots.nodes().isEmpty()) {
                return slots.nodes();
            }
            if (slots.capacity() == 0 && waited > PATIENCE.toNanos()) {
                throw new GraphException(
                        Kind.FAILED, "no node takes workers: " + refusals() + "; " + remedy() + ", and resume the job");
            }
            if (!isReported && waited > SILENCE.toNanos()) {
                isReported = true;
                master.note(
                        slots.capacity() == 0
                                ? WAITS + "for a node that takes workers: " + refusals() + "; " + remedy()
                                : WAITS + "for slots that other jobs have; 'hypha job workers' shows which");
            }
            Thread.sleep(PAUSE);
        }
    }

    private String remedy() {
        String selector = spec.execution().selector();
        return selector.isEmpty() ? "start one" : "start one with such labels, or change execution.selector";
    }

    /// Explains why nodes get no workers.
    private String refusals() {
        String selector = spec.execution().selector();
        List<String> reasons = verdicts().stream()
                .map(verdict -> verdict.node() + " ("
                        + (verdict.admitted() ? "has not registered with the master" : verdict.reason()) + ")")
                .toList();
        return (selector.isEmpty() ? "" : "execution.selector is '" + selector + "', and ")
                + (reasons.isEmpty() ? "there is no node" : "there are " + String.join(", ", reasons));
    }

    /// @return whether this method had to wait
    private boolean awaitResume() throws InterruptedException {
        boolean waited = false;
        while (master.order() == DriverOrder.PAUSE) {
            driver.hold(true);
            waited = true;
            Thread.sleep(PAUSE);
        }
        driver.hold(false);
        if (master.order() == DriverOrder.CANCEL) {
            throw new GraphException(Kind.CANCELLED, "the job was cancelled");
        }
        return waited;
    }

    private List<NodeId> admitted() {
        Set<NodeId> active = new HashSet<>(MasterClient.active(task.runtime()));
        return verdicts().stream()
                .filter(Explanation.Verdict::admitted)
                .map(Explanation.Verdict::node)
                .filter(active::contains)
                .toList();
    }

    private List<Explanation.Verdict> verdicts() {
        Call<?> any = work.apply(
                        new WorkerStart(run, run, 0, List.of(0), List.of(task.node()), task.node(), new Command.Load()))
                .on(placement);
        return task.runtime().explain(any).verdicts();
    }

    @Override
    public void send(int worker, Command command) {
        remotes.get(worker).commands.add(command);
    }

    @Override
    public void halt() {
        remotes.forEach(Remote::cancel);
        suspects.clear();
        boolean interrupted = false;
        for (Remote remote : remotes) {
            interrupted |= remote.awaitEnd();
        }
        remotes.clear();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        halt();
    }

    /// The driver's view of a worker: a call, and a channel in each direction.
    private final class Remote {
        private final BlockingQueue<Command> commands = new LinkedBlockingQueue<>();
        private final WorkerStart start;
        private final int execution;
        private final EventQueue events;
        private final ChannelReceiver reports;
        private final ChannelSender orders;
        private final JoinHandle<Report> handle;
        private final List<Thread> threads = new ArrayList<>();
        private volatile boolean cancelled;

        Remote(WorkerStart start, int execution, EventQueue events) {
            this.start = start;
            this.execution = execution;
            this.events = events;
            this.reports = task.receive(WorkerChannels.reports(start).name());
            this.orders = task.send(WorkerChannels.commands(start));
            NodeId node = start.nodes().get(start.worker());
            this.handle = task.runtime().spawn(work.apply(start).on(placement.pinnedTo(node)));
        }

        void start() {
            threads.add(
                    Thread.ofVirtual().name("graph-orders-" + start.worker()).start(this::order));
            threads.add(
                    Thread.ofVirtual().name("graph-reports-" + start.worker()).start(this::listen));
            threads.add(Thread.ofVirtual().name("graph-end-" + start.worker()).start(this::watch));
        }

        private void order() {
            try {
                while (true) {
                    orders.write(commands.take());
                }
            } catch (InterruptedException | ChannelException e) {
                // Halted; or the worker is lost, which its call reports.
            }
        }

        private void listen() {
            try {
                Optional<Report> report = reports.read(Report.class);
                while (report.isPresent()) {
                    events.add(new DriverEvent.Reported(execution, start.worker(), report.get()));
                    report = reports.read(Report.class);
                }
            } catch (InterruptedException | ChannelException e) {
                // Halted; or the worker is lost, which its call reports.
            }
        }

        private void watch() {
            try {
                Outcome<Report> outcome = handle.outcome();
                if (cancelled) {
                    return;
                }
                Optional<Report.Broken> broken = FatalFailures.of(outcome);
                if (broken.isPresent()) {
                    events.add(new DriverEvent.Reported(execution, start.worker(), broken.get()));
                    return;
                }
                switch (outcome) {
                    case Outcome.Success<Report>(Report last) ->
                        events.add(new DriverEvent.Reported(execution, start.worker(), last));
                    case Outcome.Failed<Report> failed ->
                        events.add(new DriverEvent.Lost(
                                execution, start.worker(), failed.failure().message()));
                }
            } catch (InterruptedException e) {
                // The driver ends.
            }
        }

        void cancel() {
            cancelled = true;
            handle.cancel();
        }

        /// @return whether this thread was interrupted while waiting
        boolean awaitEnd() {
            boolean interrupted = false;
            try {
                Optional<Outcome<Report>> outcome = handle.outcome(FAREWELL);
                broken = broken.or(() -> outcome.flatMap(FatalFailures::of));
                if (outcome.orElse(null) instanceof Outcome.Failed<Report> failed
                        && !(failed.failure() instanceof Failure.Threw)
                        && !(failed.failure() instanceof Failure.Cancelled)) {
                    suspects.add(start.nodes().get(start.worker()));
                }
            } catch (InterruptedException e) {
                interrupted = true;
            }
            threads.forEach(Thread::interrupt);
            orders.close();
            reports.close();
            return interrupted;
        }
    }
}
