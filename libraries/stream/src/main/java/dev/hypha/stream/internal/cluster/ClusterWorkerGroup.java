package dev.hypha.stream.internal.cluster;

import dev.hypha.Call;
import dev.hypha.Explanation;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Outcome;
import dev.hypha.TaskContext;
import dev.hypha.jobs.internal.DriverLink;
import dev.hypha.jobs.internal.MasterAnswer;
import dev.hypha.jobs.internal.MasterClient;
import dev.hypha.jobs.internal.MasterRequest;
import dev.hypha.jobs.internal.Threads;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.driver.Replies;
import dev.hypha.stream.internal.driver.WorkerGroup;
import dev.hypha.stream.internal.worker.ExecutionFailure;
import dev.hypha.stream.internal.worker.Launch;
import dev.hypha.stream.internal.worker.Report;
import dev.hypha.stream.internal.worker.Round;
import dev.hypha.stream.internal.worker.WorkerLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.stream.Stream;

/// Workers as calls on the nodes that the master assigns. The job runs with the slots that it can get, and moves when a
/// node drains, or when another node can take one of its workers.
final class ClusterWorkerGroup implements WorkerGroup {
    /// How long a launch waits for nodes that may register soon.
    private static final Duration REGISTRATION_WAIT = Duration.ofSeconds(3);

    private static final Duration SLOT_POLL_PERIOD = Duration.ofSeconds(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(3);

    private record Remote(NodeId node, Pipe pipe, JoinHandle<?> call, BlockingQueue<Round> rounds) {}

    /// Work that ends the execution when it fails.
    private interface Watch {
        void run() throws InterruptedException;
    }

    private final TaskContext task;
    private final DriverLink master;
    private final Staffing staffing;
    private final Function<String, Call<?>> work;
    private final List<Remote> remotes = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private Replies replies = new Replies(0);
    private int execution;
    private volatile Optional<String> freeSlot = Optional.empty();
    private long waitingSince = System.nanoTime();

    ClusterWorkerGroup(TaskContext task, DriverLink master, Staffing staffing, Function<String, Call<?>> work) {
        this.task = task;
        this.master = master;
        this.staffing = staffing;
        this.work = work;
    }

    private List<Explanation.Verdict> verdicts() {
        return task.runtime().explain(work.apply("").on(staffing.placement())).verdicts();
    }

    private List<NodeId> candidates() {
        List<NodeId> active = MasterClient.active(task.runtime());
        return verdicts().stream()
                .filter(Explanation.Verdict::admitted)
                .map(Explanation.Verdict::node)
                .filter(active::contains)
                .toList();
    }

    @Override
    public Optional<String> launch(Launch launch) throws InterruptedException {
        if (task.runtime().self().state() != NodeInfo.State.ACTIVE) {
            return Optional.of("the driver's node leaves, and another one takes over");
        }
        boolean isEarly = System.nanoTime() - waitingSince < REGISTRATION_WAIT.toNanos();
        List<NodeId> candidates = candidates();
        MasterAnswer.Slots slots = allocate(candidates, isEarly);
        if (slots.nodes().isEmpty()) {
            return Optional.of(
                    isEarly
                            ? "the master has not assigned slots yet"
                            : slots.capacity() > 0
                                    ? "no slots are free; 'hypha job workers' shows who has them, and a node's resource stream-slots sets their number"
                                    : "no node takes workers: "
                                            + verdicts().stream()
                                                    .map(verdict -> verdict.node() + " ("
                                                            + (verdict.admitted()
                                                                    ? "has not registered"
                                                                    : verdict.reason())
                                                            + ")")
                                                    .toList());
        }
        execution++;
        freeSlot = Optional.empty();
        replies = new Replies(slots.nodes().size());
        for (NodeId node : slots.nodes()) {
            start(new WorkerTask.Start(launch, remotes.size(), slots.nodes(), task.node()), node, replies);
        }
        watch(replies, () -> watchFreeSlots(slots.nodes()));
        return Optional.empty();
    }

    /// Other streams may never free their slots, so the job settles for fewer than it wants.
    private MasterAnswer.Slots allocate(List<NodeId> candidates, boolean isEarly) throws InterruptedException {
        for (int wanted = staffing.workers(); ; ) {
            MasterAnswer.Slots slots = master.allocate(new MasterRequest.Allocate(
                    master.id(), execution, wanted, staffing.perNode(), candidates, isEarly));
            wanted = Math.min(wanted, slots.capacity()) - 1;
            if (!slots.nodes().isEmpty() || isEarly || wanted < 1) {
                return slots;
            }
        }
    }

    @Override
    public Optional<String> reasonToMove(boolean mayGrow) {
        List<NodeId> active = MasterClient.active(task.runtime());
        return Stream.concat(remotes.stream().map(Remote::node), Stream.of(task.node()))
                .filter(node -> !active.contains(node))
                .findAny()
                .map(node -> "node " + node + " leaves")
                .or(() -> freeSlot.filter(_ -> mayGrow));
    }

    /// Looks for a free slot with which the job would have more workers, or use more nodes.
    private void watchFreeSlots(List<NodeId> used) throws InterruptedException {
        int perNode = used.size() < staffing.workers() ? staffing.perNode() : 1;
        while (Set.copyOf(used).size() < staffing.workers()) {
            Thread.sleep(SLOT_POLL_PERIOD);
            List<NodeId> candidates = candidates();
            freeSlot = master.nodes().stream()
                    .filter(each -> candidates.contains(each.node())
                            && each.used() < each.size()
                            && Collections.frequency(used, each.node()) < Math.min(perNode, each.size()))
                    .findAny()
                    .map(each -> "node " + each.node() + " can take a worker");
        }
    }

    private void start(WorkerTask.Start start, NodeId node, Replies into) {
        Remote remote = new Remote(
                node,
                new Pipe(task, start.launch().id(), Pipe.DRIVER, start.worker(), node),
                task.runtime()
                        .spawn(work.apply(Messages.write(start))
                                .on(staffing.placement().pinnedTo(node))),
                new LinkedBlockingQueue<>());
        remotes.add(remote);
        watch(into, () -> {
            while (true) {
                remote.pipe.send(Pipe.ROUNDS.encode(remote.rounds.take()));
            }
        });
        watch(into, () -> {
            while (true) {
                into.add((WorkerLoop.Reply) Pipe.REPLIES.read(new ByteReader(remote.pipe.receive())));
            }
        });
        watch(into, () -> {
            throw ExecutionFailure.reported(
                    ExecutionFailure.Cause.LOST,
                    "the worker on " + node + " has ended"
                            + (remote.call.outcome() instanceof Outcome.Failed<?> failed
                                    ? ": " + failed.failure().message()
                                    : ""));
        });
    }

    private void watch(Replies into, Watch watch) {
        threads.add(Thread.ofVirtual().name("stream-worker-group").start(() -> {
            try {
                watch.run();
            } catch (InterruptedException | RuntimeException e) {
                into.add(new WorkerLoop.Failed(ExecutionFailure.Cause.LOST, String.valueOf(e.getMessage())));
            }
        }));
    }

    @Override
    public void begin(Round round) {
        remotes.forEach(remote -> remote.rounds.add(round));
    }

    @Override
    public Optional<List<Report>> reports() throws InterruptedException {
        Optional<List<Report>> reports = replies.await();
        for (Remote remote : remotes) {
            // A call to a node that was lost before it started would wait for the node's return.
            if (reports.isEmpty()
                    && task.runtime().nodes().stream()
                            .noneMatch(node -> node.id().equals(remote.node)
                                    && (node.state() == NodeInfo.State.ACTIVE
                                            || node.state() == NodeInfo.State.DRAINING))) {
                throw new ExecutionFailure(ExecutionFailure.Cause.LOST, "node " + remote.node + " is lost");
            }
        }
        return reports;
    }

    @Override
    public void halt() throws InterruptedException {
        remotes.forEach(remote -> remote.call.cancel());
        Threads.end(threads);
        threads.clear();
        remotes.forEach(remote -> remote.pipe.close());
        while (!remotes.isEmpty()) {
            var _ = remotes.removeLast().call.outcome(STOP_TIMEOUT);
        }
        waitingSince = System.nanoTime();
    }
}
