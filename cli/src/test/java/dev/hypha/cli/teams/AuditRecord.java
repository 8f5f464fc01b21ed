package dev.hypha.cli.teams;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.hypha.testkit.internal.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/// The lines that the nodes of this process write to their record while it is open.
public final class AuditRecord implements AutoCloseable {
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Logger audit;
    private final Level levelBefore;
    private final AppenderBase<ILoggingEvent> recorder = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
        }
    };

    AuditRecord() {
        this("dev.hypha.audit");
    }

    /// The lines of another logger.
    AuditRecord(String logger) {
        audit = (Logger) LoggerFactory.getLogger(logger);
        levelBefore = audit.getLevel();
        recorder.start();
        audit.addAppender(recorder);
        audit.setLevel(Level.INFO);
    }

    /// The lines that contain a string.
    public List<String> with(String part) {
        return lines.stream().filter(line -> line.contains(part)).toList();
    }

    void await(String part) {
        Await.until(() -> part + " in " + lines, () -> !with(part).isEmpty());
    }

    @Override
    public void close() {
        audit.detachAppender(recorder);
        audit.setLevel(levelBefore);
    }
}
