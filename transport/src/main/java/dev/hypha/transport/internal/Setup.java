package dev.hypha.transport.internal;

import dev.hypha.security.Identity;
import dev.hypha.security.PeerClaim;
import dev.hypha.security.PeerEvidence;
import dev.hypha.security.SecurityProvider;
import dev.hypha.spi.ValueCodec;
import dev.hypha.transport.FrameHandler;
import dev.hypha.transport.Hello;
import dev.hypha.transport.TransportOptions;
import java.util.concurrent.TimeUnit;

/// The parameters of a connection.
///
/// @param accepts whether the other side dialled
/// @param endpoint the endpoint as text, for errors
/// @param self the data that this node sends about itself
/// @param values encodes and decodes values
/// @param handlers creates the handler
/// @param options the tuning options
/// @param security identifies the peer
/// @param admission decides which peers may connect
/// @param session what this side offers about resuming
/// @param dialler opens another socket to the same endpoint
record Setup(
        boolean accepts,
        String endpoint,
        Hello self,
        ValueCodec values,
        FrameHandler.Factory handlers,
        TransportOptions options,
        SecurityProvider security,
        Admission admission,
        Handshake.Session session,
        Dialler dialler) {

    interface Dialler {
        /// Returns when the handshake is over.
        void connect(Setup setup) throws InterruptedException;
    }

    /// For a connection that ends with its socket.
    Setup(
            boolean accepts,
            String endpoint,
            Hello self,
            ValueCodec values,
            FrameHandler.Factory handlers,
            TransportOptions options,
            SecurityProvider security,
            Admission admission) {
        this(accepts, endpoint, self, values, handlers, options, security, admission, Handshake.Session.NONE, _ -> {});
    }

    /// Offers the grace that the handlers want.
    Setup withGrace(Dialler again) {
        long millis = TimeUnit.MILLISECONDS.convert(handlers.reconnectGrace());
        return millis <= 0
                ? this
                : with(new Handshake.Session(millis, accepts ? 0 : ResumableConnections.newId(), 0), again);
    }

    /// For a socket that continues this connection.
    Setup resuming(Handshake.Session attempt) {
        return with(attempt, dialler);
    }

    private Setup with(Handshake.Session offered, Dialler again) {
        return new Setup(accepts, endpoint, self, values, handlers, options, security, admission, offered, again);
    }

    /// Identifies the peer with the security provider.
    ///
    /// @throws dev.hypha.security.SecurityRefusal if it may not be connected
    Identity identify(PeerEvidence evidence, Hello peer) {
        return security.authenticate(evidence, new PeerClaim(peer.node(), peer.runsCalls(), accepts));
    }

    Handshake.Offer offer(int versionMin, int versionMax, Handshake.Session offered) {
        return new Handshake.Offer(
                versionMin,
                versionMax,
                Handshake.FEATURES,
                options.windowBytes(),
                options.messageBytesMax(),
                self,
                offered);
    }
}
