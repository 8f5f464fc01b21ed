package dev.hypha.processes.internal.child;

import dev.hypha.ThrowableData;
import dev.hypha.processes.internal.link.LogLine;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMDCAdapter;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/// SLF4J's provider in a child, so that only the node writes the application's log files. A system property names it,
/// which versions before 2.0.9 ignore.
public final class ChildLogging implements SLF4JServiceProvider {
    private final IMarkerFactory markers = new BasicMarkerFactory();
    private final MDCAdapter context = new BasicMDCAdapter();

    /// For SLF4J.
    public ChildLogging() {}

    @Override
    public ILoggerFactory getLoggerFactory() {
        return ToParent::new;
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return markers;
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return context;
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0.99";
    }

    @Override
    public void initialize() {}

    private static final class ToParent extends LegacyAbstractLogger {
        private static final long serialVersionUID = 1;

        ToParent(String name) {
            this.name = name;
        }

        @Override
        protected void handleNormalizedLoggingCall(
                Level level, @Nullable Marker marker, String pattern, Object[] values, @Nullable Throwable thrown) {
            String text = MessageFormatter.basicArrayFormat(pattern, values)
                    + (thrown == null
                            ? ""
                            : "\n" + ThrowableData.of(thrown).stackTrace().stripTrailing());
            ChildOutput.log(new LogLine(name, levelOf(level), text, LogLine.currentContext()));
        }

        /// The node may have an SLF4J without levels.
        private static System.Logger.Level levelOf(Level level) {
            return level == Level.WARN ? System.Logger.Level.WARNING : System.Logger.Level.valueOf(level.name());
        }

        @Override
        protected String getFullyQualifiedCallerName() {
            return ToParent.class.getName();
        }

        @Override
        public boolean isTraceEnabled() {
            return ChildOutput.isLogged(levelOf(Level.TRACE));
        }

        @Override
        public boolean isDebugEnabled() {
            return ChildOutput.isLogged(levelOf(Level.DEBUG));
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
}
