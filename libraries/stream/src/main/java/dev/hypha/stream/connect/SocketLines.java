package dev.hypha.stream.connect;

import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.stream.Broken;
import dev.hypha.stream.internal.files.LineDecoder;
import dev.hypha.stream.internal.files.Lines;
import dev.hypha.stream.spi.Emitter;
import dev.hypha.stream.spi.Source;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/// The lines of a socket. A thread of its own connects and receives, so that the worker never waits for the network.
final class SocketLines<T> implements Source.Partition<T> {
    private static final int CHUNK = 1 << 15;
    private static final int CHUNKS_MAX = 256;
    private static final long PAUSE_MIN = 50;
    private static final long PAUSE_MAX = 5000;

    private final SocketPeer peer;
    private final LineDecoder<T> decoder;
    private final BackgroundLoop receiver;
    private long pause = PAUSE_MIN;

    /// An empty chunk is the end of a connection.
    private final BlockingQueue<byte[]> chunks = new ArrayBlockingQueue<>(CHUNKS_MAX);

    private volatile String trouble = "not connected yet";
    private volatile boolean hasConnected;

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private long number = 1;
    private boolean isAfterReturn;
    private boolean isTooLong;

    SocketLines(SocketPeer peer, LineDecoder<T> decoder) {
        this.peer = peer;
        this.decoder = decoder;
        receiver = new BackgroundLoop("hypha-stream-socket", this::receive).start();
    }

    private Duration receive() throws InterruptedException {
        ByteBuffer buffer = ByteBuffer.allocate(CHUNK);
        try (SocketChannel channel = peer.connect()) {
            hasConnected = true;
            trouble = "";
            while (channel.read(buffer.clear()) > 0) {
                chunks.put(Arrays.copyOf(buffer.array(), buffer.position()));
                pause = PAUSE_MIN;
            }
            trouble = "the server has closed the connection";
        } catch (IOException e) {
            trouble = String.valueOf(e.getMessage());
        } finally {
            chunks.put(new byte[0]); // also after an unexpected failure, or half a line would join the next one
        }
        Duration next = Duration.ofMillis(pause);
        pause = Math.min(PAUSE_MAX, 2 * pause);
        return next;
    }

    @Override
    public String id() {
        return "socket";
    }

    @Override
    public String name() {
        String why = trouble;
        return peer.name() + (why.isEmpty() ? "" : " (" + why + ")");
    }

    /// A server that has gone counts as silent, so that the windows of its last events close.
    @Override
    public Source.Supply read(Emitter<T> out) {
        byte[] chunk = chunks.poll();
        if (chunk != null && chunk.length == 0) {
            endConnection(out);
        } else if (chunk != null) {
            split(chunk, out);
        }
        if (!chunks.isEmpty()) {
            return Source.Supply.MORE;
        }
        return hasConnected ? Source.Supply.CAUGHT_UP : Source.Supply.UNAVAILABLE;
    }

    private void split(byte[] chunk, Emitter<T> out) {
        int at = isAfterReturn && chunk[0] == '\n' ? 1 : 0;
        while (at < chunk.length) {
            int end = Lines.PLAIN.end(chunk, at, chunk.length);
            line.write(chunk, at, isTooLong ? 0 : end - at);
            if (line.size() >= Lines.LENGTH_MAX) {
                broken(Lines.TOO_LONG, Arrays.copyOf(take(), Lines.SAMPLE), out);
                isTooLong = true;
            }
            if (end < chunk.length) {
                if (!isTooLong) {
                    emit(take(), out);
                }
                isTooLong = false;
                number++;
            }
            at = Lines.PLAIN.begin(chunk, end + 1, chunk.length);
        }
        isAfterReturn = chunk[chunk.length - 1] == '\r';
    }

    private void endConnection(Emitter<T> out) {
        byte[] rest = take();
        if (decoder.isWhole(rest)) {
            emit(rest, out);
        } else if (rest.length > 0) {
            broken("the connection ended within the line", rest, out);
        }
        number = 1;
        isAfterReturn = false;
        isTooLong = false;
    }

    private byte[] take() {
        byte[] bytes = line.toByteArray();
        line.reset();
        return bytes;
    }

    private void emit(byte[] bytes, Emitter<T> out) {
        Optional<T> event = Optional.empty();
        try {
            event = Lines.PLAIN.decode(bytes, 0, bytes.length, decoder);
        } catch (IllegalArgumentException e) {
            broken(String.valueOf(e.getMessage()), bytes, out);
        }
        event.ifPresent(out::emit);
    }

    private void broken(String reason, byte[] bytes, Emitter<T> out) {
        out.broken(Broken.of("line " + number + " from " + peer.name(), reason, bytes));
    }

    void close() {
        receiver.close();
        chunks.clear();
    }
}
