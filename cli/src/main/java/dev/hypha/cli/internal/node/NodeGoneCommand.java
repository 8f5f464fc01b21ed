package dev.hypha.cli.internal.node;

import dev.hypha.NodeId;
import dev.hypha.cli.internal.support.OperatorCommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.Answers;
import dev.hypha.cluster.Operator;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The `node gone` command.
@Command(
        name = "gone",
        description = {
            "Declares a node dead, without waiting for the failure detector.",
            "Its calls end as lost, or run elsewhere if they are idempotent. If it still runs, it returns by itself.",
            "SQL then no longer misses the files of a worker that has left."
        },
        footer = {"", "With certificates, this command needs the permission administer.", "", OperatorCommand.EXIT_CODES
        })
final class NodeGoneCommand extends OperatorCommand {
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    @Parameters(index = "0", paramLabel = "NODE", description = "The name of the node.")
    private String node = "";

    @Option(names = "--force", description = "Also if the node still answers.")
    private boolean force;

    NodeGoneCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected int run(Operator operator) throws InterruptedException {
        NodeId gone = new NodeId(node);
        if (!force && operator.waiting(PATIENCE).asking(List.of(gone)).load().isComplete()) {
            err().println("hypha: node " + node + " still answers; use 'hypha node drain " + node
                    + "', or --force to cut off its calls");
            return NOT_WELL;
        }
        Answers<Boolean> answers = operator.declareGone(gone);
        List<String> declaring = answers.answered().entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(each -> each.getKey().name())
                .toList();
        if (isJson()) {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("node", node);
            json.put("declaredBy", declaring);
            json.put("unanswered", unanswered(answers));
            print(json);
        } else if (!declaring.isEmpty()) {
            out().println("node " + node + " is declared dead by " + String.join(", ", declaring));
        }
        int code = warned(answers);
        if (code == OK && declaring.isEmpty()) {
            err().println("hypha: no worker counts a node '" + node + "' as present; 'hypha node ls' shows the nodes");
            return NOT_WELL;
        }
        return code;
    }
}
