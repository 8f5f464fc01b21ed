package dev.hypha.transport.internal;

import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.transport.TransportOptions;
import java.util.function.LongConsumer;

/// Detects a peer that has disappeared without a farewell. It counts intervals without a byte, so that reading does not
/// need the time. The ping of each interval also measures the round trip.
final class Liveness {
    /// More reads than this in an interval are not only pings and gossip.
    private static final int QUIET_READS_MAX = 16;

    private final Link link;
    private final TransportOptions options;
    private final LongConsumer ping;
    private final Runnable silent;
    private final Runnable starting = this::start;
    private int reads;
    private boolean stopped;
    private int missed;

    private long pingNanos = System.nanoTime();
    private long socketNanos = pingNanos;
    private volatile long answeredPingNanos = pingNanos;
    private volatile long roundTripNanos;

    Liveness(Link link, TransportOptions options, LongConsumer ping, Runnable silent) {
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

        ErrorGuard.untilMemory(starting); // first, so that a ping that fails is not the last one
        if (missed > options.pingsMissedMax()) {
            missed = 0;
            silent.run();
        } else {
            sendPing();
        }
    }

    private void sendPing() {
        if (link.isOpen()) {
            pingNanos = System.nanoTime();
            ping.accept(pingNanos);
        }
    }

    void pingUnlessSince(long nanos) {
        if (pingNanos - nanos < 0) {
            sendPing();
        }
    }

    /// Thread-safe.
    boolean hasAnsweredSince(long nanos) {
        return answeredPingNanos - nanos >= 0;
    }

    /// @param sentNanos the id of the ping
    void answered(long sentNanos) {
        if (sentNanos - socketNanos >= 0 && pingNanos - sentNanos >= 0) {
            answeredPingNanos = sentNanos;
            roundTripNanos = Math.max(1, System.nanoTime() - sentNanos);
        }
    }

    /// Begins anew on another socket. The answer to an earlier ping would measure the break.
    void resumed() {
        socketNanos = System.nanoTime();
        missed = 0;
    }

    /// The time of the last ping until its answer; 0 before the first. Thread-safe.
    long roundTripNanos() {
        return roundTripNanos;
    }
}
