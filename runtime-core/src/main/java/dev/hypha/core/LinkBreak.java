package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Connection;
import dev.hypha.transport.internal.ManagedConnection;
import java.time.Duration;
import java.util.Locale;
import org.slf4j.Logger;

/// Follows a connection with a grace through the loss of its socket, on the caller's side or the callee's.
///
/// | state | from | what the node does |
/// |---|---|---|
/// | interrupted | the loss of the socket | nothing, as most breaks are over within a round trip or two |
/// | absent | membership's verdict, or a long interruption | does without the peer where that loses nothing |
///
/// Changed by the event loop, and read by any thread.
final class LinkBreak {
    private static final Logger LOG = NodeLog.of(LinkBreak.class);

    /// Membership gives no verdict on a node that only this connection fails to reach. Pings have the same patience.
    private static final Duration ABSENT_AFTER = Duration.ofSeconds(20);

    private final NodeBase node;
    private final Connection connection;
    private final ManagedConnection managed;
    private final boolean isCaller;
    private final Runnable whenAbsenceChanges;
    private volatile long changedNanos = System.nanoTime();
    private volatile boolean isInterrupted;
    private volatile boolean isAbsent;
    private volatile boolean hasResumed;
    private volatile boolean isClosed;
    private boolean isDeclaredDead;
    private long interruptedNanos;

    /// @param isCaller whether calls of this node wait, which is worth a warning
    LinkBreak(NodeBase node, Connection connection, boolean isCaller, Runnable whenAbsenceChanges) {
        this.node = node;
        this.connection = connection;
        this.managed = ManagedConnection.of(connection);
        this.isCaller = isCaller;
        this.whenAbsenceChanges = whenAbsenceChanges;
    }

    void interrupted(CloseReason why) {
        changedNanos = System.nanoTime();
        isInterrupted = true;
        log("HYP-NET-017 the connection of " + node.id() + " to " + peer() + " is interrupted ("
                + (why.kind() == CloseReason.Kind.BROKEN ? "its socket was reset or closed" : "it does not answer")
                + "); its calls wait for up to " + Durations.text(managed.grace()));
        if (why.kind() == CloseReason.Kind.SILENT) {
            becomeAbsent();
        }
    }

    void resumed() {
        log("the connection of " + node.id() + " to " + peer() + " has resumed after "
                + String.format(Locale.ROOT, "%.1f s", sinceChange().toMillis() / 1e3));
        hasResumed = true;
        endInterruption();
        isDeclaredDead = false;
        if (isAbsent) {
            isAbsent = false;
            node.gossip().opened(connection);
            node.services().setReachable(connection, true);
            whenAbsenceChanges.run();
        }
    }

    private synchronized void endInterruption() {
        if (isInterrupted) {
            interruptedNanos += sinceChange().toNanos();
            changedNanos = System.nanoTime();
            isInterrupted = false;
        }
    }

    /// A clock that stands still while the connection is interrupted.
    synchronized long connectedNanos() {
        return (isInterrupted ? changedNanos : System.nanoTime()) - interruptedNanos;
    }

    private void log(String line) {
        if (isCaller && !node.status().isClosed()) {
            LOG.warn(line);
        } else {
            LOG.info(line);
        }
    }

    private NodeId peer() {
        return connection.peer().hello().node();
    }

    /// Takes membership's verdict, on any thread.
    ///
    /// @param otherwise runs if the connection has no grace, or has ended
    void declaredDead(Runnable otherwise) {
        if (isClosed || !managed.interrupt(new CloseReason(CloseReason.Kind.DECLARED_DEAD, "it does not answer"))) {
            otherwise.run();
            return;
        }
        managed.onLoop(() -> {
            if (isClosed) {
                otherwise.run();
            } else if (isInterrupted) {
                isDeclaredDead = true;
                becomeAbsent();
            }
        });
    }

    /// Called every tick, by the timers.
    void look() {
        if (!isAbsent && hasLasted(ABSENT_AFTER)) {
            managed.onLoop(this::becomeAbsent);
        }
    }

    private void becomeAbsent() {
        if (isInterrupted && !isAbsent) {
            isAbsent = true;
            node.gossip().closed(connection);
            node.services().setReachable(connection, false);
            whenAbsenceChanges.run();
        }
    }

    /// Records the end of the connection, and returns whether a verdict has waited for it.
    boolean closed(CloseReason why) {
        if (isInterrupted && !isCaller) { // a caller logs the end of any connection
            log("the connection of " + node.id() + " to " + peer() + " has ended: " + why.message());
        }
        isClosed = true;
        endInterruption();
        return isDeclaredDead;
    }

    /// Whether the peer has answered since the interruption of another connection began.
    boolean wasHeardDuring(LinkBreak other) {
        return managed.wasHeardSince(other.changedNanos);
    }

    boolean isInterrupted() {
        return isInterrupted;
    }

    boolean isAbsent() {
        return isAbsent;
    }

    boolean hasLasted(Duration time) {
        return isInterrupted && sinceChange().compareTo(time) >= 0;
    }

    /// Whether the connection was not interrupted within a time.
    boolean isSteadyFor(Duration time) {
        return !isInterrupted && (!hasResumed || sinceChange().compareTo(time) >= 0);
    }

    private Duration sinceChange() {
        return Duration.ofNanos(System.nanoTime() - changedNanos);
    }
}
