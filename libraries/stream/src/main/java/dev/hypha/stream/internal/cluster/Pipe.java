package dev.hypha.stream.internal.cluster;

import dev.hypha.ChannelAddress;
import dev.hypha.ChannelException;
import dev.hypha.ChannelReceiver;
import dev.hypha.ChannelSender;
import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import dev.hypha.jobs.internal.Threads;
import dev.hypha.stream.internal.data.Codec;
import dev.hypha.stream.internal.data.Codecs;
import dev.hypha.stream.internal.worker.ExecutionFailure;
import dev.hypha.stream.internal.worker.Round;
import dev.hypha.stream.internal.worker.WorkerLoop;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/// Messages of any length between two parties of an execution, over a channel in each direction. A thread receives them
/// as they come, so two parties that write at once do not wait for each other. The rounds bound how many arrive.
final class Pipe implements AutoCloseable {
    static final String DRIVER = "driver";
    static final Codec ROUNDS = Codecs.of(Round.class);
    static final Codec REPLIES = Codecs.of(WorkerLoop.Reply.class);

    private static final int FIRST_BYTES = 1 << 20;

    private final ChannelReceiver in;
    private final ChannelSender out;
    private final NodeId node;
    private final BlockingQueue<Supplier<byte[]>> arrived = new LinkedBlockingQueue<>();
    private final AtomicLong unread = new AtomicLong();
    private final Thread listener;

    /// Connects two parties.
    ///
    /// @param node the node of the other one
    Pipe(TaskContext task, String execution, Object self, Object other, NodeId node) {
        this.node = node;
        this.in = task.receive("stream/" + execution + "/" + other + "-" + self);
        this.out = task.send(new ChannelAddress(node, "stream/" + execution + "/" + self + "-" + other));
        this.listener = Thread.ofVirtual().name("stream-from-" + other).start(this::listen);
    }

    private void listen() {
        try {
            while (true) {
                byte[] message = read(ByteBuffer.wrap(read(Integer.BYTES)).getInt());
                unread.addAndGet(Integer.BYTES + (long) message.length);
                arrived.add(() -> message);
            }
        } catch (InterruptedException | RuntimeException | Error e) {
            arrived.add(new Supplier<>() {
                @Override
                public byte[] get() {
                    arrived.add(this); // so every later call fails too
                    throw lost(e);
                }
            });
        }
    }

    /// Memory grows with the bytes that arrive, not with the announced length.
    private byte[] read(int length) throws InterruptedException {
        byte[] bytes = new byte[Math.min(length, FIRST_BYTES)];
        for (int at = 0; at < length; ) {
            if (at == bytes.length) {
                bytes = Arrays.copyOf(bytes, (int) Math.min(length, 4L * at));
            }
            int read = in.read(ByteBuffer.wrap(bytes, at, bytes.length - at));
            if (read < 0) {
                throw new ChannelException("its task has ended");
            }
            at += read;
        }
        return bytes;
    }

    private ExecutionFailure lost(Throwable cause) {
        return new ExecutionFailure(
                ExecutionFailure.Cause.LOST, "the connection to node " + node + " is lost: " + cause.getMessage());
    }

    void send(byte[] message) throws InterruptedException {
        try {
            out.write(ByteBuffer.allocate(Integer.BYTES + message.length)
                    .putInt(message.length)
                    .put(message)
                    .flip());
        } catch (ChannelException e) {
            throw lost(e);
        }
    }

    byte[] receive() throws InterruptedException {
        byte[] message = arrived.take().get();
        unread.addAndGet(-(Integer.BYTES + (long) message.length));
        return message;
    }

    /// The bytes of the messages that wait for [#receive]. For any thread.
    long unread() {
        return unread.get();
    }

    @Override
    public void close() {
        Threads.end(List.of(listener));
        out.close();
        in.close();
    }
}
