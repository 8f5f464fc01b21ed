package dev.hypha.processes.internal.link;

import dev.hypha.spi.WireReader;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/// What a child has logged, for the log of its node.
///
/// @param context the entries of the MDC
public record LogLine(String logger, Level level, String text, Map<String, String> context) {
    public static Map<String, String> currentContext() {
        return Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.of());
    }

    /// The lowest level that a logger writes.
    public static Level levelOf(Logger log) {
        if (log.isDebugEnabled()) {
            return log.isTraceEnabled() ? Level.TRACE : Level.DEBUG;
        }
        return Level.INFO; // other loggers may want more than this one
    }

    public void write(MessageWriter out) {
        out.writeString(logger);
        out.writeString(level.name());
        out.writeString(text);
        out.writeMap(context);
    }

    public static LogLine read(Message message) {
        WireReader in = message.body();
        return new LogLine(in.readText(), Level.valueOf(in.readText()), in.readText(), message.readMap());
    }

    /// Logs the line on this thread, so that it belongs to the call that runs here.
    public void log() {
        Map<String, String> before = currentContext();
        context.forEach(MDC::put);
        Logger log = LoggerFactory.getLogger(logger);
        switch (level) {
            case ERROR -> log.error(text);
            case WARNING -> log.warn(text);
            case INFO -> log.info(text);
            case DEBUG -> log.debug(text);
            default -> log.trace(text);
        }
        MDC.setContextMap(before);
    }
}
