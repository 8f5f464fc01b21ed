package dev.hypha.processes.internal.link;

import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// One end of a socket between a node and its child. One thread may read while another writes.
///
/// The channel does not block, because an interrupt would close one that does, and both ends are used by threads that
/// get interrupts.
public final class Link implements AutoCloseable {
    /// The JDK copies each piece into a native buffer, which its thread keeps.
    private static final int PIECE_BYTES = 128 << 10;

    /// Waking a thread takes longer than a small call. So after a message that came quickly, the reader spins briefly.
    private static final long QUICK_NANOS = 250_000;

    private static final long SPIN_NANOS = 50_000;

    private final SocketChannel channel;
    private final ValueCodec values;
    private final Selector readable = Selector.open();
    private final ByteBuffer received =
            ByteBuffer.allocate(PIECE_BYTES).order(ByteOrder.LITTLE_ENDIAN).flip();

    /// The message whose body is being filled.
    private @Nullable Message next;

    private boolean wasQuick;

    public Link(SocketChannel channel, ValueCodec values) throws IOException {
        this.channel = channel;
        this.values = values;
        channel.configureBlocking(false).register(readable, SelectionKey.OP_READ);
    }

    /// Writes the rest of a message. After an interrupt, it can be called again with the same buffer.
    public void write(ByteBuffer message) throws IOException, InterruptedException {
        if (writeWhatFits(message)) {
            return;
        }
        try (Selector writable = Selector.open()) {
            channel.register(writable, SelectionKey.OP_WRITE);
            while (!writeWhatFits(message)) {
                await(writable, Duration.ofSeconds(1));
            }
        }
    }

    private boolean writeWhatFits(ByteBuffer message) throws IOException {
        while (message.hasRemaining()) {
            int written = channel.write(message.slice(message.position(), Math.min(message.remaining(), PIECE_BYTES)));
            if (written == 0) {
                return false;
            }
            message.position(message.position() + written);
        }
        return true;
    }

    /// Waits for the next message.
    ///
    /// @param patience zero for no limit
    /// @return null if no byte has come in that time
    /// @throws IOException if the other process has ended
    public @Nullable Message poll(Duration patience) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        @Nullable Message whole = assemble();
        while (whole == null && (receive() || spin(begun) || await(readable, patience))) {
            whole = assemble();
        }
        wasQuick = System.nanoTime() - begun < QUICK_NANOS;
        return whole;
    }

    /// Reads what has arrived, and returns whether that is anything.
    private boolean receive() throws IOException {
        try {
            int count = channel.read(received.compact());
            if (count < 0) {
                throw new EOFException();
            }
            return count > 0;
        } finally {
            received.flip();
        }
    }

    /// Returns whether to look again without sleeping.
    @SuppressWarnings("ThreadPriorityCheck") // the other process may need this very processor to answer
    private boolean spin(long begunNanos) {
        if (!wasQuick || System.nanoTime() - begunNanos > SPIN_NANOS) {
            return false;
        }
        if (!Thread.currentThread().isVirtual()) {
            Thread.yield();
        }
        return true;
    }

    /// Waits for the next message, and discards interrupts.
    public Message take() throws IOException {
        while (true) {
            try {
                @Nullable Message message = poll(Duration.ZERO);
                if (message != null) {
                    boolean unusedFlag = Thread.interrupted();
                    return message;
                }
            } catch (InterruptedException e) {
                // It was meant for a function that has returned.
            }
        }
    }

    private @Nullable Message assemble() throws IOException {
        if (next == null) {
            if (received.remaining() < MessageWriter.HEADER_BYTES) {
                return null;
            }
            next = readHeader();
        }
        Message message = next;
        ByteBuffer body = message.body().buffer();
        int count = Math.min(body.remaining(), received.remaining());
        body.put(received.array(), received.position(), count);
        received.position(received.position() + count);
        if (body.hasRemaining()) {
            return null;
        }
        body.flip();
        next = null;
        return message;
    }

    private Message readHeader() throws IOException {
        int length = received.getInt();
        int kind = Byte.toUnsignedInt(received.get());
        if (length < 0 || kind >= MessageWriter.KINDS.size()) {
            throw new IOException("a message of the kind " + kind + " claims " + length + " bytes");
        }
        return new Message(MessageWriter.KINDS.get(kind), new WireReader(values, ByteBuffer.allocate(length)));
    }

    /// Returns whether the channel of a selector has become ready in time.
    public static boolean await(Selector selector, Duration patience) throws IOException, InterruptedException {
        try {
            boolean isReady = selector.select(_ -> {}, patience.toMillis()) > 0;
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            return isReady;
        } catch (ClosedSelectorException e) {
            throw new IOException("the link is closed", e);
        }
    }

    @Override
    public void close() {
        try (channel) {
            readable.close();
        } catch (IOException e) {
            // Nothing was left to write.
        }
    }
}
