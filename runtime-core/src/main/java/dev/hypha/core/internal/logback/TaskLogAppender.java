package dev.hypha.core.internal.logback;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import dev.hypha.core.TaskLog;
import dev.hypha.core.internal.bridge.OutputCapture;

/// Passes what a task logs to its node, which keeps the last lines for operators.
public final class TaskLogAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private static final String NAME = "hypha-tasks";

    private TaskLogAppender() {}

    /// Adds an appender to the root logger, unless it has one.
    public static synchronized void addTo(LoggerContext context) {
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        if (root.getAppender(NAME) == null) {
            TaskLogAppender tasks = new TaskLogAppender();
            tasks.setContext(context);
            tasks.setName(NAME);
            tasks.start();
            root.addAppender(tasks);
        }
    }

    @Override
    protected void append(ILoggingEvent event) {
        TaskLog.append(event.getLevel().toString(), () -> textOf(event));
        OutputCapture.errorsOfThisThread()
                .filter(_ -> !logsToConsole())
                .ifPresent(captured -> captured.println(event.getLevel() + " " + textOf(event)));
    }

    /// Then a capture has the line already.
    private boolean logsToConsole() {
        Logger root = ((LoggerContext) getContext()).getLogger(Logger.ROOT_LOGGER_NAME);
        for (var appenders = root.iteratorForAppenders(); appenders.hasNext(); ) {
            if (appenders.next() instanceof ConsoleAppender) {
                return true;
            }
        }
        return false;
    }

    private static String textOf(ILoggingEvent event) {
        return event.getFormattedMessage()
                + (event.getThrowableProxy() == null
                        ? ""
                        : "\n" + ThrowableProxyUtil.asString(event.getThrowableProxy()));
    }
}
