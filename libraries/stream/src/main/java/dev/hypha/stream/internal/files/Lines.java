package dev.hypha.stream.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Optional;

/// Finds the ends of lines and rows in bytes that are not decoded yet, so that offsets are those of the file.
public final class Lines {
    /// A line of this many bytes is broken.
    public static final int LENGTH_MAX = 4 << 20;

    /// How many bytes of such a line, or of a file that is no text, are set aside.
    public static final int SAMPLE = 4096;

    public static final String TOO_LONG = "it has no line end within 4 MiB; only its first 4 KiB are kept";
    public static final Lines PLAIN = new Lines(UTF_8);

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private final Charset encoding;
    private final boolean isUtf8;
    private final boolean isLittleEndian;

    /// The bytes of a line feed.
    final int width;

    Lines(Charset encoding) {
        this.encoding = encoding;
        isUtf8 = encoding.equals(UTF_8);
        byte[] two = "\n\n".getBytes(encoding);
        width = two.length - "\n".getBytes(encoding).length;
        isLittleEndian = two[two.length - 1] == 0;
    }

    /// Whether line ends have the codes of ASCII in an encoding.
    public static boolean supports(Charset encoding) {
        return encoding.canEncode() && new String("\n".getBytes(encoding), UTF_8).contains("\n");
    }

    int unit(byte[] bytes, int at) {
        int unit = 0;
        for (int each = 0; each < width; each++) {
            unit = (unit << 8) | (bytes[at + (isLittleEndian ? width - 1 - each : each)] & 0xFF);
        }
        return unit;
    }

    /// Where a line begins: after the LF at a position, if it belongs to a CR before it.
    public int begin(byte[] bytes, int at, int to) {
        boolean isPair = at >= width && at + width <= to && unit(bytes, at) == '\n' && unit(bytes, at - width) == '\r';
        return isPair ? at + width : at;
    }

    /// The position of the next CR or LF, or `to`.
    public int end(byte[] bytes, int from, int to) {
        if (width == 1) {
            return endOr('\n', bytes, from, to);
        }
        for (int at = from; at + width <= to; at += width) {
            if (isEnd(unit(bytes, at))) {
                return at;
            }
        }
        return to;
    }

    /// The position of the next CR, LF or other byte, or `to`. It looks at eight bytes at a time.
    private static int endOr(char other, byte[] bytes, int from, int to) {
        int at = from;
        for (; at + Long.BYTES <= to; at += Long.BYTES) {
            long word = (long) WORDS.get(bytes, at);
            long found = matches(word, '\n') | matches(word, '\r') | matches(word, other);
            if (found != 0) {
                return at + Long.numberOfTrailingZeros(found) / Byte.SIZE;
            }
        }
        while (at < to && !isEnd(bytes[at]) && bytes[at] != other) {
            at++;
        }
        return at;
    }

    /// Sets the high bit of the first byte that is equal to a character, and of none before it.
    private static long matches(long word, char wanted) {
        long difference = word ^ (ONES * wanted);
        return (difference - ONES) & ~difference & HIGH_BITS;
    }

    private static boolean isEnd(int unit) {
        return unit == '\n' || unit == '\r';
    }

    /// As [#end], but passes over line ends in quotes. A row with a stray quote ends with its first line, so that
    /// it does not take good rows with it.
    int rowEnd(byte[] bytes, int from, int to, char separator, boolean isAll) {
        if (width == 1) {
            int first = endOr('"', bytes, from, to);
            if (first == to || bytes[first] != '"') {
                return first;
            }
        }
        Field field = Field.NEW;
        for (int at = from; at + width <= to; at += width) {
            int unit = unit(bytes, at);
            if (field == Field.QUOTED) {
                field = unit == '"' ? Field.CLOSED : field;
            } else if (isEnd(unit)) {
                return at;
            } else if (unit == separator || (separator == ' ' && unit == '\t')) {
                field = Field.NEW;
            } else if (unit == '"' && field != Field.BARE) {
                field = Field.QUOTED;
            } else if (unit != ' ' && unit != '\t') {
                if (field == Field.CLOSED) {
                    return end(bytes, from, to);
                }
                field = Field.BARE;
            }
        }
        return isAll && field == Field.QUOTED ? end(bytes, from, to) : to;
    }

    private enum Field {
        NEW,
        BARE,
        QUOTED,
        CLOSED
    }

    /// A line as UTF-8, where a wrong letter does no harm.
    byte[] lenient(byte[] bytes, int from, int to) {
        return new String(bytes, from, to - from, encoding).getBytes(UTF_8);
    }

    private static boolean isAscii(byte[] bytes, int from, int to) {
        long bits = 0;
        int at = from;
        for (; at + Long.BYTES <= to; at += Long.BYTES) {
            bits |= (long) WORDS.get(bytes, at);
        }
        for (; at < to; at++) {
            bits |= bytes[at];
        }
        return (bits & HIGH_BITS) == 0;
    }

    /// Reads the event of a line.
    ///
    /// @throws IllegalArgumentException if the line is broken
    public <T> Optional<T> decode(byte[] bytes, int from, int to, LineDecoder<T> decoder) {
        if (isUtf8 && isAscii(bytes, from, to)) {
            return decoder.decode(bytes, from, to - from);
        }
        try {
            byte[] line = encoding.newDecoder()
                    .decode(ByteBuffer.wrap(bytes, from, to - from))
                    .toString()
                    .getBytes(UTF_8);
            return decoder.decode(line, 0, line.length);
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(
                    "it is not valid " + encoding + "; for files, set the option 'encoding', such as windows-1252", e);
        }
    }
}
