package dev.hypha.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/// The contract of every transport: its last part, about the end of connections, and by inheritance all others. The
/// test of a transport extends this class.
abstract class TransportContract extends CreditContract {
    @Test
    void whatWasSentBeforeTheCloseArrives() throws Exception {
        Connection connection = connect();
        for (int i = 0; i < 100; i++) {
            connection.send(new TestFrame(i, bytes(i * 1000, i)));
        }
        connection.close(new CloseReason(CloseReason.Kind.LOCAL, "done with it"));
        server.awaitFrames(100);
        assertEquals(CloseReason.Kind.REMOTE, server.closeReason().kind());
        assertTrue(
                server.closeReason().message().contains("done with it"),
                server.closeReason().message());
        assertEquals(CloseReason.Kind.LOCAL, client.closeReason().kind());
        TestFrame late = new TestFrame(200, new byte[1]);
        connection.send(late);
        assertEquals(1, late.dropped.get());
        assertEquals(0, late.written.get());
    }

    @Test
    void aConnectionWithoutCreditStillCloses() throws Exception {
        serving.close();
        serving = open(options().windowBytes(64 * 1024));
        server.consuming = false;
        Connection connection = connect();
        List<TestFrame> frames = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            frames.add(new TestFrame(i, new byte[50_000]));
        }
        frames.forEach(connection::send);
        connection.close(new CloseReason(CloseReason.Kind.LOCAL, "enough"));
        client.closeReason();
        for (TestFrame frame : frames) {
            assertEquals(1, frame.written.get() + frame.dropped.get());
        }
        assertEquals(1, frames.getLast().dropped.get());
        assertEquals(1, client.closings.get());
    }

    @Test
    void everyFrameIsWrittenOrDroppedOnceWhenAConnectionBreaks() throws Exception {
        Connection connection = connect();
        List<List<TestFrame>> sent = new ArrayList<>();
        AtomicBoolean stop = new AtomicBoolean();
        List<Thread> threads = new ArrayList<>();
        for (int t = 0; t < 8; t++) {
            List<TestFrame> mine = new ArrayList<>();
            sent.add(mine);
            threads.add(Thread.ofPlatform().start(() -> {
                while (!stop.get()) {
                    TestFrame frame = new TestFrame(mine.size(), new byte[100]);
                    mine.add(frame);
                    connection.send(frame);
                }
            }));
        }
        server.remembering = false;
        server.awaitFrames(1000);
        serving.close();
        client.closeReason();
        stop.set(true);
        for (Thread thread : threads) {
            thread.join();
        }
        for (List<TestFrame> mine : sent) {
            for (TestFrame frame : mine) {
                Await.until("the frame has an end", () -> frame.written.get() + frame.dropped.get() > 0);
                assertEquals(1, frame.written.get() + frame.dropped.get());
            }
        }
        assertEquals(1, client.closings.get());
        assertEquals(1, server.closings.get());
    }

    @Test
    void whoIsDeclaredDeadIsTold() throws Exception {
        connect().close(new CloseReason(CloseReason.Kind.DECLARED_DEAD, "it did not answer in time"));
        assertEquals(CloseReason.Kind.DECLARED_DEAD, client.closeReason().kind());
        assertEquals(CloseReason.Kind.DECLARED_DEAD, server.closeReason().kind());
        String told = server.closeReason().message();
        assertTrue(told.contains("HYP-NET-016"), told);
        assertTrue(told.contains("it did not answer in time"), told);
    }

    @Test
    void aHandlerThatCannotReadAFrameEndsTheConnection() throws Exception {
        server.reaction = (_, frame) -> frame.body().readLong();
        Connection connection = connect();
        connection.send(new TestFrame(1, new byte[3]));
        assertEquals(CloseReason.Kind.PROTOCOL_ERROR, server.closeReason().kind());
        assertEquals(CloseReason.Kind.PROTOCOL_ERROR, client.closeReason().kind());
    }

    @Test
    void closingATransportClosesItsConnections() throws Exception {
        connect();
        server.connection();
        dialling.close();
        assertEquals(CloseReason.Kind.REMOTE, server.closeReason().kind());
        assertEquals(CloseReason.Kind.LOCAL, client.closeReason().kind());
    }

    @Test
    void abortingATransportBreaksItsConnectionsWithoutAWord() throws Exception {
        Connection connection = connect();
        server.connection();
        dialling.abort();
        assertEquals(CloseReason.Kind.BROKEN, server.closeReason().kind());
        assertEquals(CloseReason.Kind.LOCAL, client.closeReason().kind());
        TestFrame late = new TestFrame(1, new byte[1]);
        connection.send(late);
        assertEquals(1, late.dropped.get());
    }

    @Test
    void anIdleConnectionIsKeptAliveByPings() throws Exception {
        serving.close();
        serving = open(options().pingAfter(Duration.ofMillis(150)));
        dialWith(options().pingAfter(Duration.ofMillis(150)));
        Connection connection = connect();
        long end = System.nanoTime() + Duration.ofMillis(1500).toNanos();
        Await.until("many times the limit of silence", () -> System.nanoTime() - end > 0);
        connection.send(new TestFrame(1, new byte[1]));
        server.awaitFrames(1);
        assertFalse(client.closed.isDone());
    }
}
