package dev.hypha.sql.internal;

import dev.hypha.Call;
import dev.hypha.ClusterNode;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.Toleration;
import dev.hypha.cluster.Answers;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.Operator;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.spi.Requester;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Makes the calls of one query, on behalf of its user. Closing it cancels those that still run. Not thread safe.
public final class QueryCalls implements AutoCloseable {
    static final String DEAD = "the cluster counts it as dead";

    private static final String UNKNOWN_FUNCTION = "HYP-CALL-008";

    private final ClusterRuntime runtime;
    private final Optional<Requester> user;
    private final List<Requester> users;
    private final Duration patience;
    private final Deadline deadline;
    private final Set<JoinHandle<?>> open = new HashSet<>();
    private final Set<NodeId> dead = new HashSet<>();
    private @Nullable Collection<NodeId> workers;

    /// A query of a task must be created on the task's thread.
    public QueryCalls(ClusterRuntime runtime, Optional<Requester> user, Duration patience, Deadline deadline) {
        this.runtime = runtime;
        this.deadline = deadline;
        this.user = user;
        this.patience = patience;
        this.users =
                Stream.concat(user.stream(), TaskCaller.ofThisThread().stream()).toList();
    }

    public ClusterRuntime runtime() {
        return runtime;
    }

    /// The user, and the callers of the task that runs the query.
    public List<Requester> users() {
        return users;
    }

    public Duration patience() {
        return patience;
    }

    public Deadline deadline() {
        return deadline;
    }

    Operator operator() {
        Operator own = runtime.operator().waiting(patience);
        return user.map(it -> own.onBehalfOf(it.identity())).orElse(own);
    }

    /// The workers that may have rows. Those that have died are among them, so that they count as missing.
    public Collection<NodeId> workers() throws InterruptedException {
        if (workers == null) {
            // Each node knows all others, so one that is silent must not delay the list.
            Outcome<List<ClusterNode>> asked =
                    runtime.operator().waiting(patience.dividedBy(10)).nodes();
            if (asked instanceof Outcome.Failed<?>(var _, Failure.TimedOut _)) {
                asked = runtime.operator().waiting(patience).nodes();
            }
            Map<NodeId, ClusterNode> known = new HashMap<>();
            runtime.view().nodes().forEach(node -> known.put(node.id(), node));
            if (asked instanceof Outcome.Success<List<ClusterNode>>(List<ClusterNode> nodes)) {
                nodes.forEach(node -> known.merge(node.id(), node, QueryCalls::later));
            }
            known.values().removeIf(node -> !node.facts().runsCalls() || node.state() == ClusterNode.State.LEFT);
            known.values().stream().filter(node -> !node.state().isPresent()).forEach(node -> dead.add(node.id()));
            workers = new TreeSet<>(known.keySet());
        }
        return workers;
    }

    /// Each node gives up on a suspect by its own timer, so the one that was asked may not have done so yet.
    static ClusterNode later(ClusterNode own, ClusterNode told) {
        return told.state() == ClusterNode.State.SUSPECT && !own.state().isPresent() ? own : told;
    }

    /// The same workers without those that have died.
    Collection<NodeId> livingWorkers() throws InterruptedException {
        return workers().stream().filter(node -> !isDead(node)).toList();
    }

    boolean isDead(NodeId worker) {
        return dead.contains(worker);
    }

    /// Starts one attempt.
    public <R> JoinHandle<R> start(NodeId worker, Call<R> call, Duration within) {
        Call<R> pinned = call.retrying(RetryPolicy.NEVER)
                .on(Placement.onNode(worker).tolerating(Toleration.everything()))
                .within(within);
        JoinHandle<R> handle =
                user.isPresent() ? runtime.spawnFor(user.get().identity(), pinned) : runtime.spawn(pinned);
        open.removeIf(JoinHandle::isDone);
        open.add(handle);
        return handle;
    }

    /// Asks some workers at the same time.
    public <R> Answers<R> ask(Collection<NodeId> nodes, Function<NodeId, Call<R>> question, Duration within)
            throws InterruptedException {
        Map<NodeId, JoinHandle<R>> asked = new HashMap<>();
        Map<NodeId, R> answered = new HashMap<>();
        Map<NodeId, Failure> unanswered = new HashMap<>();
        for (NodeId node : nodes) {
            if (isDead(node)) {
                unanswered.put(node, new Failure.NotStarted(DEAD));
            } else {
                asked.put(node, start(node, question.apply(node), within));
            }
        }
        for (Map.Entry<NodeId, JoinHandle<R>> each : asked.entrySet()) {
            switch (each.getValue().outcome()) {
                case Outcome.Success<R>(R answer) -> answered.put(each.getKey(), answer);
                case Outcome.Failed<R>(var _, var failure) -> unanswered.put(each.getKey(), failure);
            }
        }
        return new Answers<>(answered, unanswered);
    }

    /// Whether a call has failed because the worker does not have the function.
    public static boolean isUnknown(Failure failure) {
        return failure.code().equals(UNKNOWN_FUNCTION);
    }

    /// Throws if all nodes have denied a question.
    public static void requireSome(String table, Answers<?> answers) {
        Collection<Failure> failures = answers.unanswered().values();
        if (answers.answered().isEmpty()
                && !failures.isEmpty()
                && failures.stream().allMatch(Failure.Denied.class::isInstance)) {
            throw denied(table, failures.iterator().next().message());
        }
    }

    public static SqlException denied(String table, String why) {
        return SqlException.Kind.DENIED.because("the table " + table + " is refused: " + why);
    }

    @Override
    public void close() {
        open.forEach(JoinHandle::cancel);
    }
}
