package dev.hypha.testkit.cluster;

import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/// Creates the sockets of a proxy: TCP or Unix, depending on the endpoint.
final class Sockets {
    private Sockets() {}

    static ServerSocketChannel listen(Endpoint endpoint) throws IOException {
        boolean unix = endpoint instanceof Endpoint.Unix;
        ServerSocketChannel channel =
                ServerSocketChannel.open(unix ? StandardProtocolFamily.UNIX : StandardProtocolFamily.INET);
        return channel.bind(address(endpoint));
    }

    static SocketChannel connect(Endpoint endpoint) throws IOException {
        SocketChannel channel = SocketChannel.open(address(endpoint));
        tune(channel);
        return channel;
    }

    static void tune(SocketChannel channel) throws IOException {
        if (channel.supportedOptions().contains(StandardSocketOptions.TCP_NODELAY)) {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        }
    }

    private static SocketAddress address(Endpoint endpoint) throws IOException {
        return switch (endpoint) {
            case Endpoint.Tcp(var host, var port) -> new InetSocketAddress(InetAddress.getByName(host), port);
            case Endpoint.Unix(var path) -> UnixDomainSocketAddress.of(path);
            case Endpoint.Memory memory ->
                throw new IllegalArgumentException("there are no bytes between nodes joined by " + memory);
        };
    }

    /// Closes a connection with a reset if the kind of socket supports it, so that the other end gets an error
    /// instead of the end of the stream.
    static void reset(SocketChannel channel) {
        try {
            if (channel.supportedOptions().contains(StandardSocketOptions.SO_LINGER)) {
                channel.setOption(StandardSocketOptions.SO_LINGER, 0);
            }
        } catch (IOException | UnsupportedOperationException e) {
            // already closed; closing it again has no effect
        }
        close(channel);
    }

    static void close(Channel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            // there is nothing left to close
        }
    }
}
