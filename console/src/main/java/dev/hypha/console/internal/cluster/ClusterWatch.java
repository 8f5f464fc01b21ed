package dev.hypha.console.internal.cluster;

import dev.hypha.ClusterEvent;
import dev.hypha.ClusterNode;
import dev.hypha.NodeId;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.Operator;
import dev.hypha.console.internal.access.PolicyUser;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.KeyedFinding;
import dev.hypha.console.spi.User;
import dev.hypha.core.FailureInspection;
import dev.hypha.core.FunctionActivity;
import dev.hypha.security.Identity;
import dev.hypha.spi.internal.BackgroundLoop;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Follows the workers of a cluster with the console's own rights. The overview, the plots and the list of nodes come
/// from here, so more browsers put no more load on the nodes. Thread-safe.
final class ClusterWatch {
    private final ClusterRuntime runtime;
    private final Supplier<List<ClusterRuntime>> programs;
    private final Operator operator;
    private final EventLog events;
    private final FailureCopies failures;
    private final Series series = new Series();
    private final Map<NodeId, NodeWatch> watches = new ConcurrentHashMap<>();
    private final Runnable unwatch;
    private final BackgroundLoop loop;
    private boolean isClosed;

    /// @param programs further runtimes in this JVM, whose calls the console shows too
    ClusterWatch(
            ClusterRuntime runtime, Supplier<List<ClusterRuntime>> programs, EventLog events, FailureCopies failures) {
        this.runtime = runtime;
        this.programs = programs;
        this.operator = runtime.operator().waiting(Inquiry.PATIENCE);
        this.events = events;
        this.failures = failures;
        this.unwatch = runtime.watch((_, changes) -> changes.forEach(this::log));
        this.loop = new BackgroundLoop("hypha-console-watch", this::sample).start();
    }

    private Duration sample() {
        followMembers();
        Map<NodeId, Series.Sample> samples = new HashMap<>();
        watches.forEach((node, watch) -> watch.reading().ifPresent(it -> samples.put(node, it.sample())));
        series.add(Instant.now(), samples);
        return Series.PERIOD;
    }

    private synchronized void followMembers() {
        if (isClosed) {
            return;
        }
        Map<NodeId, ClusterNode> present = runtime.view().present().stream()
                .filter(node -> node.facts().runsCalls())
                .collect(Collectors.toMap(ClusterNode::id, node -> node));
        watches.forEach((node, watch) -> {
            if (!present.containsKey(node) || !watch.follows(present.get(node))) {
                watch.stop();
                watches.remove(node);
            }
        });
        present.forEach(
                (node, member) -> watches.computeIfAbsent(node, _ -> new NodeWatch(member, operator, failures)));
    }

    private void log(ClusterEvent change) {
        switch (change) {
            case ClusterEvent.Joined it -> log(it.node(), it.node().state().isPresent() ? "joined" : state(it.node()));
            case ClusterEvent.Restarted it -> log(it.node(), "restarted");
            case ClusterEvent.StateChanged it -> log(it.node(), state(it.node()));
            case ClusterEvent.DuplicateId it ->
                events.add("nodes/" + it.id(), "two processes have the name " + it.id());
            case ClusterEvent.FactsChanged _, ClusterEvent.Forgotten _ -> {} // mostly changes of the load
        }
    }

    private static String state(ClusterNode node) {
        return node.state() == ClusterNode.State.LEFT
                ? "left"
                : "is " + node.state().name().toLowerCase(Locale.ROOT);
    }

    private void log(ClusterNode node, String what) {
        if (node.facts().runsCalls()) {
            events.add("nodes/" + node.id(), node.id() + " " + what);
        }
    }

    /// The workers that a user may read, including those that are gone.
    List<WorkerState> workers(User user) {
        return workers().stream().filter(worker -> user.mayRead(worker.id())).toList();
    }

    List<WorkerState> workers() {
        return runtime.view().nodes().stream()
                .filter(node -> node.facts().runsCalls())
                .map(this::stateOf)
                .toList();
    }

    private WorkerState stateOf(ClusterNode member) {
        Optional<NodeWatch> watch = Optional.ofNullable(watches.get(member.id()))
                .filter(_ -> member.state().isPresent());
        return new WorkerState(
                member,
                watch.flatMap(NodeWatch::reading).map(NodeWatch.Reading::activity),
                watch.flatMap(NodeWatch::silence),
                watch.map(NodeWatch::details).orElse(WorkerDetails.NONE));
    }

    /// Finds a worker by a name that a user has typed.
    WorkerState worker(String name) {
        List<WorkerState> all = workers();
        return all.stream()
                .filter(worker -> worker.id().name().equals(name))
                .findFirst()
                .orElseThrow(() -> ApiException.Kind.NOT_FOUND.because("there is no node '" + name + "'; there are "
                        + all.stream().map(WorkerState::id).toList()));
    }

    /// Prepares questions of a user.
    ///
    /// @param node the name of the only worker to ask; empty for all
    Inquiry inquiry(User user, String node) {
        return new Inquiry(operator(user), node.isEmpty() ? workers() : List.of(worker(node)), user::mayRead);
    }

    /// Prepares questions of the console itself.
    Inquiry ownInquiry() {
        return new Inquiry(operator, workers(), _ -> true);
    }

    /// The callers in the console's own JVM, which need not be asked over the network.
    Map<NodeId, FailureInspection> ownCallers() {
        Map<NodeId, FailureInspection> callers = new HashMap<>();
        Stream.concat(Stream.of(runtime), programs.get().stream())
                .forEach(each -> callers.put(each.self().id(), each.inspection().failures()));
        return callers;
    }

    /// What is slow, failing or unusual on the nodes that someone may read.
    List<KeyedFinding> findings(Predicate<NodeId> mayRead) {
        List<WorkerState> workers =
                workers().stream().filter(worker -> mayRead.test(worker.id())).toList();
        Map<NodeId, Map<String, FunctionActivity.Ended>> unseen = new HashMap<>();
        workers.forEach(worker -> unseen.put(worker.id(), worker.details().unseenFailures()));
        ownCallers().forEach((node, caller) -> unseen.put(node, caller.unseen()));
        return Stream.concat(
                        Diagnosis.keyed(workers, Instant.now()).stream(),
                        UnseenFailures.findings(unseen.values(), mayRead).stream())
                .toList();
    }

    Identity identityOf(NodeId node) {
        return PolicyUser.identityOf(node, runtime);
    }

    Operator operator(User user) {
        return operator.onBehalfOf(user.identity());
    }

    Series series() {
        return series;
    }

    void close() {
        unwatch.run();
        loop.close();
        stopWatches();
    }

    private synchronized void stopWatches() {
        isClosed = true;
        watches.values().forEach(NodeWatch::stop);
    }
}
