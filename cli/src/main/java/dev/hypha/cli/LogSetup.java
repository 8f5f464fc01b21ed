package dev.hypha.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.util.DefaultJoranConfigurator;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import dev.hypha.cli.internal.classpath.ClassPathCheck;
import dev.hypha.cli.internal.support.DefaultLog;
import dev.hypha.cluster.CommandLog;
import dev.hypha.cluster.LogFormat;
import dev.hypha.core.internal.logback.TaskLogAppender;
import dev.hypha.spi.internal.Libraries;
import dev.hypha.spi.internal.Library;
import java.nio.charset.StandardCharsets;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;

/// Sets up the log of the commands: to standard error, as text lines or as JSON.
///
/// A `logback.xml` on the class path of a node, or `-Dlogback.configurationFile=...`, overrides this setup.
@ConfiguratorRank(ConfiguratorRank.FALLBACK + 1)
public final class LogSetup extends ContextAwareBase implements Configurator {
    /// Function and task exist only while a call runs, and not every call has a name. A rollout has only a task.
    private static final String PATTERN = "%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level %logger{0} - %msg"
            + "%replace( [%replace(%X{function} %X{task} %X{call} %X{caller_context}){'^ +| +$|(?<= ) ', ''}]){'^ \\[\\]$', ''}%n";

    /// For a node: if the log is JSON, the command's own output has one JSON object a line too.
    static final CommandLog LOG = new CommandLog() {
        private volatile LogFormat used = LogFormat.TEXT;

        @Override
        public void accept(LogFormat format) {
            use(format);
            used = format;
            ClassPathCheck.print(text -> line(text, true));
        }

        @Override
        public String line(String text, boolean trouble) {
            return used == LogFormat.JSON
                            && LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                            && DefaultLog.isUsedBy(context)
                    ? object(context, text, trouble ? Level.WARN : Level.INFO)
                    : text;
        }
    };

    /// Called by logback.
    public LogSetup() {}

    /// Logback calls this before it looks for files itself, whatever the rank.
    @Override
    public ExecutionStatus configure(LoggerContext context) {
        DefaultJoranConfigurator files = new DefaultJoranConfigurator();
        files.setContext(context);
        ExecutionStatus byFile = DefaultLog.ignoresFiles() ? ExecutionStatus.NEUTRAL : files.configure(context);
        if (byFile == ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY) {
            TaskLogAppender.addTo(context);
            return byFile;
        }
        use(context, LogFormat.TEXT, Level.INFO);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /// Changes the log format, unless another setup configured the log.
    static void use(LogFormat format) {
        ILoggerFactory factory = LoggerFactory.getILoggerFactory();
        if (factory instanceof LoggerContext context && DefaultLog.isUsedBy(context)) {
            use(context, format, Level.INFO);
        }
    }

    private static void use(LoggerContext context, LogFormat format, Level level) {
        Encoder<ILoggingEvent> encoder = switch (format) {
            case TEXT -> text(context);
            case JSON -> json();
        };
        encoder.setContext(context);
        encoder.start();
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setContext(context);
        console.setName(DefaultLog.APPENDER);
        console.setTarget("System.err");
        console.setEncoder(encoder);
        console.start();
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.detachAndStopAllAppenders();
        root.addAppender(console);
        root.setLevel(level);
        for (Library library : Libraries.find().all()) {
            for (String logger : library.quietLoggers()) {
                context.getLogger(logger).setLevel(Level.ERROR);
            }
        }
        TaskLogAppender.addTo(context);
    }

    private static String object(LoggerContext context, String text, Level level) {
        Logger logger = context.getLogger("dev.hypha.cluster.NodeCommand");
        byte[] line = json().encode(new LoggingEvent(LogSetup.class.getName(), logger, level, text, null, null));
        return new String(line, StandardCharsets.UTF_8).strip();
    }

    private static Encoder<ILoggingEvent> json() {
        JsonEncoder encoder = new JsonEncoder();
        encoder.setWithMessage(false); // the template: its readers would have to insert the arguments
        encoder.setWithArguments(false);
        encoder.setWithFormattedMessage(true);
        return encoder;
    }

    private static Encoder<ILoggingEvent> text(LoggerContext context) {
        PatternLayout layout = new PatternLayout();
        layout.setContext(context);
        layout.setPattern(PATTERN);
        layout.start();
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setLayout(layout);
        return encoder;
    }
}
