package dev.hypha.transport.internal;

import dev.hypha.codec.CatalogueSet;
import dev.hypha.codec.ForyCodec;
import dev.hypha.security.PeerEvidence;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;
import dev.hypha.transport.TransportOptions;
import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.PooledByteBufAllocator;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import org.openjdk.jcstress.infra.results.III_Result;

/// A link with its [WriteQueue], for [WriteQueueRaces]. It takes all bytes, and leaves tasks for the event loop until
/// the
/// race is over. The counters are plain, so that they add no order between the threads.
final class RacedLink implements Link {
    private static final ForyCodec CODEC = new ForyCodec(CatalogueSet.of());
    private static final TransportOptions OPTIONS =
            TransportOptions.builder().directWrites(true).build();
    private static final CloseReason REASON = new CloseReason(CloseReason.Kind.LOCAL, "closed by the test");
    private static final int SPINS_MAX = 32;

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final SendCredit credit = new SendCredit();
    private final BatchWriter writer = new BatchWriter(PooledByteBufAllocator.DEFAULT, CODEC, OPTIONS.chunkBytes());
    private int written;
    private int dropped;
    private int ends;
    private Thread loop;
    private final WriteQueue queue = new WriteQueue(this, writer, credit, OPTIONS, new Traffic(), () -> ends++);

    static RacedLink withCredit() {
        RacedLink link = new RacedLink();
        link.credit.grant(OPTIONS.windowBytes());
        return link;
    }

    /// Without it, one thread would always meet the same step of the other.
    private static void delay() {
        for (int left = ThreadLocalRandom.current().nextInt(SPINS_MAX); left > 0; left--) {
            Thread.onSpinWait();
        }
    }

    void send() {
        delay();
        queue.add(new OutgoingFrame() {
            @Override
            public void writeTo(FrameWriter out) {
                out.begin(FrameType.SPAWN, 0, 1);
                written++;
            }

            @Override
            public void dropped(CloseReason reason) {
                dropped++;
            }
        });
    }

    void grant() {
        loop = Thread.currentThread();
        delay();
        queue.readStarted();
        credit.grant(OPTIONS.windowBytes());
        queue.readComplete(1);
    }

    /// Runs what was left to the event loop, and frees the buffers.
    void report(III_Result result) {
        loop = Thread.currentThread();
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
        result.r1 = written;
        result.r2 = dropped;
        result.r3 = ends;
        writer.close();
    }

    @Override
    public void close() {
        loop = Thread.currentThread();
        delay();
        queue.closed(REASON);
    }

    @Override
    public boolean inEventLoop() {
        return Thread.currentThread().equals(loop);
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public void schedule(Runnable task, Duration delay) {
        tasks.add(task);
    }

    @Override
    public void write(ByteBuf bytes) {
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
        return to - from;
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void release() {}

    @Override
    public PeerEvidence evidence() {
        throw new AssertionError("a queue does not ask for its peer");
    }

    @Override
    public String address() {
        return "raced";
    }
}
