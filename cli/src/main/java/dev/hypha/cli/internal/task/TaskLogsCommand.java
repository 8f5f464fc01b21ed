package dev.hypha.cli.internal.task;

import dev.hypha.TaskId;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.OperatorCommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.Answers;
import dev.hypha.cluster.Operator;
import dev.hypha.core.TaskLog;
import dev.hypha.core.TaskPast;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/// The `task logs` command: shows the last log lines of a running or ended task.
@Command(
        name = "logs",
        description = "Shows the last log lines of a task that runs, or that has ended and is still remembered.",
        footer = {"", OperatorCommand.EXIT_CODES})
final class TaskLogsCommand extends SingleTaskCommand {
    TaskLogsCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    int run(Operator operator, TaskId id) throws InterruptedException {
        Answers<TaskPast> answers = operator.past(id);
        if (answers.answered().isEmpty()) {
            return unknown(operator, id, answers);
        }
        Collection<TaskPast> all = answers.answered().values();
        List<TaskLog.Line> lines = all.stream()
                .flatMap(past -> past.lines().stream())
                .sorted(Comparator.comparing(TaskLog.Line::at))
                .toList();
        long notKept = all.stream().mapToLong(TaskPast::linesNotKept).sum();
        if (isJson()) {
            print(new TreeMap<>(Map.of(
                    "lines",
                    lines.stream().map(TaskLogsCommand::json).toList(),
                    "notKept",
                    notKept,
                    "unanswered",
                    unanswered(answers))));
        } else {
            if (notKept > 0 || lines.isEmpty()) {
                err().println(
                                lines.isEmpty()
                                        ? "hypha: the task has logged nothing"
                                        : "hypha: earlier lines that were not kept: " + notKept);
            }
            lines.forEach(line -> out().println(text(line)));
        }
        return warned(answers);
    }

    private static String text(TaskLog.Line line) {
        return line.at().truncatedTo(ChronoUnit.MILLIS) + " " + line.level() + " "
                + line.text().lines().map(String::strip).map(DisplayText::line).collect(Collectors.joining("\n    "));
    }

    private static Map<String, String> json(TaskLog.Line line) {
        return new TreeMap<>(Map.of("at", line.at().toString(), "level", line.level(), "text", line.text()));
    }
}
