package dev.hypha.cli.internal.node;

import dev.hypha.ClusterNode;
import dev.hypha.Failure;
import dev.hypha.NodeFacts;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.Taint;
import dev.hypha.cli.internal.support.OperatorCommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.cluster.Answers;
import dev.hypha.cluster.ApplicationVersion;
import dev.hypha.cluster.HyphaRelease;
import dev.hypha.cluster.Operator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The `node ls` command: lists the nodes that one node knows.
@Command(
        name = "ls",
        aliases = "list",
        description = "Lists the nodes of a running cluster, as one of them sees it.",
        footer = {"", OperatorCommand.EXIT_CODES})
final class NodeListCommand extends OperatorCommand {
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    @Option(names = "--all", description = "Also list clients that have left. JSON always has them.")
    private boolean all;

    /// What the workers that have answered run.
    private record Code(Map<NodeId, HyphaRelease> releases, Map<NodeId, ApplicationVersion> applications) {
        Optional<HyphaRelease> releaseOf(ClusterNode node) {
            return Optional.ofNullable(releases.get(node.id()));
        }

        Optional<ApplicationVersion> applicationOf(ClusterNode node) {
            return Optional.ofNullable(applications.get(node.id()));
        }
    }

    NodeListCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected int run(Operator operator) throws InterruptedException {
        return switch (operator.nodes()) {
            case Outcome.Success<List<ClusterNode>>(List<ClusterNode> nodes) -> {
                Operator impatient = askingHealthyWorkers(operator, nodes);
                Answers<ApplicationVersion> applications = impatient.applications();
                List<NodeId> answering = new ArrayList<>(impatient.workers());
                answering.removeAll(applications.unanswered().keySet());
                Code code = new Code(impatient.asking(answering).releases().answered(), applications.answered());
                if (isJson()) {
                    Map<String, Object> json = new LinkedHashMap<>();
                    json.put(
                            "nodes",
                            nodes.stream().map(node -> json(node, code)).toList());
                    print(json);
                } else {
                    table(nodes, code);
                }
                yield OK;
            }
            case Outcome.Failed<List<ClusterNode>>(var _, Failure failure) -> {
                err().println("hypha: the nodes could not be listed: " + failure.message());
                yield NOT_WELL;
            }
        };
    }

    /// The list matters most when nodes are in trouble, so it does not wait long for them.
    private static Operator askingHealthyWorkers(Operator operator, List<ClusterNode> nodes) {
        List<NodeId> workers = nodes.stream()
                .filter(node -> node.facts().runsCalls()
                        && node.state().isPresent()
                        && node.state() != ClusterNode.State.SUSPECT)
                .map(ClusterNode::id)
                .toList();
        return operator.asking(workers).waiting(PATIENCE);
    }

    private void table(List<ClusterNode> nodes, Code code) {
        Table table = new Table(
                "NODE", "STATE", "RUNS", "LOAD", "ENDPOINT", "STARTED", "LABELS", "TAINTS", "APPLICATION", "RELEASE");
        List<ClusterNode> shown =
                nodes.stream().filter(node -> all || !isFormerClient(node)).toList();
        for (ClusterNode node : shown) {
            table.add(
                    node.id().name(),
                    node.state().toString(),
                    node.facts().runsCalls() ? "calls" : "nothing",
                    node.facts().loadPerMille() / 10 + "%",
                    node.endpoints().isEmpty() ? "-" : node.endpoints().getFirst(),
                    started(node),
                    labels(node.facts()),
                    taints(node.facts()),
                    code.applicationOf(node).map(ApplicationVersion::text).orElse(""),
                    code.releaseOf(node).map(HyphaRelease::text).orElse(""));
        }
        table.print(out());
        if (shown.size() < nodes.size()) {
            out().println("and clients that have left: " + (nodes.size() - shown.size()) + "; --all shows them");
        }
    }

    private static boolean isFormerClient(ClusterNode node) {
        return !node.facts().runsCalls() && !node.state().isPresent();
    }

    private static String started(ClusterNode node) {
        return Instant.ofEpochSecond(node.incarnation() / 1000).toString();
    }

    static String taints(NodeFacts facts) {
        return facts.taints().stream().map(Taint::toString).collect(Collectors.joining(","));
    }

    static String labels(NodeFacts facts) {
        List<String> labels = new TreeMap<>(facts.labels())
                .entrySet().stream()
                        .map(label -> label.getKey() + "=" + label.getValue())
                        .toList();
        return String.join(",", labels);
    }

    private static Map<String, Object> json(ClusterNode node, Code code) {
        Optional<ApplicationVersion> application = code.applicationOf(node);
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("node", node.id().name());
        json.put("state", node.state().toString());
        json.put("runsCalls", node.facts().runsCalls());
        json.put("load", node.facts().loadPerMille() / 1000.0);
        json.put("endpoints", node.endpoints());
        json.put("started", started(node));
        json.put("labels", new TreeMap<>(node.facts().labels()));
        json.put("taints", node.facts().taints().stream().map(Object::toString).toList());
        json.put("version", node.facts().version());
        json.put("release", code.releaseOf(node).map(HyphaRelease::number).orElse(null));
        json.put("commit", code.releaseOf(node).flatMap(HyphaRelease::commit).orElse(null));
        json.put(
                "applicationVersion",
                application.flatMap(ApplicationVersion::version).orElse(null));
        json.put(
                "applicationCode", application.flatMap(ApplicationVersion::code).orElse(null));
        return json;
    }
}
