package dev.hypha.cli.internal.support;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.cluster.Answers;
import dev.hypha.cluster.ClientOptions;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.Operator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// A command that queries the nodes of a cluster and prints their answers.
public abstract class OperatorCommand extends ClusterCommand {
    protected static final int INCOMPLETE = 3;

    /// The exit codes, for the help texts of these commands.
    public static final String EXIT_CODES =
            "Exit code 0: done; 1: what it names does not exist, no node could be reached, or all nodes refused;"
                    + " 2: wrong usage; 3: with --strict, a node did not answer.";

    @Mixin
    private OutputFormat output = new OutputFormat();

    @Option(
            names = "--answer-timeout",
            paramLabel = "DURATION",
            description = "How long to wait for a node's answer (default: ${DEFAULT-VALUE}).",
            defaultValue = "10s")
    private String answerTimeout = "10s";

    @Option(names = "--strict", description = "Exit with 3 if a node did not answer, instead of only warning.")
    private boolean strict;

    private @Nullable ClusterRuntime connected;

    protected OperatorCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected final int run(ClusterRuntime runtime) throws InterruptedException {
        connected = runtime;
        return run(runtime.operator().waiting(ClientOptions.duration(answerTimeout)));
    }

    /// Queries the nodes and prints the result.
    ///
    /// @return the exit code
    protected abstract int run(Operator operator) throws InterruptedException;

    /// The connection of the running command, for the questions of libraries.
    protected final ClusterRuntime runtime() {
        return Objects.requireNonNull(connected);
    }

    protected final boolean isJson() {
        return output.isJson();
    }

    protected final void print(Map<String, Object> json) {
        OutputFormat.print(out(), json);
    }

    /// Prints a warning for each node that did not answer.
    ///
    /// @return the exit code of a command that otherwise succeeded
    protected final int warned(Answers<?> answers) {
        answers.unanswered().forEach((node, why) -> err().println(warning(node, why)));
        if (answers.answered().isEmpty() && !answers.isComplete()) {
            return NOT_WELL;
        }
        return strict && !answers.isComplete() ? INCOMPLETE : OK;
    }

    private static String warning(NodeId node, Failure why) {
        return "hypha: node " + node + " did not answer: " + why.message();
    }

    /// The nodes that did not answer, for JSON.
    protected static List<Map<String, Object>> unanswered(Answers<?> answers) {
        List<Map<String, Object>> nodes = new ArrayList<>();
        answers.unanswered().forEach((node, why) -> {
            Map<String, Object> each = new LinkedHashMap<>();
            each.put("node", node.name());
            each.put("reason", why.message());
            nodes.add(each);
        });
        return nodes;
    }
}
