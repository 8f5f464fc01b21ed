package dev.hypha.security;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;

/// Decides where a node may listen and connect, and authenticates the other end of a connection.
///
/// Called when a listener or a connection is opened, never for each frame or call. It must be thread-safe. It is
/// called on event loops, so it must not block.
public interface SecurityProvider {
    /// Checks that connections may be accepted at an address.
    ///
    /// @param address the address to bind
    /// @throws SecurityRefusal if this is not allowed
    void checkListen(InetAddress address);

    /// Checks that a connection may be opened to an address.
    ///
    /// @param address the address to connect to
    /// @throws SecurityRefusal if this is not allowed
    void checkConnect(InetAddress address);

    /// Authenticates the other end, after encryption (if any) is set up and before anything that it sends is
    /// trusted. Called again for open connections when [#watch] reports a change.
    ///
    /// @param evidence the verified facts
    /// @param claim what it claims about itself
    /// @return its identity
    /// @throws SecurityRefusal if the connection is not allowed
    Identity authenticate(PeerEvidence evidence, PeerClaim claim);

    /// Adds a listener for changes that affect open connections.
    ///
    /// @param listener receives each change; called by any thread, must not block
    /// @return removes the listener
    default Runnable watch(Consumer<Change> listener) {
        return () -> {};
    }

    /// The identity of this node, if it is determined by security.
    ///
    /// @return the identity that peers will see; empty if the node may choose its name
    default Optional<SpiffeId> self() {
        return Optional.empty();
    }

    /// The time at which this node's certificate expires, if it has one.
    ///
    /// @return the time; it changes when the certificate is renewed
    default Optional<Instant> certificateExpiry() {
        return Optional.empty();
    }

    /// The restricted labels that the authority has certified, if there is one.
    ///
    /// @return this node's labels, by key; they may change when [#watch] reports [Change#KEYS]
    default Map<String, String> ownLabels() {
        return Map.of();
    }

    /// How long connections are used before they are renewed.
    ///
    /// @return without limit by default
    default ConnectionRenewal renewal() {
        return ConnectionRenewal.NEVER;
    }

    /// The kind of a change.
    enum Change {
        /// All connected peers must be authenticated again, because a certificate was revoked or has expired.
        PEERS,
        /// This node's own key or the trusted roots have changed as well: connections that are still allowed
        /// must be renewed.
        KEYS
    }

    /// The encryption of connections over sockets.
    ///
    /// @return empty for plaintext
    default Optional<Encryption> encryption() {
        return Optional.empty();
    }

    /// A check of each TCP connection that may block, unlike the methods of this interface.
    ///
    /// @return empty by default
    default Optional<SocketCheck> socketCheck() {
        return Optional.empty();
    }

    /// Checks a TCP connection, accepted or dialled, before anything is read from it. Called on a thread of its own.
    @FunctionalInterface
    interface SocketCheck {
        /// Checks one connection.
        ///
        /// @param local this end
        /// @param remote the other end
        /// @throws SecurityRefusal if the connection is not allowed
        /// @throws InterruptedException if interrupted while waiting
        void check(InetSocketAddress local, InetSocketAddress remote) throws InterruptedException;
    }

    /// Creates the TLS engine of each new connection. Called every time, so that new keys need no restart.
    interface Encryption {
        /// The engine of an accepted connection, which must require a certificate of the client.
        ///
        /// @return a new engine in server mode
        SSLEngine accepting();

        /// The engine of a connection to a node.
        ///
        /// @param host the name or address that was dialled
        /// @param port the port
        /// @return a new engine in client mode
        SSLEngine connecting(String host, int port);
    }
}
