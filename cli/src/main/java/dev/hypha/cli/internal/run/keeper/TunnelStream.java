package dev.hypha.cli.internal.run.keeper;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/// One end of a connection in a [Tunnel]. It copies a socket to the carrier, and the other end's packets to the socket.
final class TunnelStream {
    /// The bytes that may be on their way in one direction. OpenSSH allows as many.
    static final int WINDOW = 2 << 20;

    private static final int CREDIT_STEP = WINDOW / 16;

    private final int number;
    private final Socket socket;
    private final CarrierWriter carrier;
    private final Runnable whenClosed;
    private final BlockingQueue<Packet> arrived = new LinkedBlockingQueue<>();
    private final Semaphore room = new Semaphore(WINDOW);
    private final AtomicBoolean isClosed = new AtomicBoolean();

    /// Used by the carrier's reader.
    private long confirmed;

    TunnelStream(int number, Socket socket, CarrierWriter carrier, Runnable whenClosed) {
        this.number = number;
        this.socket = socket;
        this.carrier = carrier;
        this.whenClosed = whenClosed;
    }

    /// @param target where to connect the socket; empty if it is connected
    void start(Optional<InetSocketAddress> target) {
        StreamThread.start("to-socket", () -> {
            try {
                if (target.isPresent()) {
                    socket.connect(target.get());
                }
                socket.setTcpNoDelay(true);
                StreamThread.start("from-socket", this::copyToCarrier);
            } catch (IOException e) {
                close();
            }
            copyToSocket();
        });
    }

    void take(Packet packet) {
        if (packet.kind() != Packet.Kind.CREDIT) {
            arrived.add(packet);
        } else if (packet.position() > confirmed) {
            room.release((int) Math.min(WINDOW, packet.position() - confirmed));
            confirmed = packet.position();
        }
    }

    private void copyToCarrier() throws IOException, InterruptedException {
        try {
            InputStream in = socket.getInputStream();
            byte[] buffer = new byte[Packet.DATA_MAX];
            long sent = 0;
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                room.acquire(read);
                carrier.send(new Packet(Packet.Kind.DATA, number, sent, Arrays.copyOf(buffer, read))::writeTo);
                sent += read;
            }
        } finally {
            close();
        }
    }

    /// A failed write leaves the socket open, since its last bytes may still have to be read.
    private void copyToSocket() throws InterruptedException {
        long written = 0;
        long credited = 0;
        for (Packet next = arrived.take();
                next.kind() == Packet.Kind.DATA && next.position() == written; // a gap is a damaged packet
                next = arrived.take()) {
            try {
                socket.getOutputStream().write(next.data());
            } catch (IOException e) {
                // The other thread finds the end.
            }
            written += next.data().length;
            if (written - credited >= CREDIT_STEP) {
                credited = written;
                carrier.send(Packet.withoutData(Packet.Kind.CREDIT, number, credited)::writeTo);
            }
        }
        close();
    }

    void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        Packet end = Packet.withoutData(Packet.Kind.CLOSE, number, 0);
        carrier.send(end::writeTo);
        arrived.add(end);
        room.release(WINDOW);
        whenClosed.run();
        try {
            socket.close();
        } catch (IOException e) {
            // Nothing more can be done for it.
        }
    }
}
