package dev.hypha.spi.internal;

import java.lang.System.Logger.Level;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/// Leads all methods of a logger to one. SLF4J has such a class only from version 2 on, and applications may have 1.7.
@SuppressWarnings("deprecation") // in favour of that class
abstract class FormattingLogger extends org.slf4j.helpers.MarkerIgnoringBase {
    private static final long serialVersionUID = 1;

    /// Writes a line whose level is enabled.
    abstract void log(Level level, FormattingTuple line);

    @Override
    public final void trace(String text) {
        if (isTraceEnabled()) {
            log(Level.TRACE, new FormattingTuple(text));
        }
    }

    @Override
    public final void trace(String text, Throwable thrown) {
        if (isTraceEnabled()) {
            log(Level.TRACE, new FormattingTuple(text, null, thrown));
        }
    }

    @Override
    public final void trace(String pattern, Object value) {
        if (isTraceEnabled()) {
            log(Level.TRACE, MessageFormatter.format(pattern, value));
        }
    }

    @Override
    public final void trace(String pattern, Object first, Object second) {
        if (isTraceEnabled()) {
            log(Level.TRACE, MessageFormatter.format(pattern, first, second));
        }
    }

    @Override
    public final void trace(String pattern, Object... values) {
        if (isTraceEnabled()) {
            log(Level.TRACE, MessageFormatter.arrayFormat(pattern, values));
        }
    }

    @Override
    public final void debug(String text) {
        if (isDebugEnabled()) {
            log(Level.DEBUG, new FormattingTuple(text));
        }
    }

    @Override
    public final void debug(String text, Throwable thrown) {
        if (isDebugEnabled()) {
            log(Level.DEBUG, new FormattingTuple(text, null, thrown));
        }
    }

    @Override
    public final void debug(String pattern, Object value) {
        if (isDebugEnabled()) {
            log(Level.DEBUG, MessageFormatter.format(pattern, value));
        }
    }

    @Override
    public final void debug(String pattern, Object first, Object second) {
        if (isDebugEnabled()) {
            log(Level.DEBUG, MessageFormatter.format(pattern, first, second));
        }
    }

    @Override
    public final void debug(String pattern, Object... values) {
        if (isDebugEnabled()) {
            log(Level.DEBUG, MessageFormatter.arrayFormat(pattern, values));
        }
    }

    @Override
    public final void info(String text) {
        if (isInfoEnabled()) {
            log(Level.INFO, new FormattingTuple(text));
        }
    }

    @Override
    public final void info(String text, Throwable thrown) {
        if (isInfoEnabled()) {
            log(Level.INFO, new FormattingTuple(text, null, thrown));
        }
    }

    @Override
    public final void info(String pattern, Object value) {
        if (isInfoEnabled()) {
            log(Level.INFO, MessageFormatter.format(pattern, value));
        }
    }

    @Override
    public final void info(String pattern, Object first, Object second) {
        if (isInfoEnabled()) {
            log(Level.INFO, MessageFormatter.format(pattern, first, second));
        }
    }

    @Override
    public final void info(String pattern, Object... values) {
        if (isInfoEnabled()) {
            log(Level.INFO, MessageFormatter.arrayFormat(pattern, values));
        }
    }

    @Override
    public final void warn(String text) {
        if (isWarnEnabled()) {
            log(Level.WARNING, new FormattingTuple(text));
        }
    }

    @Override
    public final void warn(String text, Throwable thrown) {
        if (isWarnEnabled()) {
            log(Level.WARNING, new FormattingTuple(text, null, thrown));
        }
    }

    @Override
    public final void warn(String pattern, Object value) {
        if (isWarnEnabled()) {
            log(Level.WARNING, MessageFormatter.format(pattern, value));
        }
    }

    @Override
    public final void warn(String pattern, Object first, Object second) {
        if (isWarnEnabled()) {
            log(Level.WARNING, MessageFormatter.format(pattern, first, second));
        }
    }

    @Override
    public final void warn(String pattern, Object... values) {
        if (isWarnEnabled()) {
            log(Level.WARNING, MessageFormatter.arrayFormat(pattern, values));
        }
    }

    @Override
    public final void error(String text) {
        if (isErrorEnabled()) {
            log(Level.ERROR, new FormattingTuple(text));
        }
    }

    @Override
    public final void error(String text, Throwable thrown) {
        if (isErrorEnabled()) {
            log(Level.ERROR, new FormattingTuple(text, null, thrown));
        }
    }

    @Override
    public final void error(String pattern, Object value) {
        if (isErrorEnabled()) {
            log(Level.ERROR, MessageFormatter.format(pattern, value));
        }
    }

    @Override
    public final void error(String pattern, Object first, Object second) {
        if (isErrorEnabled()) {
            log(Level.ERROR, MessageFormatter.format(pattern, first, second));
        }
    }

    @Override
    public final void error(String pattern, Object... values) {
        if (isErrorEnabled()) {
            log(Level.ERROR, MessageFormatter.arrayFormat(pattern, values));
        }
    }
}
