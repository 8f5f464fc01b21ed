package dev.hypha.stream.connect;

import dev.hypha.stream.DataType;
import dev.hypha.stream.EventFormat;
import dev.hypha.stream.internal.files.LineDecoder;
import dev.hypha.stream.spi.Source;
import java.util.List;
import java.util.function.Function;

/// A source that connects to a TCP server, and reads lines of UTF-8 from it. One worker reads, and connects again when
/// the connection ends. If the job is slower than the server, the server has to wait. Immutable.
///
/// A socket cannot be read again: a recovery loses the events since the last checkpoint, and exactly once is refused.
public final class SocketSource<T> implements Source<T> {
    private final SocketPeer peer;
    private final Function<DataType<T>, LineDecoder<T>> format;

    private SocketSource(SocketPeer peer, Function<DataType<T>, LineDecoder<T>> format) {
        this.peer = peer;
        this.format = format;
    }

    /// Reads each line as JSON.
    public static <T> SocketSource<T> json(String host, int port) {
        return json(host, port, EventFormat.DEFAULT);
    }

    /// Reads each line as JSON with other names or times.
    public static <T> SocketSource<T> json(String host, int port, EventFormat values) {
        return new SocketSource<>(SocketPeer.onLoopback(host, port), type -> new JsonDecoder<>(type, values));
    }

    /// Reads each line as a string.
    public static SocketSource<String> text(String host, int port) {
        return new SocketSource<>(SocketPeer.onLoopback(host, port), LineDecoder::text);
    }

    /// Allows a host other than loopback. Anyone on the network path can then read and change the events.
    public SocketSource<T> insecure() {
        return new SocketSource<>(peer.insecure(), format);
    }

    @Override
    public String kind() {
        return "socket";
    }

    @Override
    public boolean isReplayable() {
        return false;
    }

    @Override
    public void check(DataType<T> type) {
        peer.check();
        var _ = format.apply(type);
    }

    @Override
    public Source.Reader<T> open(Source.Context<T> context) {
        peer.check();
        return new Share<>(
                context.owns(0) ? List.of(new SocketLines<>(peer, format.apply(context.type()))) : List.of());
    }

    private record Share<T>(List<SocketLines<T>> partitions) implements Source.Reader<T> {
        @Override
        public boolean isComplete() {
            return true;
        }

        @Override
        public byte[] position() {
            return new byte[0];
        }

        @Override
        public void close() {
            partitions.forEach(SocketLines::close);
        }
    }
}
