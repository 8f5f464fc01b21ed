package dev.hypha.durable.internal.worker;

import dev.hypha.NodeId;
import dev.hypha.durable.DurableException;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import org.slf4j.Logger;

/// Logs a lasting problem once a minute.
final class TroubleLog {
    private static final Logger LOG = NodeLog.of(Worker.class);
    private static final long PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

    private final NodeId node;
    private long loggedNanos;
    private boolean logged;

    TroubleLog(NodeId node) {
        this.node = node;
    }

    void failed(DurableException e) {
        warn(e.getMessage() + ". Node " + node + " keeps trying");
    }

    synchronized void warn(String problem) {
        long now = System.nanoTime();
        if (!logged || now - loggedNanos > PAUSE_NANOS) {
            logged = true;
            loggedNanos = now;
            LOG.warn("{}", NodeLog.oneLine(problem));
        }
    }

    /// Returns whether there has been a problem.
    synchronized boolean over() {
        boolean had = logged;
        logged = false;
        return had;
    }
}
