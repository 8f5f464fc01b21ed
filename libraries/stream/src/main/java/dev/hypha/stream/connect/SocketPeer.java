package dev.hypha.stream.connect;

import dev.hypha.spi.internal.Loopback;
import dev.hypha.text.RowFields;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;

/// The server to which a socket source or sink connects.
///
/// @param isInsecure whether plaintext may leave this machine
record SocketPeer(String host, int port, boolean isInsecure) {
    private static final int CONNECT_MILLIS = 10_000;

    SocketPeer {
        if (!host.matches("[\\w.-]+|\\[?[0-9a-fA-F]*:[0-9a-fA-F]*:[\\w:.%]*]?")) {
            throw new IllegalArgumentException("the host must be a name or an address, without a scheme or port, was '"
                    + RowFields.shown(host.substring(host.lastIndexOf('@') + 1)) + "'");
        } else if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("the port must be from 1 to 65535, was " + port);
        }
    }

    /// A peer that [#check] accepts only on loopback.
    static SocketPeer onLoopback(String host, int port) {
        return new SocketPeer(host, port, false);
    }

    SocketPeer insecure() {
        return new SocketPeer(host, port, true);
    }

    /// Looks up no name, because a worker might get another answer.
    void check() {
        if (!isInsecure && !Loopback.isHost(host)) {
            throw new IllegalArgumentException("a socket is plaintext, and " + host
                    + " is not a loopback address; allow that with 'insecure: yes', or use a tunnel");
        }
    }

    SocketChannel connect() throws IOException {
        check();
        SocketChannel channel = SocketChannel.open();
        try {
            channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
            channel.socket().connect(new InetSocketAddress(host, port), CONNECT_MILLIS);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw new IOException(
                    "no connection to " + name() + ": "
                            + (e instanceof UnknownHostException ? "the host is unknown" : e.getMessage()),
                    e);
        }
    }

    String name() {
        return host + ":" + port;
    }
}
