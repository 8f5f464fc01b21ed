package dev.hypha.transport.internal;

import dev.hypha.security.SecurityProvider.SocketCheck;
import dev.hypha.security.SecurityRefusal;
import hypha.shaded.io.netty.channel.Channel;
import hypha.shaded.io.netty.channel.socket.SocketChannel;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;

/// Runs the [SocketCheck] of one socket outside the event loop, and reads nothing until it has ended. The handshake
/// then asks for the result, so that a refused peer learns the reason. Thread-safe.
final class SocketGate {
    /// Present also while the check runs, because Netty reads in spite of the pause if the peer closes its side.
    private volatile Optional<SecurityRefusal> refusal = Optional.empty();

    /// Called on the event loop when the socket has become active, before its first read.
    void start(Channel channel, SocketCheck check) {
        if (!(channel instanceof SocketChannel)) {
            return; // a Unix socket, whose evidence has the user
        }
        refusal = Optional.of(new SecurityRefusal("HYP-SEC-039", "the check of the socket has not ended"));
        if (channel.localAddress() instanceof InetSocketAddress local
                && channel.remoteAddress() instanceof InetSocketAddress remote) {
            channel.config().setAutoRead(false);
            Thread.ofVirtual().name("hypha-socket-check").start(() -> run(channel, check, local, remote));
        }
    }

    private void run(Channel channel, SocketCheck check, InetSocketAddress local, InetSocketAddress remote) {
        try {
            check.check(local, remote);
            refusal = Optional.empty();
        } catch (SecurityRefusal e) {
            refusal = Optional.of(e);
        } catch (InterruptedException e) {
            // The gate stays shut.
        } finally {
            try {
                channel.eventLoop().execute(() -> channel.config().setAutoRead(true));
            } catch (RejectedExecutionException e) {
                // The transport is closed, and the socket with it.
            }
        }
    }

    /// @throws SecurityRefusal unless the check has passed, or there is none
    void pass() {
        Optional<SecurityRefusal> known = refusal;
        if (known.isPresent()) {
            throw known.get();
        }
    }
}
