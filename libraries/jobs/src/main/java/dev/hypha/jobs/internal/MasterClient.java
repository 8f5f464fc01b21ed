package dev.hypha.jobs.internal;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.jobs.internal.JobException.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends requests to the master, on whichever node it is. A request that gets no answer within [#ANSWER_TIMEOUT] is
/// repeated, to the node that leads then: so every request may arrive twice. Thread safe.
public final class MasterClient {
    /// The maximum time to wait for one answer.
    static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

    /// The time in which nodes must answer whether they lead; a node that is about to fail may not answer.
    private static final Duration WHO_TIMEOUT = Duration.ofSeconds(2);

    /// The maximum time to wait for known nodes that are not connected; they may be gone.
    private static final Duration MEETING = Duration.ofSeconds(3);

    private static final Logger LOG = LoggerFactory.getLogger(MasterClient.class);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final DistributedRuntime runtime;
    private final JobKind kind;
    private final Optional<NodeBridge> asNode;
    private volatile @Nullable NodeId master;
    private volatile @Nullable NodeId last;

    /// The reason why the last unanswered request got no answer.
    private volatile Optional<Trouble> trouble = Optional.empty();

    private record Trouble(Failure failure, String text) {}

    /// Creates a client.
    ///
    /// @param runtime a node of the cluster, or a client of it
    /// @param kind the kind of job in whose messages to ask
    public MasterClient(DistributedRuntime runtime, JobKind kind) {
        this(runtime, kind, Optional.empty());
    }

    private MasterClient(DistributedRuntime runtime, JobKind kind, Optional<NodeBridge> asNode) {
        this.runtime = runtime;
        this.kind = kind;
        this.asNode = asNode;
    }

    /// A client that asks with the rights of a node alone, also within a task of others.
    static MasterClient ofNode(NodeBridge node, JobKind kind) {
        return new MasterClient(node.runtime(), kind, Optional.of(node));
    }

    /// Sends a request and waits for the answer.
    ///
    /// @param request the request
    /// @param patience how long the request is repeated
    /// @return the answer; never one that means that there is no master
    /// @throws JobException if the master refuses, or no master answers
    public MasterAnswer ask(MasterRequest request, Duration patience) throws InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            Optional<MasterAnswer> answer = tryOnce(request);
            if (answer.isPresent()) {
                if (answer.get() instanceof MasterAnswer.Refused(String message)) {
                    throw JobException.received(message);
                }
                return answer.get();
            }
            if (System.nanoTime() > deadline) {
                throw noneAnswers(patience);
            }
            Thread.sleep(PAUSE);
        }
    }

    private JobException refused(Failure failure) {
        return new JobException(
                Kind.MASTER,
                "no master of " + kind.name() + " jobs can be asked: " + failure.code() + " " + failure.message(),
                Optional.of(failure));
    }

    private JobException noneAnswers(Duration patience) {
        Optional<Trouble> seen = trouble;
        return new JobException(
                Kind.MASTER,
                "no master of jobs answers within " + patience.toSeconds()
                        + " s; if the nodes set jobs.store, their logs say why; otherwise start one with"
                        + " 'hypha job master'"
                        + seen.map(it -> "; the last failure seen: " + it.text())
                                .orElse(""),
                // A node without the functions cannot lead, so it is not why the others gave no answer.
                seen.map(Trouble::failure).filter(failure -> !(failure instanceof Failure.Incompatible)));
    }

    /// Whether the last known master's node has left. Sends no request.
    boolean hasMasterLeft() {
        NodeId before = last;
        return before != null && !active(runtime).contains(before);
    }

    private Optional<MasterAnswer> tryOnce(MasterRequest request) throws InterruptedException {
        NodeId node = master;
        if (node == null || !active(runtime).contains(node)) { // a call to a lost node would wait for its return
            node = find().orElse(null);
            master = node;
        }
        if (node == null) {
            return Optional.empty();
        }
        last = node;
        Optional<MasterAnswer> answer = answer(node, send(request, node, ANSWER_TIMEOUT));
        if (answer.isPresent() && !(answer.get() instanceof MasterAnswer.Elsewhere)) {
            trouble = Optional.empty();
            return answer;
        }
        master = null;
        return Optional.empty();
    }

    /// A request under way.
    private record Sent<A>(JoinHandle<A> call, Function<A, MasterAnswer> reading) {
        Optional<MasterAnswer> answer() throws InterruptedException {
            return call.outcome() instanceof Outcome.Success<A>(A answer)
                    ? Optional.of(reading.apply(answer))
                    : Optional.empty();
        }

        Optional<Failure> failure() throws InterruptedException {
            return call.outcome() instanceof Outcome.Failed<A> failed
                    ? Optional.of(failed.failure())
                    : Optional.empty();
        }
    }

    private Sent<?> send(MasterRequest request, NodeId node, Duration timeout) {
        return send(kind.ask(request, JobUser.current()), node, timeout);
    }

    private <A> Sent<A> send(JobKind.Question<A> question, NodeId node, Duration timeout) {
        Call<A> call = question.call().on(Placement.onNode(node)).within(timeout);
        return new Sent<>(asNode.map(it -> it.spawnOwn(call)).orElseGet(() -> runtime.spawn(call)), question.reading());
    }

    private Optional<MasterAnswer> answer(NodeId node, Sent<?> request) throws InterruptedException {
        request.failure().ifPresent(failure -> note("node " + node + ": ", failure));
        return request.answer();
    }

    /// Records a possible reason for a missing answer. It is reported if there is no answer in the end.
    private void note(String where, Failure failure) {
        trouble = Optional.of(new Trouble(failure, JobJournal.cut(where + failure.code() + " " + failure.message())));
    }

    /// A node that leads.
    ///
    /// @param node the node
    /// @param term its term
    /// @param settings the store of its records
    public record Leader(NodeId node, long term, StoreSettings settings) {
        private static final Comparator<Leader> ORDER = Comparator.comparing(
                        (Leader leader) -> leader.settings().isPermanent())
                .thenComparingLong(Leader::term)
                .reversed()
                .thenComparing(leader -> leader.node().name());

        /// Whether this one has priority: first the one with permanent records, then the one that began
        /// later.
        boolean isBefore(Leader other) {
            return ORDER.compare(this, other) < 0;
        }
    }

    /// The answers of all nodes about masters.
    ///
    /// @param leader the leader, if there is one
    /// @param attended the settings with which registering nodes would start a new master
    /// @param complete whether all nodes that may lead have answered; if not, there may be a leader that was not
    ///     seen
    /// @param denial the refusal by a policy, if that is the only reason why the view is incomplete
    public record View(
            Optional<Leader> leader, Optional<StoreSettings> attended, boolean complete, Optional<Failure> denial) {
        /// Whether a master leads, or nodes are about to start one.
        public boolean expectsMaster() {
            return leader.isPresent() || attended.isPresent();
        }
    }

    /// Asks all nodes whether they lead, repeatedly until one does or it is certain that none does.
    ///
    /// @param patience how long to repeat
    /// @throws JobException if nodes that may lead do not answer
    public View settled(Duration patience) throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            // Before the look: it does not ask a node that connects meanwhile.
            boolean hasMet = System.nanoTime() - start > MEETING.toNanos() || hasMetAll(runtime);
            View seen = look();
            long waited = System.nanoTime() - start;
            if (seen.leader().isPresent() || (seen.complete() && hasMet)) {
                return seen;
            }
            if (seen.denial().isPresent() && hasMet) {
                throw refused(seen.denial().get());
            }
            if (waited > patience.toNanos()) {
                throw noneAnswers(patience);
            }
            Thread.sleep(PAUSE);
        }
    }

    /// Starts a master if there is none.
    ///
    /// @param beside the store for its records, unless the nodes know a permanent one of an earlier master
    /// @throws JobException if no master can be started
    public void ensure(StoreSettings beside, Duration patience) throws InterruptedException {
        View view = settled(patience);
        Optional<Leader> leader = view.leader();
        Optional<StoreSettings> known = view.attended().filter(StoreSettings::isPermanent);
        if (leader.isEmpty() && known.isPresent()) {
            launch(known.get(), patience);
        } else if (leader.isEmpty()) {
            start(beside, patience);
        } else if (beside.isPermanent() && !leader.get().settings().isPermanent()) {
            LOG.warn(
                    "the master on {} keeps its records of jobs in its memory, and not beside the job's checkpoints"
                            + " in {}: if all nodes are lost, the job cannot be resumed",
                    leader.get().node(),
                    beside.text());
        }
    }

    /// Starts a master, and waits until one answers.
    ///
    /// @throws JobException if none does
    public void start(StoreSettings settings, Duration patience) throws InterruptedException {
        JobUser.admitAhead(runtime, kind, true, settings.paths());
        launch(settings, patience);
    }

    private void launch(StoreSettings settings, Duration patience) throws InterruptedException {
        if (runtime.spawn(kind.startMaster(settings).within(patience)).outcome() instanceof Outcome.Failed<?> failed) {
            if (failed.failure() instanceof Failure.Threw threw) {
                throw JobException.denialIn(threw)
                        .orElseGet(() -> new JobException(
                                Kind.MASTER,
                                "no master can be started with " + settings.text() + ": " + threw.message(),
                                Optional.of(threw)));
            }
            if (failed.failure() instanceof Failure.Denied || failed.failure() instanceof Failure.Incompatible) {
                throw refused(failed.failure());
            }
            note("", failed.failure());
        }
        ask(new MasterRequest.Workers(), patience);
    }

    /// Whether this node is connected to all nodes that it knows.
    public static boolean hasMetAll(DistributedRuntime runtime) {
        return runtime.nodes().stream().noneMatch(node -> node.state() == NodeInfo.State.CONNECTING);
    }

    /// Finds the leader. If several nodes claim to lead, it is the one to which the others will yield.
    public Optional<NodeId> find() throws InterruptedException {
        return look().leader().map(Leader::node);
    }

    /// Asks all nodes whether they lead.
    public View look() throws InterruptedException {
        Map<NodeId, Sent<?>> asked = new LinkedHashMap<>();
        for (NodeId node : active(runtime)) {
            asked.put(node, send(new MasterRequest.Who(), node, WHO_TIMEOUT));
        }
        List<Leader> leaders = new ArrayList<>();
        List<StoreSettings> attended = new ArrayList<>();
        boolean complete = !asked.isEmpty();
        Optional<Failure> denial = Optional.empty();
        for (Map.Entry<NodeId, Sent<?>> each : asked.entrySet()) {
            Optional<MasterAnswer> answer = answer(each.getKey(), each.getValue());
            Optional<Failure> denied = each.getValue().failure().filter(Failure.Denied.class::isInstance);
            denial = denial.or(() -> denied);
            complete &= answer.isPresent() || denied.isPresent() || cannotLead(each.getValue());
            switch (answer.orElse(MasterAnswer.Elsewhere.UNATTENDED)) {
                case MasterAnswer.Leading(long term, StoreSettings settings) ->
                    leaders.add(new Leader(each.getKey(), term, settings));
                case MasterAnswer.Elsewhere(Optional<StoreSettings> attends) -> attends.ifPresent(attended::add);
                default -> {}
            }
        }
        return new View(
                leaders.stream().min(Leader.ORDER),
                attended.stream()
                        .filter(StoreSettings::isPermanent)
                        .findFirst()
                        .or(() -> attended.stream().findFirst()),
                complete && denial.isEmpty(),
                complete ? denial : Optional.empty());
    }

    /// Whether the node does not know this kind of job, or has ended meanwhile.
    private static boolean cannotLead(Sent<?> asked) throws InterruptedException {
        return asked.failure()
                .filter(failure -> switch (failure) {
                    case Failure.Incompatible _, Failure.Unplaceable _, Failure.Lost _ -> true;
                    default -> false;
                })
                .isPresent();
    }

    /// Asks for jobs, and returns them.
    ///
    /// @param request one that is answered with jobs
    /// @param patience how long the request is repeated
    /// @throws JobException if the master refuses, or no master answers
    public List<JobView> jobs(MasterRequest request, Duration patience) throws InterruptedException {
        MasterAnswer answer = ask(request, patience);
        if (answer instanceof MasterAnswer.Jobs(List<JobView> jobs)) {
            return jobs;
        }
        throw new JobException(Kind.MASTER, "the master answers with " + answer + "; use the same release everywhere");
    }

    /// The nodes to which requests can be sent, in the order of their names.
    public static List<NodeId> active(DistributedRuntime runtime) {
        List<NodeId> active = new ArrayList<>();
        for (NodeInfo node : runtime.nodes()) {
            if (node.state() == NodeInfo.State.ACTIVE && node.runsCalls()) {
                active.add(node.id());
            }
        }
        return active;
    }
}
