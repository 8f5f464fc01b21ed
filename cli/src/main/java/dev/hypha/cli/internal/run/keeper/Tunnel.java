package dev.hypha.cli.internal.run.keeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.transport.Endpoint;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The TCP connections that one carrier leads to a worker whose port cannot be reached. It sees only their TLS. They
/// end with the carrier, and the transport then resumes them as after any reset. Thread safe.
final class Tunnel {
    /// Each client of the program has one. Together they must fit the keeper's heap.
    private static final int STREAMS_MAX = 32;

    private final CarrierWriter carrier;
    private final boolean isKeeper;
    private final Map<Integer, TunnelStream> streams = new HashMap<>();
    private int last;
    private boolean isClosed;

    Tunnel(CarrierWriter carrier, boolean isKeeper) {
        this.carrier = carrier;
        this.isKeeper = isKeeper;
    }

    synchronized void open(Socket socket, Endpoint.Tcp worker) {
        byte[] target =
                String.join(" ", worker.host(), Integer.toString(worker.port())).getBytes(UTF_8);
        carrier.send(new Packet(Packet.Kind.OPEN, ++last, 0, target)::writeTo);
        start(last, socket, Optional.empty());
    }

    /// Never waits, so that a connection whose reader is slow delays no other.
    synchronized void take(Packet packet) {
        @Nullable TunnelStream stream = streams.get(packet.stream());
        if (stream != null) {
            stream.take(packet);
        } else if (packet.kind() == Packet.Kind.OPEN && isKeeper) {
            String[] target = new String(packet.data(), UTF_8).split(" ", 2);
            start(
                    packet.stream(),
                    new Socket(),
                    Optional.of(new InetSocketAddress(target[0], Integer.parseInt(target[1]))));
        }
    }

    private void start(int number, Socket socket, Optional<InetSocketAddress> target) {
        TunnelStream stream = new TunnelStream(number, socket, carrier, () -> remove(number));
        if (isClosed || streams.size() >= STREAMS_MAX) {
            stream.close();
        } else {
            streams.put(number, stream);
            stream.start(target);
        }
    }

    private synchronized void remove(int number) {
        streams.remove(number);
    }

    synchronized void close() {
        isClosed = true;
        List.copyOf(streams.values()).forEach(TunnelStream::close);
    }
}
