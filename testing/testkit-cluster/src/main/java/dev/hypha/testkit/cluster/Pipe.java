package dev.hypha.testkit.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.SplittableRandom;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.random.RandomGenerator;

/// One direction of a connection: reads segments, delays each according to the [FaultPlan], and writes them in order.
/// A full pipe stops reading, so that a slow network slows down its sender.
final class Pipe {
    private static final int SEGMENT_BYTES = 16 * 1024;
    private static final int SEGMENTS_MAX = 64;
    private static final long RETRANSMIT_MILLIS = 200;
    private static final int LOSSES_MAX = 6;

    private final FaultPlan plan;
    private final LinkDirection direction;
    private final RandomGenerator random;
    private final BlockingQueue<Segment> underWay = new ArrayBlockingQueue<>(SEGMENTS_MAX);
    private volatile boolean ended;

    /// @param random determines which segments are lost
    Pipe(FaultPlan plan, LinkDirection direction, RandomGenerator random) {
        this.plan = plan;
        this.direction = direction;
        this.random = random;
    }

    /// Bytes that are being transferred. An empty segment means the end of the stream.
    private record Segment(ByteBuffer bytes, long sentNanos) {
        boolean isEnd() {
            return !bytes.hasRemaining();
        }
    }

    /// Whether the source has ended. The end may not have been written yet.
    boolean ended() {
        return ended;
    }

    /// Reads until the source ends. Runs on its own thread.
    void read(SocketChannel source) throws InterruptedException {
        while (!ended) {
            ByteBuffer bytes = ByteBuffer.allocate(SEGMENT_BYTES);
            try {
                ended = source.read(bytes) < 0;
            } catch (IOException e) {
                ended = true; // reset, or closed by the other direction: for the target both are the end
            }
            underWay.put(new Segment(bytes.flip(), System.nanoTime()));
        }
    }

    /// Writes until the end of the stream. Runs on its own thread. If the target is closed, writing stops; the
    /// sender notices this through the other direction, when that is open.
    ///
    /// @throws IOException if too many segments were lost, so that the connection breaks
    void write(SocketChannel target) throws IOException, InterruptedException {
        boolean gone = false;
        while (true) {
            Segment segment = underWay.take();
            retransmit();
            plan.awaitPassage(direction, segment.sentNanos());
            gone = gone || !written(segment, target);
            if (segment.isEnd()) {
                return;
            }
        }
    }

    private static boolean written(Segment segment, SocketChannel target) {
        try {
            if (segment.isEnd()) {
                target.shutdownOutput();
            }
            ByteBuffer bytes = segment.bytes().duplicate();
            while (bytes.hasRemaining()) {
                int unusedAsTheBufferKnows = target.write(bytes);
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /// Simulates a lost segment in a byte stream: it is sent again after a pause, which doubles each time, and
    /// all later ones wait.
    private void retransmit() throws IOException, InterruptedException {
        for (int losses = 0; random.nextDouble() < plan.dropRate(direction); losses++) {
            if (losses == LOSSES_MAX) {
                throw new IOException("a segment " + direction + " was lost " + LOSSES_MAX + " times in a row");
            }
            Thread.sleep(RETRANSMIT_MILLIS << losses);
        }
    }

    /// Creates the random numbers for one direction of a connection. They are the same in every run with the same
    /// seed.
    static RandomGenerator random(long seed, LinkDirection direction, int connection) {
        return new SplittableRandom(
                seed * 31 + (direction.from() + ">" + direction.to()).hashCode() * 17L + connection);
    }
}
