package dev.hypha.cli.internal.task;

import dev.hypha.TaskId;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.OperatorCommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.Answers;
import dev.hypha.cluster.Operator;
import dev.hypha.core.TaskStack;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;

/// The `task stack` command: shows the current stack of a running call's thread.
@Command(
        name = "stack",
        description = "Shows the current stack of a task's thread.",
        footer = {"", OperatorCommand.EXIT_CODES})
final class TaskStackCommand extends SingleTaskCommand {
    TaskStackCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    int run(Operator operator, TaskId id) throws InterruptedException {
        Answers<Optional<TaskStack>> answers = operator.stack(id);
        if (answers.answered().isEmpty()) {
            return unknown(operator, id, answers);
        }
        Optional<String> name = name(operator, id);
        for (Optional<TaskStack> each : answers.answered().values()) {
            TaskStack stack = each.orElseThrow();
            if (isJson()) {
                Map<String, Object> json = new LinkedHashMap<>(TaskListCommand.json(stack.task(), name));
                json.put("thread", stack.thread());
                json.put("frames", stack.frames());
                json.put("unanswered", unanswered(answers));
                print(json);
            } else {
                text(stack, name);
            }
        }
        return warned(answers);
    }

    private void text(TaskStack stack, Optional<String> name) {
        out().println("task " + stack.task().id() + " of " + stack.task().function()
                + name.map(it -> " [" + DisplayText.line(it) + "]").orElse("") + " on node "
                + stack.task().place().node() + ": "
                + (stack.thread().isEmpty() ? "it does not run yet; 'hypha task explain' shows why" : stack.thread()));
        stack.frames().forEach(frame -> out().println("    at " + frame));
    }
}
