package dev.hypha.simulation.standins;

import dev.hypha.simulation.engine.Scheduler;
import dev.hypha.simulation.engine.Trace;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.testkit.internal.mix.Invariant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/// The log of all nodes, which goes into the trace. An error fails the seed, and so does an unchecked exception.
public final class Log extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1;

    private record Warnings(List<String> lines) {}

    private Log() {}

    @Replaces(NodeLog.class)
    public static Logger of(Class<?> owner) {
        return new Log();
    }

    @Replaces(LoggerFactory.class)
    public static Logger getLogger(Class<?> owner) {
        return new Log();
    }

    /// Returns the warnings of this seed.
    public static List<String> warnings() {
        return Scheduler.current().state(Warnings.class, () -> new Warnings(new ArrayList<>())).lines;
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level,
            @Nullable Marker marker,
            String pattern,
            Object @Nullable [] values,
            @Nullable Throwable thrown) {
        Trace trace = Scheduler.current().trace();
        String line = Scheduler.current()
                .thread()
                .atomically(() -> MessageFormatter.basicArrayFormat(pattern, values))
                .split("\n", 2)[0];
        trace.add(() -> level + " " + line);
        if (thrown instanceof RuntimeException || thrown instanceof Error) {
            trace.threw("a node", thrown);
        } else if (level == Level.ERROR) {
            trace.violated(Invariant.NO_ERRORS, "an error is logged", line);
        } else if (level == Level.WARN) {
            warnings().add(line);
        }
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return Log.class.getName();
    }

    @Override
    public boolean isTraceEnabled() {
        return false;
    }

    @Override
    public boolean isDebugEnabled() {
        return false;
    }

    @Override
    public boolean isInfoEnabled() {
        return true;
    }

    @Override
    public boolean isWarnEnabled() {
        return true;
    }

    @Override
    public boolean isErrorEnabled() {
        return true;
    }
}
