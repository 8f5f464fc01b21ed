package dev.hypha.cli.internal.task;

import dev.hypha.NodeId;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.JsonOutput;
import dev.hypha.cli.internal.support.OperatorCommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.cluster.Answers;
import dev.hypha.cluster.Operator;
import dev.hypha.core.NamedTask;
import dev.hypha.core.NamedTasks;
import dev.hypha.core.TaskInfo;
import dev.hypha.core.TaskQuery;
import dev.hypha.core.TaskSearch;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The `task ls` command: lists the tasks that run or wait in a cluster.
@Command(
        name = "ls",
        aliases = "list",
        description = "Lists the tasks that run or wait on the nodes of a cluster, the oldest first.",
        footer = {"", OperatorCommand.EXIT_CODES})
final class TaskListCommand extends OperatorCommand {
    @Option(
            names = "--function",
            paramLabel = "TEXT",
            description = "List only tasks of functions whose names contain this text.")
    private String function = "";

    @Option(
            names = "--name",
            paramLabel = "TEXT",
            description = "List only tasks whose callers gave them a name with this text, in upper or lower case.")
    private String name = "";

    @Option(
            names = "--state",
            paramLabel = "STATE",
            split = ",",
            description = "List only tasks in this state: ${COMPLETION-CANDIDATES}; repeat for more.")
    private List<TaskInfo.State> states = List.of();

    @Option(names = "--node", paramLabel = "NODE", description = "List only tasks on this node.")
    private String node = "";

    @Option(names = "--all", description = "Also list requests of operators, such as this command itself.")
    private boolean operations;

    @Option(
            names = "--limit",
            paramLabel = "COUNT",
            description = "The maximum number of tasks of each node (default: ${DEFAULT-VALUE}).",
            defaultValue = "100")
    private int limit = 100;

    TaskListCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected int run(Operator operator) throws InterruptedException {
        if (!node.isEmpty() && !operator.workers().contains(new NodeId(node))) {
            err().println("hypha: " + noNode(node, operator));
            return NOT_WELL;
        }
        TaskQuery query = new TaskQuery(function, states, operations, limit);
        Answers<NamedTasks> answers = operator.find(
                new TaskSearch(query, name), node.isEmpty() ? operator.workers() : List.of(new NodeId(node)));
        List<NamedTask> tasks = answers.answered().values().stream()
                .flatMap(page -> page.tasks().stream())
                .sorted(Comparator.comparing(
                                (NamedTask each) -> each.task().times().age())
                        .reversed())
                .toList();
        int total =
                answers.answered().values().stream().mapToInt(NamedTasks::total).sum();
        if (isJson()) {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put(
                    "tasks",
                    tasks.stream().map(each -> json(each.task(), each.name())).toList());
            json.put("total", total);
            json.put("unanswered", unanswered(answers));
            print(json);
        } else if (!answers.answered().isEmpty()) {
            table(tasks, total);
        }
        return warned(answers);
    }

    /// The name is the last column, because names may be long. It is omitted if no task has one.
    private void table(List<NamedTask> tasks, int total) {
        boolean named = tasks.stream().anyMatch(each -> each.name().isPresent());
        List<String> titles =
                List.of("TASK", "FUNCTION", "NODE", "STATE", "CALLER", "TRY", "AGE", "QUEUED", "PROGRESS", "NAME");
        int columns = named ? titles.size() : titles.size() - 1;
        Table table = new Table(titles.subList(0, columns).toArray(String[]::new));
        for (NamedTask each : tasks) {
            TaskInfo task = each.task();
            List<String> row = List.of(
                    task.id().toString(),
                    task.function(),
                    task.place().node().name(),
                    DisplayText.lower(task.state()),
                    task.caller().name(),
                    "" + task.attempt(),
                    DisplayText.duration(task.times().age()),
                    DisplayText.duration(task.times().queued()),
                    DisplayText.progress(task.progress()),
                    each.name().orElse("-"));
            table.add(row.subList(0, columns).toArray(String[]::new));
        }
        if (tasks.isEmpty()) {
            boolean any = function.isEmpty() && name.isBlank() && states.isEmpty() && node.isEmpty();
            out().println(any ? "no task runs or waits" : "no such task runs or waits");
            return;
        }
        table.print(out());
        if (total > tasks.size()) {
            out().println("and " + (total - tasks.size()) + " more; --limit shows more of them");
        }
    }

    /// Converts a task to JSON.
    static Map<String, Object> json(TaskInfo task, Optional<String> name) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("id", task.id().toString());
        json.put("function", task.function());
        json.put("name", name.orElse(null));
        json.put("node", task.place().node().name());
        json.put("state", DisplayText.lower(task.state()));
        json.put("caller", task.caller().name());
        json.put("attempt", task.attempt());
        json.put("ageSeconds", JsonOutput.seconds(task.times().age()));
        json.put("queuedSeconds", JsonOutput.seconds(task.times().queued()));
        json.put(
                "progress",
                Map.of(
                        "done", task.progress().done(),
                        "total", task.progress().total(),
                        "message", task.progress().message()));
        return json;
    }
}
