package dev.hypha.bench.calls;

import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.channel.ChannelHandlerContext;
import hypha.shaded.io.netty.handler.codec.ByteToMessageDecoder;
import hypha.shaded.io.netty.util.internal.PlatformDependent;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Divides a connection into frames that begin with their length. It gathers what is sent in one buffer, and flushes
/// once for each batch.
abstract class BatchingConnection extends ByteToMessageDecoder {
    private static final int BATCH_BYTES = 32 << 10;

    /// What is sent.
    interface Message {
        /// Writes itself to [BatchingConnection#room], on the event loop.
        void writeTo(BatchingConnection out);
    }

    private final Queue<Message> queue = PlatformDependent.newMpscQueue();
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private @Nullable ChannelHandlerContext context;
    private @Nullable ByteBuf batch;
    private boolean isReading;

    /// Handles a frame without its length.
    abstract void onFrame(ByteBuf in, int from, int to);

    @Override
    public final void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    private ChannelHandlerContext context() {
        return Objects.requireNonNull(context);
    }

    /// Any thread may send.
    final void send(Message message) {
        if (context().executor().inEventLoop()) {
            message.writeTo(this);
            if (!isReading) {
                flush();
            }
        } else {
            queue.add(message);
            if (!isScheduled.get() && isScheduled.compareAndSet(false, true)) {
                context().executor().execute(this::sendQueued);
            }
        }
    }

    private void sendQueued() {
        isScheduled.set(false);
        for (@Nullable Message next = queue.poll(); next != null; next = queue.poll()) {
            next.writeTo(this);
        }
        flush();
    }

    /// The buffer of the batch, with so many bytes free.
    final ByteBuf room(int bytes) {
        if (batch != null && batch.maxWritableBytes() < bytes) {
            var _ = context().write(batch, context().voidPromise());
            batch = null;
        }
        if (batch == null) {
            int size = bytes > BATCH_BYTES / 2 ? bytes : BATCH_BYTES;
            batch = context().alloc().directBuffer(size, size);
        }
        return batch;
    }

    private void flush() {
        if (batch != null) {
            var _ = context().writeAndFlush(batch, context().voidPromise());
            batch = null;
        }
    }

    @Override
    protected final void decode(ChannelHandlerContext channel, ByteBuf in, List<Object> out) {
        isReading = true;
        while (in.readableBytes() >= Integer.BYTES) {
            int from = in.readerIndex() + Integer.BYTES;
            int to = from + in.getInt(in.readerIndex());
            if (to > in.writerIndex()) {
                in.ensureWritable(to - in.writerIndex()); // at once, not by doubling
                return;
            }
            onFrame(in, from, to);
            in.readerIndex(to);
        }
    }

    @Override
    public final void channelReadComplete(ChannelHandlerContext channel) throws Exception {
        isReading = false;
        flush();
        super.channelReadComplete(channel);
    }

    /// The other JVM is killed at the end.
    @Override
    public final void exceptionCaught(ChannelHandlerContext channel, Throwable cause) {
        var _ = channel.close();
    }
}
