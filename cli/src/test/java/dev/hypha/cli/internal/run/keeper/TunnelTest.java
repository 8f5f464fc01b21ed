package dev.hypha.cli.internal.run.keeper;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.testkit.internal.Await;
import dev.hypha.transport.Endpoint;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A command and a keeper, whose carrier is a pair of sockets.
@Timeout(120)
class TunnelTest {
    private static final Note HEARTBEAT = new Note(Note.Kind.INPUT, 0, "heartbeat");

    private final List<Closeable> opened = new ArrayList<>();
    private final BlockingQueue<Note> atKeeper = new LinkedBlockingQueue<>();
    private final BlockingQueue<Note> atCommand = new LinkedBlockingQueue<>();
    private final AtomicInteger packetsAtKeeper = new AtomicInteger();
    private ServerSocket worker;
    private Pair carrier;
    private CarrierSession command;
    private CarrierSession keeper;

    private record Pair(Socket near, Socket far) {}

    @BeforeEach
    void connect() throws IOException {
        worker = listen();
        carrier = pair();
        command = CarrierSession.ofCommand(carrier.near.getInputStream(), carrier.near.getOutputStream(), () -> {});
        keeper = CarrierSession.ofKeeper(
                carrier.far.getInputStream(), carrier.far.getOutputStream(), packetsAtKeeper::incrementAndGet);
        serve(command, atCommand);
        serve(keeper, atKeeper);
    }

    private static void serve(CarrierSession session, BlockingQueue<Note> notes) {
        StreamThread.start("test", () -> {
            try (session) {
                while (true) {
                    notes.add(session.read(OutputStream.nullOutputStream()));
                }
            }
        });
    }

    @AfterEach
    void close() throws IOException {
        for (Closeable each : opened) {
            each.close();
        }
    }

    @Test
    void connectionsCarrySeveralWindowsInBothDirectionsAtOnceAndTheirLastBytesBeforeTheEnd() throws Exception {
        List<Pair> connections = List.of(throughTunnel(), throughTunnel());
        List<Future<?>> checks = new ArrayList<>();
        for (Pair each : connections) {
            byte[] there = noise(3 * TunnelStream.WINDOW + checks.size());
            byte[] back = noise(2 * TunnelStream.WINDOW + checks.size());
            checks.add(send(each.near, there));
            checks.add(send(each.far, back));
            checks.add(expect(each.far, there));
            checks.add(expect(each.near, back));
        }
        for (Future<?> each : checks) {
            each.get();
        }

        byte[] last = noise(100_000);
        send(connections.getFirst().far, last).get();
        connections.getFirst().far.close();
        assertArrayEquals(last, connections.getFirst().near.getInputStream().readAllBytes());
    }

    @Test
    void aWorkerThatDoesNotReadHoldsUpOnlyItsOwnConnection() throws Exception {
        Pair stuck = throughTunnel();
        byte[] flood = noise(16 * TunnelStream.WINDOW);
        Future<?> sending = send(stuck.near, flood);
        Await.until(() -> packetsAtKeeper.get() >= TunnelStream.WINDOW / Packet.DATA_MAX);

        command.send(HEARTBEAT);
        assertEquals(HEARTBEAT, atKeeper.take());
        Pair other = throughTunnel();
        other.near.getOutputStream().write(7);
        assertEquals(7, other.far.getInputStream().read());

        assertFalse(sending.isDone(), "the keeper would hold all of it");
        expect(stuck.far, flood).get();
    }

    @Test
    void aLostPacketEndsItsConnectionBeforeAnyByteBehindIt() throws Exception {
        Pair connection = throughTunnel();

        new Packet(Packet.Kind.DATA, 1, 5, new byte[] {1, 2, 3}).writeTo(carrier.near.getOutputStream());

        assertEquals(-1, connection.far.getInputStream().read());
        assertEquals(-1, connection.near.getInputStream().read());
    }

    @Test
    void connectionsEndWithTheirCarrier() throws Exception {
        Pair connection = throughTunnel();

        carrier.near.close();

        assertEquals(-1, connection.far.getInputStream().read());
        assertEquals(-1, connection.near.getInputStream().read());
    }

    @Test
    void aConnectionToAWorkerThatHasEndedIsClosed() throws Exception {
        Pair local = pair();
        Socket bound = new Socket(); // keeps the port from others, and refuses
        opened.add(bound);
        bound.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

        command.forward(local.far, new Endpoint.Tcp("127.0.0.1", bound.getLocalPort()));

        assertEquals(-1, local.near.getInputStream().read());
    }

    @Test
    void aHostCannotMakeTheUsersMachineConnect() throws Exception {
        keeper.forward(pair().far, endpointOf(worker));
        keeper.send(HEARTBEAT);
        assertEquals(HEARTBEAT, atCommand.take());

        worker.setSoTimeout(200);
        assertThrows(SocketTimeoutException.class, worker::accept);
    }

    private Pair throughTunnel() throws IOException {
        Pair local = pair();
        command.forward(local.far, endpointOf(worker));
        Socket accepted = worker.accept();
        opened.add(accepted);
        return new Pair(local.near, accepted);
    }

    private static Endpoint.Tcp endpointOf(ServerSocket server) {
        return new Endpoint.Tcp(server.getInetAddress().getHostAddress(), server.getLocalPort());
    }

    private ServerSocket listen() throws IOException {
        ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        opened.add(server);
        return server;
    }

    private Pair pair() throws IOException {
        ServerSocket server = listen();
        Pair pair = new Pair(new Socket(server.getInetAddress(), server.getLocalPort()), server.accept());
        opened.addAll(List.of(pair.near, pair.far));
        return pair;
    }

    private static byte[] noise(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    private static Future<?> send(Socket socket, byte[] bytes) {
        return background(() -> {
            socket.getOutputStream().write(bytes);
            return true;
        });
    }

    private static Future<?> expect(Socket socket, byte[] bytes) {
        return background(() -> {
            assertArrayEquals(bytes, socket.getInputStream().readNBytes(bytes.length));
            return true;
        });
    }

    private static Future<?> background(Callable<?> work) {
        FutureTask<?> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().start(task);
        return task;
    }
}
