package dev.hypha.transport.internal;

import dev.hypha.security.Identity;
import dev.hypha.transport.Hello;
import dev.hypha.transport.TransportException;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/// The connections of one transport that have a grace. Thread-safe.
final class ResumableConnections {
    private final List<Resumption> all = new CopyOnWriteArrayList<>();

    /// Loaded only by a node with a grace.
    private static final class Ids {
        static final SecureRandom RANDOM = new SecureRandom();
    }

    /// Not to be guessed, because several clients can have one identity.
    static long newId() {
        return Ids.RANDOM.nextLong();
    }

    void add(Resumption connection) {
        all.add(connection);
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    void remove(Resumption connection) {
        all.remove(connection);
    }

    /// Finds the connection that a handshake continues.
    ///
    /// @throws ProtocolException if there is none for this peer
    Resumption resumedBy(boolean accepts, Handshake.Offer offer, Identity identity) {
        return all.stream()
                .filter(each -> each.isResumedBy(accepts, offer, identity))
                .findAny()
                .orElseThrow(() -> new ProtocolException(
                        TransportException.Code.CLOSED,
                        "the connection cannot resume: it has ended, or belongs to another process"));
    }

    /// Ends the waiting connections with the earlier processes of a node.
    void met(Hello peer) {
        end(
                other -> other.node().equals(peer.node()) && other.incarnation() != peer.incarnation(),
                "another process has its name now");
    }

    /// Ends the waiting connections with a process, whichever side has dialled.
    void processIsGone(Hello peer, String proof) {
        end(other -> other.node().equals(peer.node()) && other.incarnation() == peer.incarnation(), proof);
    }

    private void end(Predicate<Hello> which, String proof) {
        for (Resumption each : all) {
            if (which.test(each.peer())) {
                each.peerIsGone(proof);
            }
        }
    }
}
