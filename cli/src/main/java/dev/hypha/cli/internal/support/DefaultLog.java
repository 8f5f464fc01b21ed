package dev.hypha.cli.internal.support;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import org.slf4j.LoggerFactory;

/// The log that `LogSetup` sets up if the user has not configured one.
public final class DefaultLog {
    /// The name of its appender.
    public static final String APPENDER = "hypha";

    private static volatile boolean ignoresFiles;

    private DefaultLog() {}

    /// Runs the start of the log, which then is this one even if the user has a file for it.
    public static void withoutFiles(Runnable start) {
        ignoresFiles = true;
        try {
            start.run();
        } finally {
            ignoresFiles = false;
        }
    }

    public static boolean ignoresFiles() {
        return ignoresFiles;
    }

    /// Whether this log is in use, and not one of the user.
    public static boolean isUsedBy(LoggerContext context) {
        return context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender(APPENDER) != null;
    }

    /// Logs only errors from now on, because the command prints its own messages.
    ///
    /// @param heard classes whose warnings still appear, because they report on a long wait
    public static void quiet(Class<?>... heard) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context && isUsedBy(context)) {
            context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.ERROR);
            for (Class<?> each : heard) {
                context.getLogger(each).setLevel(Level.WARN);
            }
        }
    }
}
