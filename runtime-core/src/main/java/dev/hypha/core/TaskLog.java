package dev.hypha.core;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The last log lines of a task, which its node keeps for operators: at most 50 lines and 8,000 characters.
///
/// SLF4J offers no way to observe a log, so an appender of the logging library calls [#append]. `hypha node` installs
/// one for Logback.
public final class TaskLog {
    static final int LINES_MAX = 50;
    private static final int CHARS_MAX = 8_000;
    private static final int LINE_CHARS_MAX = 3_000;

    private final Deque<Line> lines = new ArrayDeque<>();
    private int chars;
    private long dropped;

    /// One entry of a log.
    ///
    /// @param at by the clock of the node
    /// @param level such as `INFO`
    /// @param text the message, cut to 3,000 characters; it may contain line breaks
    public record Line(Instant at, String level, String text) {}

    TaskLog() {}

    /// Adds a line to the log of the task that runs on this thread. Does nothing on other threads.
    ///
    /// @param level such as `INFO`
    /// @param text creates the message; called only within a task
    public static void append(String level, Supplier<String> text) {
        @Nullable Execution execution = Execution.currentOrNull();
        if (execution != null) {
            execution.family().log().add(level, text.get());
        }
    }

    /// The log of an execution, or null if it has logged nothing.
    static @Nullable TaskLog of(Execution execution) {
        @Nullable Family family = execution.familyOrNull();
        return family == null ? null : family.logOrNull();
    }

    synchronized void add(String level, String text) {
        Line line = new Line(Instant.now(), level, cut(text, LINE_CHARS_MAX));
        lines.add(line);
        chars += line.text().length();
        while (lines.size() > LINES_MAX || chars > CHARS_MAX) {
            chars -= lines.remove().text().length();
            dropped++;
        }
    }

    /// The last lines, and the number of those before them.
    record Tail(List<Line> lines, long dropped) {}

    synchronized Tail tail() {
        return new Tail(List.copyOf(lines), dropped);
    }

    /// Shortens a text, without splitting a surrogate pair.
    static String cut(String text, int charsMax) {
        if (text.length() <= charsMax) {
            return text;
        }
        int end = charsMax - 1;
        return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + "…";
    }
}
