package dev.hypha.transport;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.TcpRelay;
import dev.hypha.transport.internal.ManagedConnection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The contracts of frames and of credit while a relay keeps breaking the socket, and the rules of the grace.
@ExtendWith(LeakCheck.class)
@Isolated("the leak detector belongs to the whole JVM")
abstract class ResumptionContract extends CreditContract {
    TcpRelay relay;

    ResumptionContract() {
        server.grace = Duration.ofMinutes(5);
        client.grace = Duration.ofMinutes(5);
    }

    @Override
    Endpoint endpoint() {
        return new Endpoint.Tcp("127.0.0.1", 0);
    }

    /// With several event loops, a new socket mostly begins on the wrong one.
    @Override
    TransportOptions.Builder options() {
        return super.options().threads(3);
    }

    @Override
    Connection connect() throws Exception {
        relay = new TcpRelay(((Endpoint.Tcp) listen()).port());
        relay.breakOften();
        return connect(client, new Endpoint.Tcp("127.0.0.1", relay.port()));
    }

    @AfterEach
    @Override
    void closeTransports() {
        opened.forEach(Transport::abort);
        if (relay != null) {
            assertDoesNotThrow(relay::close);
        }
    }

    void interrupt() throws Exception {
        server.connection();
        relay.cut(true);
        Await.until("both sides notice", () -> client.interruptions.get() > 0 && server.interruptions.get() > 0);
    }

    @Test
    void framesWaitThroughABreak() throws Exception {
        Connection connection = connect();
        interrupt();
        TestFrame frame = new TestFrame(1, bytes(300_000, 1));
        connection.send(frame);
        server.connection().send(new TestFrame(2, bytes(300_000, 2)));
        assertEquals(0, frame.written.get());
        relay.cut(false);
        server.awaitFrames(1);
        client.awaitFrames(1);
        assertArrayEquals(bytes(300_000, 1), server.received.getFirst().body());
        assertArrayEquals(bytes(300_000, 2), client.received.getFirst().body());
        assertTrue(ManagedConnection.of(connection).counts().resumptions() > 5);
        assertFalse(client.closed.isDone() || server.closed.isDone());
    }

    @Test
    void aSilentSocketIsReplaced() throws Exception {
        dialWith(options().pingAfter(Duration.ofMillis(200)));
        Connection connection = connect();
        relay.silence();
        connection.send(new TestFrame(1, new byte[1]));
        server.awaitFrames(1);
        assertTrue(server.resumptions.get() > 0);
    }

    @Test
    void aRepeatedFrameTellsHowLongItHasWaited() throws Exception {
        List<Long> delays = new CopyOnWriteArrayList<>();
        server.reaction = (own, _) -> delays.add(ManagedConnection.of(own).delayNanos());
        Connection connection = connect();
        relay.silence();
        TestFrame swallowed = new TestFrame(1, new byte[1]);
        connection.send(swallowed);
        Await.until("it is written", () -> swallowed.written.get() > 0);
        interrupt();
        relay.cut(false);
        server.awaitFrames(1);
        connection.send(new TestFrame(2, new byte[1]));
        server.awaitFrames(2);
        assertEquals(List.of(1, 0), delays.stream().map(Long::signum).toList());
    }

    @Test
    void keptBytesAreBoundedAndHoldSendersUp() throws Exception {
        dialWith(options().windowBytes(1 << 20).queuedBytesMax(1 << 20));
        server.remembering = false;
        Connection connection = connect();
        relay.breakAfter(() -> Long.MAX_VALUE);
        relay.cut(false);
        Await.until("a socket that lasts", () -> client.resumptions.get() > 0);
        relay.silence();
        Thread sender = Thread.ofPlatform()
                .start(() ->
                        IntStream.range(0, 200).forEach(id -> connection.send(new TestFrame(id, new byte[50_000]))));
        Await.until(
                "the limit",
                () -> dialling.readings().bytesSent() > 1 << 20 && sender.getState() == Thread.State.WAITING);
        assertTrue(dialling.readings().bytesSent() < 2 << 20);
        relay.cut(false);
        server.awaitFrames(200);
    }

    @Test
    void theShorterGraceEndsTheWaitOfBoth() throws Exception {
        server.grace = Duration.ofMillis(100);
        Connection connection = connect();
        interrupt();
        TestFrame frame = new TestFrame(1, new byte[1]);
        connection.send(frame);
        assertHas(client.closeReason().message(), "reconnect-grace of 100ms");
        assertHas(server.closeReason().message(), "reconnect-grace of 100ms");
        Await.until("the frame is dropped", () -> frame.dropped.get() == 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oneSideWithoutAGraceEndsBothWithTheSocket(boolean dials) throws Exception {
        (dials ? client : server).grace = Duration.ZERO;
        connect().send(new TestFrame(1, new byte[1]));
        server.awaitFrames(1);
        relay.cut(false);
        assertEquals(CloseReason.Kind.BROKEN, client.closeReason().kind());
        assertEquals(CloseReason.Kind.BROKEN, server.closeReason().kind());
        assertEquals(0, client.interruptions.get() + server.interruptions.get());
    }

    @Test
    void aPortThatKeepsRefusingEndsTheWait() throws Exception {
        connect();
        relay.close();
        assertHas(client.closeReason().message(), "nothing listens");
    }

    @Test
    void anotherProcessAtTheAddressEndsTheWait() throws Exception {
        connect();
        TestPeer next = new TestPeer("server");
        next.grace = server.grace;
        relay.redirect(((Endpoint.Tcp) open(options())
                        .listen(endpoint(), next.self, TestPeer.NO_VALUES, next)
                        .endpoint())
                .port());
        relay.cut(false);
        assertHas(client.closeReason().message(), "cannot resume");
        assertFalse(next.connection.isDone());
    }

    @Test
    void aRestartedClientEndsTheWaitForItsPredecessor() throws Exception {
        Endpoint endpoint = listen();
        connect(client, endpoint);
        dialling.abort();
        Await.until("the wait", () -> server.interruptions.get() == 1);
        dialWith(options());
        try {
            connect(new TestPeer("client"), endpoint);
        } catch (TransportException e) {
            assertEquals(TransportException.Code.DUPLICATE_NODE, e.code()); // its next attempt succeeds
        }
        assertHas(server.closeReason().message(), "another process has its name");
    }

    /// Detached calls need to know how the socket has ended.
    @Test
    void aVerdictOnAWaitingConnectionKeepsTheCauseOfItsBreak() throws Exception {
        Connection connection = connect();
        interrupt();
        ManagedConnection.of(connection).giveUp(new CloseReason(CloseReason.Kind.DECLARED_DEAD, "its host says so"));
        assertNotEquals(CloseReason.Kind.DECLARED_DEAD, client.closeReason().kind());
        assertHas(client.closeReason().message(), "its host says so");
    }

    @Test
    void aFarewellIsNoBreak() throws Exception {
        connect(client, listen()).close(new CloseReason(CloseReason.Kind.LOCAL, "done"));
        assertEquals(CloseReason.Kind.REMOTE, server.closeReason().kind());
        assertEquals(CloseReason.Kind.LOCAL, client.closeReason().kind());
        assertEquals(0, client.interruptions.get() + server.interruptions.get());
    }

    @Test
    void closingDoesNotWaitForTheGrace() throws Exception {
        Connection connection = connect();
        interrupt();
        connection.close(new CloseReason(CloseReason.Kind.LOCAL, "done"));
        assertEquals(CloseReason.Kind.LOCAL, client.closeReason().kind());
    }

    @Test
    void aTransportThatClosesDeliversItsLastFramesThroughBreaks() throws Exception {
        serving = open(options().closeTimeout(Duration.ofMinutes(1)));
        connect();
        server.connection().send(new TestFrame(1, new byte[20_000]));
        serving.close();
        assertEquals(CloseReason.Kind.REMOTE, client.closeReason().kind());
        assertEquals(1, client.count.get());
    }
}
