package dev.hypha.transport.internal;

import dev.hypha.transport.Endpoint;
import dev.hypha.transport.TransportOptions.Io;
import hypha.shaded.io.netty.channel.Channel;
import hypha.shaded.io.netty.channel.ChannelException;
import hypha.shaded.io.netty.channel.IoHandlerFactory;
import hypha.shaded.io.netty.channel.ServerChannel;
import hypha.shaded.io.netty.channel.epoll.Epoll;
import hypha.shaded.io.netty.channel.epoll.EpollDomainSocketChannel;
import hypha.shaded.io.netty.channel.epoll.EpollIoHandler;
import hypha.shaded.io.netty.channel.epoll.EpollServerDomainSocketChannel;
import hypha.shaded.io.netty.channel.epoll.EpollServerSocketChannel;
import hypha.shaded.io.netty.channel.epoll.EpollSocketChannel;
import hypha.shaded.io.netty.channel.nio.NioIoHandler;
import hypha.shaded.io.netty.channel.socket.nio.NioDomainSocketChannel;
import hypha.shaded.io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import hypha.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import hypha.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import hypha.shaded.io.netty.channel.unix.DomainSocketAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.Locale;

/// Chooses Netty's mechanism for input and output.
enum NettyIo {
    EPOLL {
        @Override
        IoHandlerFactory handlers() {
            return EpollIoHandler.newFactory(EVENTS_GROW, Spinning::new);
        }

        @Override
        Class<? extends ServerChannel> serverChannel(Endpoint endpoint) {
            return endpoint instanceof Endpoint.Unix
                    ? EpollServerDomainSocketChannel.class
                    : EpollServerSocketChannel.class;
        }

        @Override
        Class<? extends Channel> channel(Endpoint endpoint) {
            return endpoint instanceof Endpoint.Unix ? EpollDomainSocketChannel.class : EpollSocketChannel.class;
        }

        @Override
        SocketAddress unix(Path path) {
            return new DomainSocketAddress(path.toFile());
        }
    },
    NIO {
        @Override
        IoHandlerFactory handlers() {
            return NioIoHandler.newFactory();
        }

        @Override
        Class<? extends ServerChannel> serverChannel(Endpoint endpoint) {
            return endpoint instanceof Endpoint.Unix
                    ? NioServerDomainSocketChannel.class
                    : NioServerSocketChannel.class;
        }

        @Override
        Class<? extends Channel> channel(Endpoint endpoint) {
            return endpoint instanceof Endpoint.Unix ? NioDomainSocketChannel.class : NioSocketChannel.class;
        }

        @Override
        SocketAddress unix(Path path) {
            return UnixDomainSocketAddress.of(path);
        }
    };

    /// The system property that overrides the choice: `epoll` or `nio`.
    static final String PROPERTY = "hypha.transport.io";

    /// Netty's value for an event array that grows, so that all events are handled at once.
    private static final int EVENTS_GROW = 0;

    private static final int UNSENT_BYTES_MAX = 128 << 10;

    abstract IoHandlerFactory handlers();

    abstract Class<? extends ServerChannel> serverChannel(Endpoint endpoint);

    abstract Class<? extends Channel> channel(Endpoint endpoint);

    abstract SocketAddress unix(Path path);

    SocketAddress address(Endpoint endpoint) {
        return switch (endpoint) {
            case Endpoint.Tcp(var host, var port) -> new InetSocketAddress(host, port);
            case Endpoint.Unix(var path) -> unix(path);
            case Endpoint.Memory memory -> throw new IllegalArgumentException(memory + " is no socket");
        };
    }

    static NettyIo choose(Io wanted) {
        Io io = wanted;
        if (io == Io.BEST) {
            io = Io.valueOf(System.getProperty(PROPERTY, "best").toUpperCase(Locale.ROOT));
        }
        return switch (io) {
            case BEST -> Epoll.isAvailable() ? EPOLL : NIO;
            case EPOLL -> {
                Throwable missing = Epoll.unavailabilityCause();
                if (missing != null) {
                    throw new IllegalStateException("epoll is not available here; use NIO", missing);
                }
                yield EPOLL;
            }
            case NIO -> NIO;
        };
    }

    /// Keeps unsent bytes out of the kernel's queue, where no control frame can pass them. Only epoll can ask for that,
    /// and loopback is faster without it.
    static void limitUnsentBytes(Channel channel) {
        if (channel instanceof EpollSocketChannel socket
                && socket.remoteAddress() != null
                && !socket.remoteAddress().getAddress().isLoopbackAddress()) {
            try {
                socket.config().setTcpNotSentLowAt(UNSENT_BYTES_MAX);
            } catch (ChannelException e) {
                // Some sandboxes lack the option, and the connection works without it.
            }
        }
    }
}
