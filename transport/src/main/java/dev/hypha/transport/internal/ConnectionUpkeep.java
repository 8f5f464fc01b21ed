package dev.hypha.transport.internal;

import dev.hypha.security.ConnectionRenewal;
import dev.hypha.security.Identity;
import dev.hypha.security.SecurityProvider;
import dev.hypha.security.SecurityRefusal;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.PeerInfo;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Applies the security settings to a connection as long as it is open: ends it when its peer may no longer be
/// connected, and has it renewed when it is old or the keys have changed.
///
/// Used only by the event loop, except [#securityChanged] and [#expelled].
final class ConnectionUpkeep {
    private static final Logger LOG = NodeLog.of(ConnectionUpkeep.class);

    /// The connection.
    interface Subject {
        /// Returns the peer while the connection is open, and null before and after that.
        @Nullable
        PeerInfo openPeer();

        /// Ends the connection, because security no longer allows the peer.
        void expel(@Nullable String why);

        /// Has the connection replaced by a new one.
        void renew();
    }

    private final Link link;
    private final Setup setup;
    private final Subject subject;
    private volatile @Nullable String expelled;
    private boolean renewalAsked;
    private boolean keysChanged;

    ConnectionUpkeep(Link link, Setup setup, Subject subject) {
        this.link = link;
        this.setup = setup;
        this.subject = subject;
    }

    /// Why the security settings no longer allow the peer, which they did before; empty if they do. It no longer
    /// changes after the connection has ended.
    Optional<String> expelled() {
        return Optional.ofNullable(expelled);
    }

    /// Plans the renewal of a connection that has just opened.
    void opened() {
        ConnectionRenewal renewal = setup.security().renewal();
        if (!renewal.equals(ConnectionRenewal.NEVER)) {
            Duration age = renewal.ageMax();
            double part = 1 - ThreadLocalRandom.current().nextDouble() / 10;
            link.schedule(this::renew, Duration.ofNanos((long) (age.toNanos() * part)));
        }
        if (keysChanged) {
            renewWithin(renewal.spread());
        }
    }

    /// Checks again whether the peer may be connected, and if so, whether the connection must be renewed. Called
    /// from any thread.
    void securityChanged(SecurityProvider.Change change) {
        try {
            link.execute(() -> onSecurityChanged(change));
        } catch (RejectedExecutionException e) {
            LOG.debug("closed already", e);
        }
    }

    private void onSecurityChanged(SecurityProvider.Change change) {
        PeerInfo peer = subject.openPeer();
        if (peer != null) {
            try {
                Identity unusedSame = setup.identify(link.evidence(), peer.hello());
            } catch (SecurityRefusal e) {
                LOG.warn("closes the connection to {}: {}", peer.hello().node(), e.getMessage());
                subject.expel(e.getMessage());
                expelled = e.getMessage();
                return;
            }
        }
        if (change == SecurityProvider.Change.KEYS) {
            keysChanged = true; // a handshake in progress may have begun with the old keys
            if (peer != null) {
                renewWithin(setup.security().renewal().spread());
            }
        }
    }

    private void renewWithin(Duration spread) {
        long nanos = spread.toNanos();
        link.schedule(
                this::renew,
                Duration.ofNanos(nanos == 0 ? 0 : ThreadLocalRandom.current().nextLong(nanos)));
    }

    /// Has the connection renewed, unless this was done before.
    void renew() {
        if (!renewalAsked && subject.openPeer() != null) {
            renewalAsked = true;
            subject.renew();
        }
    }
}
