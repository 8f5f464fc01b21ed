package dev.hypha.security;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/// The lines that a class logs until this is closed.
public final class LogLines implements AutoCloseable {
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final List<String> all = new CopyOnWriteArrayList<>();
    private final Logger logger;
    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord entry) {
            all.add(entry.getMessage());
            if (entry.getLevel().equals(Level.WARNING)) {
                warnings.add(entry.getMessage());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    /// Listens from now on.
    ///
    /// @param logger the full name of the class
    public LogLines(String logger) {
        this.logger = Logger.getLogger(logger);
        this.logger.addHandler(handler);
    }

    /// The warnings since the beginning or since they were cleared. The list can be changed, and grows.
    public List<String> warnings() {
        return warnings;
    }

    /// The lines of all levels that are switched on.
    public List<String> all() {
        return all;
    }

    @Override
    public void close() {
        logger.removeHandler(handler);
    }
}
