package dev.hypha.cli.internal.task;

import dev.hypha.TaskId;
import dev.hypha.cli.internal.support.OperatorCommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.Answers;
import dev.hypha.cluster.Operator;
import dev.hypha.core.TaskInfo;
import dev.hypha.core.TaskPage;
import dev.hypha.core.TaskQuery;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Parameters;

/// A command about one task.
abstract class SingleTaskCommand extends OperatorCommand {
    private static final int ALTERNATIVES = 3;

    @Parameters(paramLabel = "TASK", description = "The task's id, as 'hypha task ls' prints it.")
    private String task = "";

    SingleTaskCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected final int run(Operator operator) throws InterruptedException {
        TaskId id = TaskId.parse(task);
        return run(operator, id);
    }

    /// Queries the nodes about the task, and prints the result.
    ///
    /// @return the exit code
    abstract int run(Operator operator, TaskId id) throws InterruptedException;

    /// The name that a task's caller gave it.
    static Optional<String> name(Operator operator, TaskId id) throws InterruptedException {
        return Optional.ofNullable(operator.names(List.of(id)).get(id));
    }

    /// Reports that no node knows the task, and lists tasks with similar ids.
    ///
    /// @return the exit code
    final int unknown(Operator operator, TaskId id, Answers<?> answers) throws InterruptedException {
        int warned = warned(answers);
        if (warned == OK || !answers.unanswered().keySet().containsAll(operator.workers())) {
            err().println("hypha: HYP-RUN-005 no node that answered knows the task " + id
                    + ": it has ended, or a client spawned it and it is on no node yet" + alternatives(operator, id));
        }
        return NOT_WELL;
    }

    private static String alternatives(Operator operator, TaskId id) throws InterruptedException {
        Answers<TaskPage> answers = operator.tasks(TaskQuery.ALL);
        List<String> nearest = answers.answered().values().stream()
                .flatMap(page -> page.tasks().stream())
                .map(TaskInfo::id)
                .sorted(Comparator.comparingInt(other -> differing(id.toString(), other.toString())))
                .limit(ALTERNATIVES)
                .map(TaskId::toString)
                .toList();
        return nearest.isEmpty() ? "" : "; the nearest ids are " + String.join(", ", nearest);
    }

    /// The number of positions at which two texts differ.
    private static int differing(String one, String other) {
        int length = Math.min(one.length(), other.length());
        int differing = Math.abs(one.length() - other.length());
        for (int i = 0; i < length; i++) {
            differing += one.charAt(i) == other.charAt(i) ? 0 : 1;
        }
        return differing;
    }
}
