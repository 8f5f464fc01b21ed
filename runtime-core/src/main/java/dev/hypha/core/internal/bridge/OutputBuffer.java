package dev.hypha.core.internal.bridge;

import java.io.OutputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// What one worker has printed, on its way to a terminal. Writing never waits: lines beyond a rate, or beyond the
/// buffer's size, are dropped and counted. Thread safe.
public final class OutputBuffer {
    static final int LINES_MAX = 2_000;
    static final int LINE_BYTES_MAX = 4_000;
    static final int LINES_PER_SECOND = 200;

    private final LongSupplier nanos;
    private final List<String> lines = new ArrayList<>();
    private long dropped;
    private double allowance = LINES_MAX;
    private long allowedAtNanos;

    /// The lines that have waited, and the number of those that were dropped meanwhile.
    public record Printed(List<String> lines, long dropped) {}

    /// Creates an empty buffer.
    ///
    /// @param nanos the clock
    public OutputBuffer(LongSupplier nanos) {
        this.nanos = nanos;
        allowedAtNanos = nanos.getAsLong();
    }

    /// Returns a stream that adds its lines, and cuts long ones. Closing it adds an unfinished line.
    public OutputStream newStream(Charset charset) {
        return new LineStream(charset);
    }

    /// Empties the buffer.
    public synchronized Printed take() {
        Printed printed = new Printed(List.copyOf(lines), dropped);
        lines.clear();
        dropped = 0;
        return printed;
    }

    private synchronized void add(Supplier<String> line) {
        long now = nanos.getAsLong();
        allowance = Math.min(LINES_MAX, allowance + (now - allowedAtNanos) / 1e9 * LINES_PER_SECOND);
        allowedAtNanos = now;
        if (allowance >= 1 && lines.size() < LINES_MAX) {
            allowance--;
            lines.add(line.get());
        } else {
            dropped++;
        }
    }

    private final class LineStream extends OutputStream {
        private final Charset charset;
        private final byte[] line = new byte[LINE_BYTES_MAX];
        private int length;
        private boolean isCut;

        LineStream(Charset charset) {
            this.charset = charset;
        }

        @Override
        public void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int count) {
            for (int i = offset; i < offset + count; i++) {
                if (bytes[i] == '\n') {
                    endLine();
                } else if (length < line.length) {
                    line[length++] = bytes[i];
                } else {
                    isCut = true;
                }
            }
        }

        private void endLine() {
            add(() -> new String(line, 0, length, charset).stripTrailing() + (isCut ? " ..." : ""));
            length = 0;
            isCut = false;
        }

        @Override
        public synchronized void close() {
            if (length > 0) {
                endLine();
            }
        }
    }
}
