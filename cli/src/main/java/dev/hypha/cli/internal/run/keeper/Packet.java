package dev.hypha.cli.internal.run.keeper;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32;

/// A part of a connection that travels in a [Tunnel]. It is one line between the notes, with its line breaks escaped.
/// So a farewell is found even behind half a packet, and `srun`, which passes on whole lines, holds nothing back.
///
/// @param stream the number of the connection on this carrier
/// @param position counts the bytes of one direction of that connection
@SuppressWarnings("ArrayRecordComponent") // never compared, and a copy would cost each byte
record Packet(Kind kind, int stream, long position, byte[] data) {
    static final int DATA_MAX = 32 * 1024;

    private static final byte[] MARK = "hypha-tunnel:".getBytes(US_ASCII);
    private static final int HEADER_BYTES = 1 + Integer.BYTES + Long.BYTES;
    private static final byte ESCAPE = 0x1b;

    /// The bit that is flipped in the byte behind an [#ESCAPE].
    private static final int FLIPPED = 0x40;

    enum Kind {
        /// The keeper is to connect to its worker. The data are the worker's address, a space and its port.
        OPEN,
        /// Bytes that begin at the position.
        DATA,
        /// The receiver has passed on all bytes before the position.
        CREDIT,
        /// The connection has ended.
        CLOSE
    }

    static Packet withoutData(Kind kind, int stream, long position) {
        return new Packet(kind, stream, position, new byte[0]);
    }

    /// Begins with a line break too, which ends whatever else the host has printed.
    void writeTo(OutputStream out) throws IOException {
        ByteBuffer body = ByteBuffer.allocate(HEADER_BYTES + data.length + Integer.BYTES);
        body.put(code(kind)).putInt(stream).putLong(position).put(data);
        body.putInt(checksum(body.array(), body.position()));
        byte[] bytes = body.array();
        byte[] line = new byte[MARK.length + 2 * bytes.length + 2];
        line[0] = '\n';
        System.arraycopy(MARK, 0, line, 1, MARK.length);
        int length = 1 + MARK.length;
        for (int at = 0; at < bytes.length; ) {
            int special = ByteSearch.indexOf(bytes, at, bytes.length, (byte) '\n', ESCAPE);
            System.arraycopy(bytes, at, line, length, special - at);
            length += special - at;
            if (special < bytes.length) {
                line[length++] = ESCAPE;
                line[length++] = (byte) (bytes[special] ^ FLIPPED);
            }
            at = special + 1;
        }
        line[length++] = '\n';
        out.write(line, 0, length);
    }

    private static byte code(Kind kind) {
        return switch (kind) {
            case OPEN -> 'O';
            case DATA -> 'D';
            case CREDIT -> 'R';
            case CLOSE -> 'C';
        };
    }

    static boolean beginsAt(byte[] line, int from, int to) {
        return to - from >= MARK.length && Arrays.equals(line, from, from + MARK.length, MARK, 0, MARK.length);
    }

    /// Reads a line at which a packet [begins][#beginsAt], without its line break.
    ///
    /// @return empty if it is cut off or damaged
    static Optional<Packet> read(byte[] line, int from, int to) {
        byte[] bytes = new byte[to - from];
        int length = 0;
        for (int at = from + MARK.length; at < to; ) {
            int escape = ByteSearch.indexOf(line, at, to, ESCAPE, ESCAPE);
            System.arraycopy(line, at, bytes, length, escape - at);
            length += escape - at;
            if (escape + 1 < to) {
                bytes[length++] = (byte) (line[escape + 1] ^ FLIPPED);
            }
            at = escape + 2;
        }
        int end = length - Integer.BYTES;
        ByteBuffer body = ByteBuffer.wrap(bytes);
        if (end < HEADER_BYTES || body.getInt(end) != checksum(bytes, end)) {
            return Optional.empty();
        }
        byte code = body.get();
        for (Kind each : Kind.values()) {
            if (code(each) == code) {
                return Optional.of(
                        new Packet(each, body.getInt(), body.getLong(), Arrays.copyOfRange(bytes, HEADER_BYTES, end)));
            }
        }
        return Optional.empty();
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32 sum = new CRC32();
        sum.update(bytes, 0, length);
        return (int) sum.getValue();
    }
}
