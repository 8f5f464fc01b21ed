package dev.hypha.transport.internal;

import dev.hypha.security.PeerEvidence;
import dev.hypha.simulation.engine.Scheduler;
import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One end of a connection that behaves like TCP: bytes arrive in order, late and in pieces, and a write may be
/// partial.
/// The other end need not learn that this one has broken.
///
/// It is in the transport's package because [Link] is not public.
@NullMarked
public final class SimulatedLink implements SocketLink {
    private static final byte[] END = new byte[0];

    private final Scheduler scheduler = Scheduler.current();
    private final SimulatedTransport owner;
    private FrameConnection connection;
    private final FrameTrace frames = new FrameTrace();
    private final FrameTrace arrivals = new FrameTrace();
    private final Queue<Segment> inbox = new ArrayDeque<>();
    private final int number;
    private SimulatedLink peer = this;
    private LinkReader reader;
    /// After how many more bytes that it reads this end breaks.
    private long bytesUntilBreak = Long.MAX_VALUE;
    private @Nullable Runnable whenDrained;
    private long inFlight;
    private boolean readIsDue;
    private boolean closed;
    private boolean toldClosed;
    private boolean silent;

    @SuppressWarnings("ArrayRecordComponent") // never compared, and nobody else has the array
    private record Segment(long dueNanos, byte[] bytes) {}

    SimulatedLink(SimulatedTransport owner, Setup setup, int number) {
        this.owner = owner;
        this.number = number;
        this.connection = new FrameConnection(this, setup);
        this.reader = connection.reader();
    }

    void openWith(SimulatedLink other) {
        peer = other;
        other.peer = this;
        execute(connection::opened);
        other.execute(other.connection::opened);
    }

    FrameConnection connection() {
        return connection;
    }

    /// Returns the other end.
    public SimulatedLink peer() {
        return peer;
    }

    /// Breaks this end. The other one notices when it writes, or, if this one is `silent`, only by its pings.
    public void breakOff(boolean silent) {
        this.silent = silent;
        end();
    }

    /// Breaks the socket when this end has read some more bytes, which may be in the middle of a frame.
    public void breakAfter(long bytes) {
        bytesUntilBreak = bytes;
    }

    @Override
    public void handOver(SocketLink home, LinkReader next, Runnable whenMoved) {
        reader = next;
        connection = ((SimulatedLink) home).connection;
        frames.lose();
        arrivals.lose();
        whenMoved.run();
    }

    /// Asks for a new connection, as after a change of certificates.
    public void renew() {
        later(connection.upkeep()::renew, 0);
    }

    private void send(byte[] bytes) {
        if (!closed) {
            inFlight += bytes.length;
            scheduler.trace().add(() -> "writes to " + address() + ": " + frames.describe(bytes));
            peer.deliver(bytes);
        }
    }

    private void deliver(byte[] bytes) {
        if (!closed) {
            inbox.add(new Segment(scheduler.nanos() + owner.network().delayNanos(), bytes));
            planRead();
        } else if (!silent && bytes.length > 0) {
            peer.deliver(END);
        }
    }

    private long nanosUntilDue(Segment segment) {
        return Math.max(segment.dueNanos, owner.network().heldUntil(peer.owner.node(), owner.node()))
                - scheduler.nanos();
    }

    private void planRead() {
        if (!readIsDue && !inbox.isEmpty()) {
            readIsDue = true;
            later(this::read, nanosUntilDue(inbox.element()));
        }
    }

    private void read() {
        boolean ends = false;
        while (!ends && !inbox.isEmpty() && nanosUntilDue(inbox.element()) <= 0) {
            byte[] bytes = inbox.remove().bytes;
            ends = bytes.length == 0;
            if (!ends) {
                scheduler.trace().add(() -> "reads from " + address() + ": " + arrivals.describe(bytes));
                peer.arrived(bytes.length);
                int count = (int) Math.min(bytes.length, bytesUntilBreak);
                bytesUntilBreak -= count;
                ends = bytesUntilBreak == 0;
                reader.receive(Unpooled.wrappedBuffer(bytes, 0, count));
            }
        }
        if (!toldClosed) {
            reader.readComplete();
        }
        readIsDue = false;
        if (ends) {
            close();
        }
        planRead();
    }

    private void arrived(long bytes) {
        inFlight -= bytes;
        Runnable waiting = whenDrained;
        if (waiting != null && (room() > 0 || closed)) {
            whenDrained = null;
            later(waiting, 0);
        }
    }

    private long room() {
        return Math.max(0, owner.network().socketBytes() - inFlight);
    }

    private void end() {
        if (!closed) {
            closed = true;
            scheduler.trace().add(() -> "the link of " + owner.node() + " to " + address() + " ends");
            inbox.clear();
            later(
                    () -> {
                        toldClosed = true;
                        owner.forget(this);
                        reader.closed(null);
                    },
                    0);
            arrived(0);
        }
    }

    private void later(Runnable task, long nanos) {
        if (!owner.loop().isShutdown()) {
            schedule(task, Duration.ofNanos(nanos));
        }
    }

    @Override
    public void write(ByteBuf bytes) {
        byte[] copy = new byte[bytes.readableBytes()];
        bytes.nioBuffer().get(copy);
        bytes.release();
        if (copy.length > 0) {
            send(copy);
        }
    }

    @Override
    public int writeNow(ByteBuffer bytes, int from, int to) {
        byte[] copy = new byte[(int) Math.min(to - from, room())];
        bytes.get(from, copy);
        if (copy.length > 0) {
            send(copy);
        }
        return copy.length;
    }

    @Override
    public boolean flush(Runnable task) {
        whenDrained = room() > 0 || closed ? null : task;
        return whenDrained == null;
    }

    @Override
    public void close() {
        if (!closed) {
            end();
            peer.deliver(END);
        }
    }

    @Override
    public boolean inEventLoop() {
        return owner.loop().isCurrent();
    }

    @Override
    public void execute(Runnable task) {
        schedule(task, Duration.ZERO);
    }

    @Override
    public void schedule(Runnable task, Duration delay) {
        var _ = owner.loop().schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public boolean canWriteNow() {
        return true;
    }

    @Override
    public boolean isOpen() {
        return !closed;
    }

    @Override
    public void release() {}

    @Override
    public PeerEvidence evidence() {
        return new PeerEvidence.SameProcess();
    }

    @Override
    public String address() {
        return peer.owner.node() + ":" + number;
    }
}
