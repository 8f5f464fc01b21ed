package dev.hypha.cli.internal.run.worker;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import dev.hypha.cli.internal.support.DefaultLog;
import java.util.List;
import org.slf4j.LoggerFactory;

/// The log of a run's processes. The program's own lines stay, and so do Hypha's warnings about its calls. Those about
/// connections would only repeat what the command says of a lost worker.
public final class RunLog {
    private static final List<String> ONLY_WARNINGS = List.of("dev.hypha", "org.apache.fory");
    private static final List<String> ONLY_ERRORS =
            List.of("dev.hypha.cluster", "dev.hypha.transport", "dev.hypha.core.Peer", "dev.hypha.core.CallerLink");

    private RunLog() {}

    /// Leaves a log alone that the user has configured.
    public static void setUp() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context && DefaultLog.isUsedBy(context)) {
            ONLY_WARNINGS.forEach(name -> context.getLogger(name).setLevel(Level.WARN));
            ONLY_ERRORS.forEach(name -> context.getLogger(name).setLevel(Level.ERROR));
            context.getLogger(Logger.ROOT_LOGGER_NAME)
                    .getAppender(DefaultLog.APPENDER)
                    .addFilter(new BreakFilter());
        }
    }

    /// Drops the lines about broken connections: on a worker, and in the command when it ends its workers.
    public static void hideBreaks() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context && DefaultLog.isUsedBy(context)) {
            context.getLogger(BreakFilter.LOGGER).setLevel(Level.ERROR);
        }
    }
}
