package dev.hypha.cli.internal.run.worker;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggerContextListener;
import ch.qos.logback.classic.util.ContextInitializer;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.status.ErrorStatus;
import ch.qos.logback.core.util.StatusPrinter2;
import dev.hypha.cli.internal.support.DefaultLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/// The log of a run's processes. The program's own lines stay, and so do Hypha's warnings about its calls. Those about
/// connections would only repeat what the command says of a lost worker.
public final class RunLog {
    private static final List<String> ONLY_WARNINGS = List.of("dev.hypha", "org.apache.fory");
    private static final List<String> ONLY_ERRORS =
            List.of("dev.hypha.cluster", "dev.hypha.transport", "dev.hypha.core.Peer", "dev.hypha.core.CallerLink");

    /// What native code and programs print in a child process, which would appear if they ran in the worker.
    private static final String CHILD_OUTPUT = "dev.hypha.processes.internal.node.OutputTail";

    /// Under `java`, these do not reach Logback.
    private static final List<String> OF_JDK = List.of("java", "javax", "jdk", "sun");

    private static final Pattern UNDEFINED = Pattern.compile("([\\w.]+)_IS_UNDEFINED");
    private static final String FILE_KEY = "logback.configurationFile";
    private static final List<String> FILES = List.of("logback-test.xml", "logback.xml");

    private RunLog() {}

    /// Starts Hypha's own log, before any other thread does. The JDK asks for a logger long before the program is
    /// known.
    public static void start() {
        DefaultLog.withoutFiles(SplitLog::startLogback);
        logback().ifPresent(context -> {
            quieten(context);
            context.addListener(new AfterReset());
            if (DefaultLog.isUsedBy(context)) {
                context.getLogger(Logger.ROOT_LOGGER_NAME)
                        .getAppender(DefaultLog.APPENDER)
                        .addFilter(new BreakFilter());
            }
        });
    }

    /// Lets the program's own provider or configuration take over, if it has one. Its properties must be set.
    public static void adopt(List<Path> programJars) throws IOException {
        ClassLoader classes = Objects.requireNonNull(Thread.currentThread().getContextClassLoader());
        if (!SplitLog.startIfNeeded(programJars, classes)
                && (System.getProperty(FILE_KEY) != null
                        || FILES.stream().anyMatch(name -> ClassLoader.getSystemResource(name) != null))) {
            logback().ifPresent(RunLog::configureByFile);
        }
    }

    private static void configureByFile(LoggerContext context) {
        context.reset();
        try {
            new ContextInitializer(context).autoConfig();
        } catch (JoranException e) {
            context.getStatusManager().add(new ErrorStatus("the configuration cannot be read", context, e));
        }
        new StatusPrinter2().printIfErrorsOccured(context);
        context.getStatusManager().getCopyOfStatusList().stream()
                .flatMap(status ->
                        UNDEFINED.matcher(String.valueOf(status.getMessage())).results())
                .map(found -> found.group(1))
                .distinct()
                .forEach(name -> System.err.println(
                        "hypha: HYP-LAUNCH-006 the log is configured before main runs, and lacks the property " + name
                                + "; start with -D" + name + "=VALUE"));
    }

    private static void quieten(LoggerContext context) {
        OF_JDK.forEach(name -> raise(context.getLogger(name), Level.INFO));
        raise(context.getLogger(CHILD_OUTPUT), Level.INFO); // first, or it would inherit the higher level
        ONLY_WARNINGS.forEach(name -> raise(context.getLogger(name), Level.WARN));
        ONLY_ERRORS.forEach(name -> raise(context.getLogger(name), Level.ERROR));
    }

    /// Drops the lines about broken connections: on a worker, and in the command when it ends its workers.
    public static void hideBreaks() {
        logback().ifPresent(context -> raise(context.getLogger(BreakFilter.LOGGER), Level.ERROR));
    }

    /// Leaves a level that the user has set, or a higher one.
    private static void raise(Logger logger, Level level) {
        if (logger.getLevel() == null && level.isGreaterOrEqual(logger.getEffectiveLevel())) {
            logger.setLevel(level);
        }
    }

    private static Optional<LoggerContext> logback() {
        return LoggerFactory.getLogger(RunLog.class) instanceof Logger logger
                ? Optional.of(logger.getLoggerContext())
                : Optional.empty();
    }

    /// Keeps the levels when the program's configuration is read, which may then set others. A file that the user has
    /// named for this command is meant for Hypha's lines too.
    private static final class AfterReset implements LoggerContextListener {
        @Override
        public void onReset(LoggerContext context) {
            if (System.getProperty(FILE_KEY) == null) {
                quieten(context);
            }
        }

        @Override
        public boolean isResetResistant() {
            return true;
        }

        @Override
        public void onStart(LoggerContext context) {}

        @Override
        public void onStop(LoggerContext context) {}

        @Override
        public void onLevelChange(Logger logger, Level level) {}
    }
}
