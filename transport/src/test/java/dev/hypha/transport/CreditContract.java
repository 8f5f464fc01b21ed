package dev.hypha.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// The part of every transport's contract about receivers that are slower than their senders.
abstract class CreditContract extends FrameContract {
    @Test
    void sendersStallWithoutCreditAndResume() throws Exception {
        serving.close();
        serving = open(options().windowBytes(64 * 1024));
        server.consuming = false;
        Connection connection = connect();
        List<TestFrame> frames = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            frames.add(new TestFrame(i, new byte[1000]));
        }
        frames.forEach(connection::send);
        server.awaitFrames(65);
        connection.send(new TestFrame(FrameType.CANCEL, 5000, new byte[0], true));
        Await.until("control passes", () -> server.ids().contains(5000L));
        long written = frames.stream().filter(frame -> frame.written.get() == 1).count();
        assertEquals((64 * 1024 + 1015) / 1016, written);
        server.consuming = true;
        server.connection().consumed(server.unconsumed.get());
        server.awaitFrames(1001);
        assertEquals(
                LongStream.range(0, 1000).boxed().toList(),
                server.ids().stream().filter(id -> id != 5000).toList());
    }

    @Test
    void aMessageLargerThanTheWindowGetsThrough() throws Exception {
        serving.close();
        serving = open(options().windowBytes(64 * 1024));
        Connection connection = connect();
        for (int i = 0; i < 5; i++) {
            connection.send(new TestFrame(i, bytes(1 << 20, i)));
        }
        server.awaitFrames(5);
        assertEquals(LongStream.range(0, 5).boxed().toList(), server.ids());
    }

    @Test
    void sendersWaitWhenTooMuchIsQueued() throws Exception {
        serving.close();
        serving = open(options().windowBytes(64 * 1024));
        dialWith(options().queuedBytesMax(1 << 20));
        server.consuming = false;
        server.remembering = false;
        Connection connection = connect();
        AtomicInteger sent = new AtomicInteger();
        Thread sender = Thread.ofVirtual().start(() -> {
            for (int i = 0; i < 100; i++) {
                connection.send(new TestFrame(i, new byte[100_000]));
                sent.incrementAndGet();
            }
        });
        Await.until("the sender waits", () -> sender.getState() == Thread.State.WAITING);
        assertTrue(sent.get() < 20, "sent " + sent);
        server.consuming = true;
        server.connection().consumed(server.unconsumed.get());
        sender.join();
        server.awaitFrames(100);
    }

    /// A call whose deadline passes in the queue releases its arguments there.
    @Test
    void framesThatShrinkWhileTheyWaitLeaveTheirRoom() throws Exception {
        serving.close();
        serving = open(options().windowBytes(64 * 1024));
        dialWith(options().queuedBytesMax(1 << 20));
        server.consuming = false;
        server.remembering = false;
        Connection connection = connect();
        connection.send(new TestFrame(0, new byte[100_000]));
        for (int id = 1; id <= 30; id++) {
            server.awaitFrames(id);
            TestFrame frame = new TestFrame(id, new byte[100_000]);
            Thread sender = Thread.startVirtualThread(() -> connection.send(frame));
            Await.until("the sender of frame " + id + " has room", () -> !sender.isAlive());
            frame.isReleased = true;
            server.connection().consumed(server.unconsumed.getAndSet(0));
        }
    }
}
