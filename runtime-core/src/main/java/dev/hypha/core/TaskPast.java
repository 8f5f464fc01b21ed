package dev.hypha.core;

import java.util.List;
import java.util.stream.Stream;

/// What one node remembers of a task.
///
/// @param attempts the attempts that have ended there, oldest first
/// @param lines the last log lines of these attempts and of a running one, oldest first
/// @param linesNotKept the number of earlier lines
public record TaskPast(List<EndedTask> attempts, List<TaskLog.Line> lines, long linesNotKept) {
    static final TaskPast NONE = new TaskPast(List.of(), List.of(), 0);

    /// Copies the lists.
    public TaskPast {
        attempts = List.copyOf(attempts);
        lines = List.copyOf(lines);
    }

    TaskPast followedBy(TaskPast later) {
        return new TaskPast(
                Stream.concat(attempts.stream(), later.attempts.stream()).toList(),
                Stream.concat(lines.stream(), later.lines.stream()).toList(),
                linesNotKept + later.linesNotKept);
    }

    static TaskPast of(TaskLog log) {
        TaskLog.Tail tail = log.tail();
        return new TaskPast(List.of(), tail.lines(), tail.dropped());
    }
}
