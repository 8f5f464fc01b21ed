package dev.hypha.stream.connect;

import dev.hypha.stream.DataType;
import dev.hypha.stream.internal.files.LineEncoder;
import dev.hypha.stream.spi.Sink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.function.Function;

/// A sink that writes lines of UTF-8 to a TCP server, over one connection for each worker. Immutable.
///
/// A write that fails is repeated on a new connection. But the server confirms nothing, so results that are on
/// their way when a connection breaks can be lost. Exactly once is refused.
public final class SocketSink<T> implements Sink<T> {
    private final SocketPeer peer;
    private final Function<DataType<T>, LineEncoder<T>> format;

    private SocketSink(SocketPeer peer, Function<DataType<T>, LineEncoder<T>> format) {
        this.peer = peer;
        this.format = format;
    }

    /// Writes each result as JSON.
    public static <T> SocketSink<T> json(String host, int port) {
        return new SocketSink<>(SocketPeer.onLoopback(host, port), JsonLines::encoder);
    }

    /// Writes each result's `toString()`, with line ends in it as `\n` and `\r`.
    public static <T> SocketSink<T> text(String host, int port) {
        return new SocketSink<>(SocketPeer.onLoopback(host, port), _ -> LineEncoder.text());
    }

    /// Allows a host other than loopback. Anyone on the network path can then read and change the results.
    public SocketSink<T> insecure() {
        return new SocketSink<>(peer.insecure(), format);
    }

    @Override
    public void check(DataType<T> type) {
        peer.check();
    }

    @Override
    public Sink.Writer<T> open(Sink.Context<T> context) throws IOException {
        return new Connection<>(peer, format.apply(context.type()), peer.connect());
    }

    private record Connection<T>(SocketPeer peer, LineEncoder<T> encoder, SocketChannel channel)
            implements Sink.Writer<T> {
        @Override
        public void write(Iterable<T> results) throws IOException {
            // The first write to a server that has closed would succeed, and be lost. What the server sends is ignored.
            channel.configureBlocking(false);
            ByteBuffer answer = ByteBuffer.allocate(1 << 13);
            for (int read = channel.read(answer); read != 0; read = channel.read(answer.clear())) {
                if (read < 0 || Thread.currentThread().isInterrupted()) {
                    throw new IOException("the connection to " + peer.name() + " is closed");
                }
            }
            channel.configureBlocking(true);
            encoder.write(results, Channels.newOutputStream(channel));
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
