package dev.hypha.cluster;

import dev.hypha.core.Peers;
import dev.hypha.core.internal.bridge.PeerGate;
import dev.hypha.spi.internal.NodeThread;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Lets a worker dial the others only while it uses them. Thread safe.
final class OnDemandConnections implements PeerGate {
    /// Two minutes, with the usual times of membership.
    private static final int IDLE_PERIODS_MAX = 24;

    /// How long a call waits for the next connection. Many handshakes share the processors, but a worker may be
    /// silent.
    private static final Duration CONNECTING_MAX = Duration.ofSeconds(5);

    private static final Duration LOOK = Duration.ofMillis(5);

    private enum State {
        CLOSED,
        DIALLING,
        /// Each worker has answered, or has had its chance.
        CONNECTED
    }

    private final Neighbours neighbours;
    private final Peers peers;
    private final BooleanSupplier hasOpenCalls;
    private volatile boolean wasUsed;
    private volatile State state = State.CLOSED;
    private int idlePeriods;

    OnDemandConnections(Neighbours neighbours, Peers peers, BooleanSupplier hasOpenCalls) {
        this.neighbours = neighbours;
        this.peers = peers;
        this.hasOpenCalls = hasOpenCalls;
        neighbours.dialAll(false);
    }

    @Override
    public void pass(boolean needsAll) {
        if (!wasUsed) {
            wasUsed = true;
        }
        if (state == State.CLOSED) {
            dial();
        }
        if (needsAll && state != State.CONNECTED && !NodeThread.isCurrent() && awaitAttempts()) {
            connected();
        }
    }

    private synchronized void dial() {
        if (state == State.CLOSED) {
            neighbours.dialAll(true);
            state = State.DIALLING;
        }
    }

    private synchronized void connected() {
        state = state == State.DIALLING ? State.CONNECTED : state;
    }

    /// Returns false if it was interrupted.
    private boolean awaitAttempts() {
        long progressNanos = System.nanoTime();
        long least = Long.MAX_VALUE;
        for (long left = peers.untried(); left > 0 && state != State.CONNECTED; left = peers.untried()) {
            if (left < least) {
                least = left;
                progressNanos = System.nanoTime();
            } else if (System.nanoTime() - progressNanos > CONNECTING_MAX.toNanos()) {
                break;
            } else if (Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(LOOK.toNanos());
        }
        return true;
    }

    /// Called in each period of the membership.
    synchronized void closeIfIdle() {
        idlePeriods = wasUsed || hasOpenCalls.getAsBoolean() ? 0 : idlePeriods + 1;
        wasUsed = false;
        if (state != State.CLOSED && idlePeriods >= IDLE_PERIODS_MAX) {
            State before = state;
            state = State.CLOSED;
            if (wasUsed) { // read after that write, so that this thread or one that passes now sees the other
                state = before;
            } else {
                neighbours.dialAll(false);
            }
        }
    }
}
