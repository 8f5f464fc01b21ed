package dev.hypha.rollout.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.ClusterNode;
import dev.hypha.DistributedRuntime;
import dev.hypha.DrainReport;
import dev.hypha.NodeId;
import dev.hypha.Selector;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Topology;
import dev.hypha.rollout.spi.Step;
import dev.hypha.rollout.spi.StepContext;
import dev.hypha.text.Options;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;

/// The step `replace-nodes`: drains the selected workers one at a time, and waits after each until a new process has
/// joined. Whatever runs the nodes must start that process, such as systemd or Kubernetes.
///
/// The old processes are noted first, so the next driver can continue after this one has drained its own node. The
/// last workers that run are never drained.
final class ReplaceNodes implements Step {
    private static final Duration LOOK = Duration.ofMillis(200);

    private final DistributedRuntime runtime;
    private final Selector selector;
    private final Selector replacement;
    private final Duration drainTimeout;
    private final int keep;

    /// The processes at the start, as `name@incarnation`.
    ///
    /// @param ready how many other workers matched the selector of replacements
    record Before(List<String> old, int ready) {}

    ReplaceNodes(Options options, DistributedRuntime runtime, AllowList allowed) {
        this.runtime = runtime;
        this.selector = Selector.parse(options.text("selector"));
        this.replacement = Selector.parse(options.text("replacement", options.text("selector", "")));
        this.drainTimeout = options.duration("drain-timeout", Duration.ofSeconds(30));
        this.keep = options.number("keep", 1, 100_000, 1);
        allowed.check(options, "selector", "nodes");
    }

    private ClusterRuntime cluster() {
        if (runtime instanceof ClusterRuntime cluster) {
            return cluster;
        }
        throw new IllegalStateException("replace-nodes needs a driver on a node of a cluster");
    }

    /// The driver's own node comes last.
    private List<String> active(Selector labels) {
        return cluster().view().nodes().stream()
                .filter(node -> node.state() == ClusterNode.State.ACTIVE
                        && node.facts().runsCalls()
                        && labels.matches(node.facts().labels()))
                .sorted(Comparator.comparing(
                        node -> node.id().equals(runtime.self().id())))
                .map(ReplaceNodes::process)
                .toList();
    }

    private static String process(ClusterNode node) {
        return node.id() + "@" + node.incarnation();
    }

    private static NodeId node(String process) {
        return new NodeId(process.substring(0, process.indexOf('@')));
    }

    private int replacements(List<String> old) {
        return (int)
                active(replacement).stream().filter(each -> !old.contains(each)).count();
    }

    @Override
    public void run(StepContext context) throws InterruptedException {
        List<String> selected = active(selector);
        if (selected.isEmpty() && context.snapshot().isEmpty()) {
            throw new IllegalStateException("no active worker matches '" + selector + "'");
        }
        context.saveSnapshot(
                Texts.json(new Before(selected, replacements(selected))).getBytes(UTF_8));
        Before before = Texts.read(new String(context.snapshot().orElseThrow(), UTF_8), Before.class);
        while (true) {
            List<String> left =
                    active(Selector.ALL).stream().filter(before.old()::contains).toList();
            int ready = replacements(before.old());
            int missing = before.ready() + before.old().size() - left.size() - ready;
            Optional<String> obstacle = missing > 0
                    ? Optional.of(missing + " more new workers that match '" + replacement + "'")
                    : weakGroup();
            if (obstacle.isPresent()) {
                context.progress("waits for " + obstacle.get());
            } else if (left.isEmpty()) {
                return;
            } else if (left.size() - 1 + ready < keep) {
                throw new IllegalStateException("draining " + node(left.getFirst()) + " would leave fewer than " + keep
                        + " of these workers; start another one first");
            } else {
                drain(left.getFirst(), context);
            }
            Thread.sleep(LOOK);
        }
    }

    /// Another drain must not cost coordination its majority.
    private Optional<String> weakGroup() throws InterruptedException {
        return Coordination.of(runtime).topology().problems().stream()
                .findFirst()
                .map(problem -> "coordination: " + problem);
    }

    private void drain(String process, StepContext context) throws InterruptedException {
        Topology topology = Coordination.of(runtime).topology();
        boolean isOnNodes = !Set.of("etcd", "redis").contains(topology.algorithm());
        for (Topology.GroupInfo group : topology.groups()) {
            if (isOnNodes && group.replicas().size() == 1 && group.leader().equals(Optional.of(node(process)))) {
                throw new IllegalStateException("node " + node(process)
                        + " has the only copy of coordination's state; leave it out, or use Raft on three nodes");
            }
        }
        context.progress("drains " + node(process));
        context.confirm();
        DrainReport report =
                cluster().operator().drain(node(process), drainTimeout).orThrow();
        if (node(process).equals(runtime.self().id())) {
            new CountDownLatch(1).await(); // this driver ends now
        } else if (!report.clean()) {
            throw new IllegalStateException("node " + node(process) + " has lost calls: " + report.summary()
                    + "; a longer drain-timeout avoids that");
        }
        while (active(Selector.ALL).contains(process)) {
            Thread.sleep(LOOK);
        }
    }

    @Override
    public Set<String> touches() {
        return Set.of("nodes");
    }

    @Override
    public List<Difference> preview(Map<String, byte[]> assumed) {
        return active(selector).stream()
                .map(each -> new Difference(
                        "node " + node(each),
                        Optional.of("running"),
                        Optional.of("replaced by one with " + replacement)))
                .toList();
    }
}
