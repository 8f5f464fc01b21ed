package dev.hypha.cli.internal.node;

import dev.hypha.Failure;
import dev.hypha.NodeFacts;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.Taint;
import dev.hypha.cli.internal.support.OperatorCommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.NodeChange;
import dev.hypha.cluster.Operator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Parameters;

/// A command that changes labels or taints of a running node, and prints the new ones.
abstract class NodeChangeCommand extends OperatorCommand {
    static final String LASTING = "The change lasts until the node restarts. After a restart, the node's"
            + " configuration applies again. With certificates, this command needs the permission administer.";

    @Parameters(index = "0", paramLabel = "NODE", description = "The name of the node.")
    private String node = "";

    NodeChangeCommand(Surroundings surroundings) {
        super(surroundings);
    }

    /// Reads the change from the arguments.
    ///
    /// @throws IllegalArgumentException if the arguments are not a valid change
    abstract NodeChange change();

    /// Describes the result, for people.
    abstract String done();

    @Override
    public final Integer call() throws InterruptedException {
        try {
            NodeChange unusedChecked = change();
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
        return super.call();
    }

    @Override
    protected final int run(Operator operator) throws InterruptedException {
        return switch (operator.change(new NodeId(node), change())) {
            case Outcome.Success<NodeFacts>(NodeFacts facts) -> {
                if (isJson()) {
                    print(json(facts));
                } else {
                    out().println("node " + node + " " + done() + "; labels: " + orNone(NodeListCommand.labels(facts))
                            + "; taints: " + orNone(NodeListCommand.taints(facts)));
                }
                yield OK;
            }
            case Outcome.Failed<NodeFacts>(var _, Failure failure) -> {
                err().println(
                                failure instanceof Failure.Unplaceable
                                        ? "hypha: " + noNode(node, operator)
                                        : "hypha: node " + node + " was not changed: " + failure.message());
                yield NOT_WELL;
            }
        };
    }

    private static String orNone(String text) {
        return text.isEmpty() ? "none" : text;
    }

    private Map<String, Object> json(NodeFacts facts) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("node", node);
        json.put("labels", new TreeMap<>(facts.labels()));
        json.put("taints", facts.taints().stream().map(Taint::toString).toList());
        return json;
    }
}
