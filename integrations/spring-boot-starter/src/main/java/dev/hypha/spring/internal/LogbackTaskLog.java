package dev.hypha.spring.internal;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggerContextListener;
import dev.hypha.core.internal.logback.TaskLogAppender;
import org.slf4j.LoggerFactory;

/// Keeps the appender for the logs of tasks in Logback, which drops all appenders when it reloads its configuration.
final class LogbackTaskLog implements LoggerContextListener {
    private LogbackTaskLog() {}

    /// Does nothing if the application logs with another library.
    static synchronized void install() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            TaskLogAppender.addTo(context);
            if (context.getCopyOfListenerList().stream().noneMatch(LogbackTaskLog.class::isInstance)) {
                context.addListener(new LogbackTaskLog());
            }
        }
    }

    @Override
    public boolean isResetResistant() {
        return true;
    }

    @Override
    public void onReset(LoggerContext context) {
        TaskLogAppender.addTo(context);
    }

    @Override
    public void onStart(LoggerContext context) {}

    @Override
    public void onStop(LoggerContext context) {}

    @Override
    public void onLevelChange(Logger logger, Level level) {}
}
