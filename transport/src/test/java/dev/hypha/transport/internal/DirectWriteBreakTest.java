package dev.hypha.transport.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.security.PeerEvidence;
import dev.hypha.testkit.internal.Await;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.TransportOptions;
import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.Unpooled;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A socket breaks while a sender writes to it directly. The test's thread plays the sender and the event loop.
class DirectWriteBreakTest {
    private static final TransportOptions OPTIONS =
            TransportOptions.builder().directWrites(true).build();
    private static final CloseReason RESET = new CloseReason(CloseReason.Kind.BROKEN, "reset");
    private static final int TAKEN_BYTES = 5;

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final FakeSocket first = new FakeSocket();
    private final FakeSocket second = new FakeSocket();
    private final FakeConnection connection = new FakeConnection();
    private final ResumingLink link = new ResumingLink(first, connection, 1 << 20);
    private final BatchWriter writer =
            new BatchWriter(BufferPool.SHARED, new BatchWriterTest.NoValues(), OPTIONS.chunkBytes());
    private final WriteQueue writes = new WriteQueue(link, writer, new SendCredit(), OPTIONS, new Traffic(), () -> {});
    private boolean isOnLoop;
    private boolean takesTasks = true;
    private boolean hasEnded;

    @BeforeEach
    void writePartOfAFrame() {
        link.keepBytes(connection);
        writes.add(ControlLaneFrame.signal(FrameType.PING, 42));
        assertEquals(TAKEN_BYTES, first.sent.readableBytes());
        isOnLoop = true;
    }

    @AfterEach
    void releaseBuffer() {
        writer.close();
    }

    @Test
    void theRestFollowsOnTheNextSocketWithoutAnotherFrame() {
        connectAgain();
        tasks.remove().run();
        assertRestArrives();
    }

    @Test
    void thePeerLearnsHowLongTheRestHasWaited() {
        link.dropSocket(RESET);
        tasks.remove().run();
        assertEquals(FrameLayout.HEADER_BYTES, connectAgain().ages().getLast().end());
        assertRestArrives();
    }

    @Test
    void aSenderNeverWaitsForTheEventLoop() {
        first.whenReleased = () -> {
            FutureTask<Integer> write = new FutureTask<>(() -> link.writeNow(ByteBuffer.allocate(8), 0, 8));
            Thread.startVirtualThread(write);
            Await.until("the end of the write", write::isDone);
            assertEquals(0, write.resultNow());
        };
        link.dropSocket(RESET);
    }

    @Test
    void theLastTaskOfAnEventLoopEndsALinkWithoutASocket() {
        link.dropSocket(RESET);
        takesTasks = false;
        link.close();
        assertTrue(hasEnded);
    }

    private ResumePoint connectAgain() {
        link.continueOn(second, true, Duration.ofHours(1), () -> true);
        return new ResumePoint.Reader().read(second.sent);
    }

    private void assertRestArrives() {
        second.reader.receive(new ResumePoint(TAKEN_BYTES, List.of()).encode());
        ByteBuf frame = first.sent.writeBytes(second.sent);
        assertEquals(FrameLayout.HEADER_BYTES, frame.readableBytes());
        assertEquals(42, frame.getLongLE(FrameLayout.ID_AT));
    }

    private final class FakeSocket implements SocketLink {
        final ByteBuf sent = Unpooled.buffer();
        LinkReader reader;
        Runnable whenReleased = () -> {};

        @Override
        public void handOver(SocketLink home, LinkReader next, Runnable whenMoved) {
            reader = next;
            whenMoved.run();
        }

        @Override
        public boolean inEventLoop() {
            return isOnLoop;
        }

        @Override
        public void execute(Runnable task) {
            if (!takesTasks) {
                throw new RejectedExecutionException();
            }
            tasks.add(task);
        }

        @Override
        public void schedule(Runnable task, Duration delay) {}

        @Override
        public void write(ByteBuf bytes) {
            sent.writeBytes(bytes);
            bytes.release();
        }

        @Override
        public boolean flush(Runnable whenDrained) {
            return true;
        }

        @Override
        public boolean canWriteNow() {
            return true;
        }

        @Override
        public int writeNow(ByteBuffer bytes, int from, int to) {
            sent.writeBytes(bytes.slice(from, TAKEN_BYTES));
            return TAKEN_BYTES;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {}

        @Override
        public void release() {
            whenReleased.run();
        }

        @Override
        public PeerEvidence evidence() {
            return new PeerEvidence.Network(InetAddress.getLoopbackAddress(), List.of());
        }

        @Override
        public String address() {
            return "fake";
        }
    }

    private final class FakeConnection implements ResumingLink.Owner, ResumingLink.Listener {
        @Override
        public void writable() {
            writes.turn();
        }

        @Override
        public void readComplete() {
            writes.readComplete(0);
        }

        @Override
        public long bytesReceived() {
            return 0;
        }

        @Override
        public ByteBuf room() {
            return Unpooled.EMPTY_BUFFER;
        }

        @Override
        public void received() {}

        @Override
        public void receive(ByteBuf bytes) {}

        @Override
        public void closed(Throwable cause) {
            hasEnded = true;
        }

        @Override
        public void socketLost(CloseReason why) {}

        @Override
        public void resumed() {}
    }
}
