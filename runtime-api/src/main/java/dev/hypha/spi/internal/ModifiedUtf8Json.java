package dev.hypha.spi.internal;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.HexFormat;

/// Passes JSON on, with escapes in the place of the bytes that only Java's modified UTF-8 and CESU-8 have: two for the
/// character 0, and three for each half of an emoji. JNI and some databases write them, and Jackson refuses them from
/// 2.23 on, even in fields that it skips.
public final class ModifiedUtf8Json extends InputStream {
    private static final byte BEGINS_ZERO = (byte) 0xC0;
    private static final byte BEGINS_SURROGATE = (byte) 0xED;
    private static final int PIECE_BYTES = 8_192;
    private static final int CONTINUATIONS_MAX = 2;

    private final PushbackInputStream in;
    private final byte[] piece = new byte[PIECE_BYTES + CONTINUATIONS_MAX];
    private ByteArrayInputStream ready = new ByteArrayInputStream(new byte[0]);

    public ModifiedUtf8Json(InputStream json) {
        this.in = new PushbackInputStream(json);
    }

    /// The same for bytes in memory.
    public static byte[] escaped(byte[] json, int from, int to) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(to - from);
        int copied = from;
        for (int at = from; at < to - 1; at++) {
            int length = lengthAt(json, at, to);
            if (length > 0) {
                char value = length == 2 ? 0 : (char) (0xD000 | (json[at + 1] & 0x3F) << 6 | (json[at + 2] & 0x3F));
                out.write(json, copied, at - copied);
                out.writeBytes(("\\u" + HexFormat.of().toHexDigits(value)).getBytes(US_ASCII));
                copied = at + length;
            }
        }
        out.write(json, copied, to - copied);
        return out.toByteArray();
    }

    /// Returns 0 if no such sequence begins there.
    private static int lengthAt(byte[] json, int at, int to) {
        if (json[at] == BEGINS_ZERO) {
            return json[at + 1] == (byte) 0x80 ? 2 : 0;
        }
        return json[at] == BEGINS_SURROGATE && at + 2 < to && (json[at + 1] & 0xE0) == 0xA0 && continues(json[at + 2])
                ? 3
                : 0;
    }

    private static boolean continues(int value) {
        return (value & 0xC0) == 0x80;
    }

    @Override
    public int read() throws IOException {
        return filled().read();
    }

    @Override
    public int read(byte[] bytes, int from, int most) throws IOException {
        return most == 0 ? 0 : filled().read(bytes, from, most);
    }

    private ByteArrayInputStream filled() throws IOException {
        if (ready.available() == 0) {
            int count = in.read(piece, 0, PIECE_BYTES);
            ready = new ByteArrayInputStream(escaped(piece, 0, count < 0 ? 0 : endOfCharacter(count)));
        }
        return ready;
    }

    /// Lengthens the piece, so that its end cuts no sequence.
    private int endOfCharacter(int count) throws IOException {
        int end = count;
        while (end > 0 && end < count + CONTINUATIONS_MAX && piece[end - 1] < 0) {
            int next = in.read();
            if (next < 0) {
                break;
            } else if (!continues(next)) {
                in.unread(next);
                break;
            }
            piece[end++] = (byte) next;
        }
        return end;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
