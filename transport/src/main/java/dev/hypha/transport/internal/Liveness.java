package dev.hypha.transport.internal;

import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.transport.TransportOptions;

/// Detects a peer that has disappeared without a farewell. It counts intervals without a byte, so that reading does not
/// need the time.
final class Liveness {
    /// More reads than this in an interval are not only pings and gossip.
    private static final int QUIET_READS_MAX = 16;

    private final Link link;
    private final TransportOptions options;
    private final Runnable ping;
    private final Runnable silent;
    private int reads;
    private boolean stopped;
    private int missed;

    Liveness(Link link, TransportOptions options, Runnable ping, Runnable silent) {
        this.link = link;
        this.options = options;
        this.ping = ping;
        this.silent = silent;
    }

    void start() {
        link.schedule(this::turn, options.pingAfter());
    }

    void heard() {
        if (isQuiet()) {
            reads++;
        }
    }

    /// Whether little has arrived in this interval so far.
    boolean isQuiet() {
        return reads <= QUIET_READS_MAX;
    }

    void stop() {
        stopped = true;
    }

    private void turn() {
        if (stopped) {
            return;
        }
        missed = reads > 0 ? 0 : missed + 1;
        reads = 0;
        if (missed > options.pingsMissedMax()) {
            silent.run();
            return;
        }
        ErrorGuard.untilMemory(this::start); // first, so that a ping that fails is not the last one
        if (missed > 0) {
            ping.run();
        }
    }
}
