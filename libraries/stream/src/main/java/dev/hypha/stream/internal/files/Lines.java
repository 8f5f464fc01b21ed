package dev.hypha.stream.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.stream.internal.files.values.Words;
import java.nio.ByteBuffer;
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

    boolean isUtf8() {
        return isUtf8;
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

    /// Where the row after a row's end begins, or `to`.
    int after(byte[] bytes, int end, int to) {
        return end + width <= to && !isEnd(unit(bytes, end)) ? end : begin(bytes, Math.min(to, end + width), to);
    }

    /// The position of the next CR or LF, or `to`.
    public int end(byte[] bytes, int from, int to) {
        if (width == 1) {
            return Words.indexOf(bytes, from, to, '\n', '\r', '\n');
        }
        for (int at = from; at + width <= to; at += width) {
            if (isEnd(unit(bytes, at))) {
                return at;
            }
        }
        return to;
    }

    private static boolean isEnd(int unit) {
        return unit == '\n' || unit == '\r';
    }

    /// As [#end], but passes over line ends in quotes. A row with a stray quote ends with its first line, so that
    /// it does not take good rows with it.
    int rowEnd(byte[] bytes, int from, int to, char separator, boolean isAll) {
        if (width == 1) {
            int first = Words.indexOf(bytes, from, to, '\n', '\r', '"');
            if (first == to || bytes[first] != '"') {
                return first;
            }
        }
        Field field = Field.NEW;
        for (int at = from; at + width <= to; at += width) {
            int unit = unit(bytes, at);
            if (field == Field.QUOTED && unit != '"' && width == 1) {
                at = Words.indexOf(bytes, at, to, '"', '"', '"') - 1;
            } else if (field == Field.QUOTED) {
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

    /// Reads the event of a line.
    ///
    /// @throws IllegalArgumentException if the line is broken
    public <T> Optional<T> decode(byte[] bytes, int from, int to, LineDecoder<T> decoder) {
        if (isUtf8 && Words.isAscii(bytes, from, to)) {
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
