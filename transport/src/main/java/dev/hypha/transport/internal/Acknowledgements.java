package dev.hypha.transport.internal;

import dev.hypha.transport.Features;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.OutgoingFrame;
import dev.hypha.transport.PeerInfo;
import java.time.Duration;
import java.util.function.Consumer;

/// Counts the bytes that arrive, and reports the count to the peer, which can then free them. Bytes in bulk and their
/// acknowledgements also show that a peer lives while its answers to probes wait behind them. Used by the event loop.
final class Acknowledgements {
    /// Fewer bytes are only pings, probes and acknowledgements.
    private static final int BULK_BYTES = 4 << 10;

    /// A peer that keeps its bytes hears of so many at once.
    private static final int PROMPT_BYTES = 256 << 10;

    private static final Duration DELAY = Duration.ofMillis(250);

    private final Link link;
    private final Consumer<OutgoingFrame> out;
    private final Runnable reportLater = this::reportDue;
    private long received;
    private long reported;
    private long delayedFrom = Long.MAX_VALUE;
    private long promptFrom = Long.MAX_VALUE;
    private boolean peerKnowsThem;
    private boolean isDue;
    private volatile long lastBulkNanos;
    private volatile boolean hadBulk;

    Acknowledgements(Link link, Consumer<OutgoingFrame> out) {
        this.link = link;
        this.out = out;
    }

    void start(PeerInfo peer, boolean keepsBytes) {
        peerKnowsThem = (peer.features() & Features.RESUMPTION) != 0;
        delayedFrom = BULK_BYTES;
        promptFrom = keepsBytes ? PROMPT_BYTES : Long.MAX_VALUE;
    }

    void count(int bytes) {
        received += bytes;
        if (received - reported >= promptFrom) {
            bulkMoves();
            report();
        } else if (!isDue && received - reported >= delayedFrom) {
            bulkMoves();
            isDue = true;
            link.schedule(reportLater, DELAY);
        }
    }

    private void reportDue() {
        isDue = false;
        report();
    }

    private void report() {
        if (peerKnowsThem && received > reported) {
            out.accept(ControlLaneFrame.signal(FrameType.ACK, received));
        }
        reported = received;
    }

    /// Records that many bytes have arrived, here or at the peer.
    void bulkMoves() {
        lastBulkNanos = System.nanoTime();
        hadBulk = true;
    }

    /// Thread-safe.
    boolean hasMovedBulkWithin(Duration time) {
        return hadBulk && System.nanoTime() - lastBulkNanos < time.toNanos();
    }

    long received() {
        return received;
    }
}
