package dev.hypha.cli.internal.run.keeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;

/// Splits what arrives on a carrier into notes, packets, and what others have printed. It reads ahead.
final class CarrierReader {
    private static final int FIRST_BYTES = 4 * Packet.DATA_MAX;

    /// An assignment has all properties of a program.
    private static final int LINE_BYTES_MAX = 16 << 20;

    private final InputStream in;
    private final Consumer<Packet> packets;
    private byte[] buffer = new byte[FIRST_BYTES];
    private int start;
    private int end;

    CarrierReader(InputStream in, Consumer<Packet> packets) {
        this.in = in;
        this.packets = packets;
    }

    /// Returns the next note that is whole, and hands over the packets before it.
    ///
    /// @param others gets the lines that are neither
    /// @throws EOFException if there is none
    Note next(OutputStream others) throws IOException {
        while (true) {
            int lineEnd = awaitLine(others);
            int lineStart = start;
            start = Math.min(lineEnd + 1, end);
            if (Packet.beginsAt(buffer, lineStart, lineEnd)) {
                Packet.read(buffer, lineStart, lineEnd).ifPresent(packets);
            } else if (lineEnd > lineStart) {
                Optional<Note> note = Note.inLine(new String(buffer, lineStart, lineEnd - lineStart, UTF_8), others);
                if (note.isPresent()) {
                    return note.get();
                }
            }
        }
    }

    /// Returns the index of the next line break, or the end of a line that is too long.
    private int awaitLine(OutputStream others) throws IOException {
        for (int length = 0; length < LINE_BYTES_MAX; ) {
            if (start + length == end) {
                fill(others);
            }
            int at = ByteSearch.indexOf(buffer, start + length, end, (byte) '\n', (byte) '\n');
            if (at < end) {
                return at;
            }
            length = end - start;
        }
        return end;
    }

    private void fill(OutputStream others) throws IOException {
        if (start > 0) {
            System.arraycopy(buffer, start, buffer, 0, end - start);
            end -= start;
            start = 0;
        } else if (end == buffer.length) {
            buffer = Arrays.copyOf(buffer, 2 * buffer.length);
        }
        int read = in.read(buffer, end, buffer.length - end);
        if (read < 0) {
            if (!Packet.beginsAt(buffer, 0, end)) {
                others.write(buffer, 0, end);
            }
            throw new EOFException("the carrier has ended");
        }
        end += read;
    }
}
