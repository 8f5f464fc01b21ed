package dev.hypha.transport.internal;

import dev.hypha.security.Identity;
import dev.hypha.spi.internal.Durations;
import dev.hypha.transport.Backoff;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Hello;
import dev.hypha.transport.PeerInfo;
import dev.hypha.transport.TransportException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// Decides what becomes of a connection that has lost its socket: the side that dialled connects again, and both wait
/// for the grace, or until the peer is known to be gone. Used by the event loop, unless a method says otherwise.
final class Resumption implements ResumingLink.Listener {
    private static final Duration PAUSE_FIRST = Duration.ofMillis(20);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(1);

    /// A port that refuses for this long has no process behind it.
    private static final Duration REFUSING_MAX = Duration.ofMillis(500);

    /// If its node closes a connection that has waited this long, it ends at once. Others get the close timeout.
    private static final Duration HOPELESS_AFTER = Duration.ofSeconds(1);

    private static final Duration LOOK = Duration.ofSeconds(1);

    /// A peer that is gone this soon after a break had no time to take this node for dead.
    private static final Duration SUDDEN_MAX = Duration.ofSeconds(2);

    /// The connection.
    interface Subject {
        void interrupted(CloseReason why);

        void resumed();

        void end(CloseReason why);
    }

    private final ResumingLink link;
    private final Setup setup;
    private final Subject subject;
    private final PeerInfo peer;
    private final Handshake.Session session;
    private final Backoff pauses = new Backoff(PAUSE_FIRST, PAUSE_MAX, ThreadLocalRandom.current());
    /// Set while the connection waits.
    private volatile @Nullable CloseReason interruption;
    private long interruptedNanos;
    private @Nullable Long refusingSinceNanos;
    /// The number of the newest socket.
    private long sockets;
    private boolean isDialling;
    private boolean isTimed;

    private boolean hasEnded;

    Resumption(ResumingLink link, Setup setup, PeerInfo peer, Handshake.Session session, Subject subject) {
        this.link = link;
        this.setup = setup;
        this.peer = peer;
        this.session = session;
        this.subject = subject;
    }

    void start() {
        link.keepBytes(this);
        setup.admission().resumable().add(this);
    }

    void stop() {
        hasEnded = true;
        setup.admission().resumable().remove(this);
    }

    // ---- called from any thread

    Hello peer() {
        return peer.hello();
    }

    Duration grace() {
        return Duration.ofMillis(session.graceMillis());
    }

    /// Whether a handshake names this connection, and comes from the same process with the same identity.
    boolean isResumedBy(boolean accepts, Handshake.Offer offer, Identity identity) {
        return accepts == setup.accepts()
                && offer.session().id() == session.id()
                && offer.hello().node().equals(peer().node())
                && offer.hello().incarnation() == peer().incarnation()
                && identity.equals(peer.identity());
    }

    /// Takes a new socket, unless a later one has overtaken it.
    void continueOn(SocketLink socket, long number) {
        link.continueOn(socket, !setup.accepts(), setup.options().handshakeTimeout(), () -> {
            boolean isNewest = setup.accepts() ? number > sockets : number == sockets;
            sockets = Math.max(sockets, number);
            return isNewest;
        });
    }

    void peerIsGone(String proof) {
        onLoop(() -> giveUp(proof));
    }

    /// Drops the socket, because the peer is silent on it.
    void interrupt(CloseReason why) {
        onLoop(() -> {
            if (interruption == null) {
                link.dropSocket(why);
            }
        });
    }

    private void onLoop(Runnable task) {
        try {
            link.execute(() -> {
                if (!hasEnded) {
                    task.run();
                }
            });
        } catch (RejectedExecutionException e) {
            // The transport has ended all its connections.
        }
    }

    // ---- the wait

    @Override
    public void socketLost(CloseReason why) {
        boolean begins = interruption == null;
        if (begins) {
            interruption = why;
            interruptedNanos = System.nanoTime();
            pauses.reset();
            subject.interrupted(why);
            checkGrace();
        }
        refusingSinceNanos = null;
        if (!setup.accepts() && !hasEnded) {
            link.schedule(this::dial, begins ? Duration.ZERO : pauses.next());
        }
    }

    @Override
    public void resumed() {
        interruption = null;
        subject.resumed();
    }

    /// Called when the node has closed the connection.
    void closing() {
        if (since(interruptedNanos).compareTo(HOPELESS_AFTER) >= 0) {
            giveUp("its node has closed it");
        }
    }

    /// Looks in short steps, so that no timer keeps a closed connection in memory for the whole grace.
    private void checkGrace() {
        if (interruption == null || hasEnded) {
            return;
        }
        Duration left = grace().minus(since(interruptedNanos));
        if (!left.isPositive()) {
            giveUp("it did not resume within the reconnect-grace of " + Durations.text(grace()));
        } else if (!isTimed) {
            isTimed = true;
            link.schedule(
                    () -> {
                        isTimed = false;
                        checkGrace();
                    },
                    Collections.min(List.of(left, LOOK)));
        }
    }

    /// Ends the connection if it waits.
    void giveUp(String because) {
        CloseReason why = interruption;
        if (why != null && !hasEnded) {
            hasEnded = true;
            boolean isSudden = why.kind() == CloseReason.Kind.BROKEN
                    && since(interruptedNanos).compareTo(SUDDEN_MAX) < 0;
            subject.end(new CloseReason(
                    isSudden ? CloseReason.Kind.BROKEN : CloseReason.Kind.SILENT, why.message() + "; " + because));
        }
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    // ---- dialling

    private void dial() {
        if (hasEnded || isDialling || link.hasSocket()) {
            return;
        }
        isDialling = true;
        Setup again = setup.resuming(new Handshake.Session(session.graceMillis(), session.id(), ++sockets));
        // Not a virtual thread, which functions that compute could keep waiting.
        Thread.ofPlatform().daemon().name("hypha-resume-" + peer().node()).start(() -> {
            try {
                setup.dialler().connect(again);
                onLoop(() -> dialAfter(PAUSE_MAX)); // in case the socket breaks on its way to this loop
            } catch (TransportException e) {
                onLoop(() -> failed(e));
            } catch (InterruptedException | RuntimeException | Error e) {
                onLoop(() -> giveUp("it cannot connect again: " + e));
            }
        });
    }

    private void dialAfter(Duration pause) {
        isDialling = false;
        link.schedule(this::dial, pause);
    }

    private void failed(TransportException e) {
        if (e.isRefusedByHost()) {
            refusingSinceNanos = Objects.requireNonNullElse(refusingSinceNanos, System.nanoTime());
            if (since(refusingSinceNanos).compareTo(REFUSING_MAX) >= 0) {
                setup.admission().resumable().processIsGone(peer(), "nothing listens at its address any more");
            }
            dialAfter(REFUSING_MAX.dividedBy(4));
        } else if (isAnswer(e)) {
            giveUp(e.reason());
        } else {
            refusingSinceNanos = null;
            dialAfter(pauses.next());
        }
    }

    /// Whether a node has said no. What else answers there, such as the portal of a hotel's network, may pass.
    private static boolean isAnswer(TransportException e) {
        return e.code() == TransportException.Code.CLOSED
                || (e.isFinal() && e.code() != TransportException.Code.NOT_HYPHA);
    }
}
