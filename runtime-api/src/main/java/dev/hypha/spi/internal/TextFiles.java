package dev.hypha.spi.internal;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Reads small text files as editors and shells save them: in UTF-8, UTF-16 or UTF-32, with or without a byte order
/// mark. Some editors put a mark before UTF-8, and PowerShell 5 writes redirected output as UTF-16.
public final class TextFiles {
    private static final String MARK = "\uFEFF";

    /// Longer marks come first, because the mark of UTF-32 begins like that of UTF-16.
    private static final List<Charset> MARKED = List.of(UTF_32LE, UTF_32BE, UTF_8, UTF_16LE, UTF_16BE);

    private TextFiles() {}

    /// How a text is encoded.
    ///
    /// @param markLength the bytes of its byte order mark, or 0
    public record Encoding(Charset charset, int markLength) {
        /// Returns the bytes after the mark.
        public ByteBuffer content(byte[] bytes) {
            return ByteBuffer.wrap(bytes, markLength, bytes.length - markLength);
        }
    }

    /// Returns the text of a file, without a mark.
    ///
    /// @throws CharacterCodingException if it has another encoding
    public static String read(Path file) throws IOException {
        return decode(Files.readAllBytes(file));
    }

    /// Returns the text without a mark.
    ///
    /// @throws CharacterCodingException if it has another encoding
    public static String decode(byte[] bytes) throws CharacterCodingException {
        Encoding encoding = encoding(bytes);
        return encoding.charset().newDecoder().decode(encoding.content(bytes)).toString();
    }

    /// Returns the text in UTF-8 without a mark, and refuses nothing. It is for files whose content is ASCII, and whose
    /// comments may be in any encoding.
    ///
    /// @return the same array if nothing had to be changed
    public static byte[] utf8(byte[] bytes) {
        Encoding encoding = encoding(bytes);
        int start = encoding.markLength();
        if (!encoding.charset().equals(UTF_8)) {
            return new String(bytes, start, bytes.length - start, encoding.charset()).getBytes(UTF_8);
        }
        return start == 0 ? bytes : Arrays.copyOfRange(bytes, start, bytes.length);
    }

    /// Determines the encoding of a whole text. It is UTF-8 unless something shows another one.
    public static Encoding encoding(byte[] bytes) {
        return byMark(bytes).orElseGet(() -> new Encoding(withoutMark(bytes), 0));
    }

    private static Charset withoutMark(byte[] bytes) {
        if (bytes.length >= 2 && (bytes[0] == 0 || bytes[1] == 0)) {
            return byZeros(bytes).orElse(bytes[0] == 0 ? UTF_16BE : UTF_16LE);
        }
        // A stray zero in a later line, as programs in C leave at the end, does not make a text UTF-16.
        return bytes.length % 2 != 0 || beginsWithUtf8Line(bytes)
                ? UTF_8
                : byZeros(bytes).orElse(UTF_8);
    }

    private static boolean beginsWithUtf8Line(byte[] bytes) {
        int end = 0;
        for (; end < bytes.length && bytes[end] != '\n' && bytes[end] != '\r'; end++) {
            if (bytes[end] >= 0 && bytes[end] < ' ' && bytes[end] != '\t') {
                return false;
            }
        }
        char[] line = new char[end];
        try {
            return !UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(bytes, 0, end), CharBuffer.wrap(line), true)
                    .isError();
        } finally {
            Arrays.fill(line, '\0'); // it may be a passphrase
        }
    }

    /// Returns the encoding that a byte order mark at the start of a text shows.
    public static Optional<Encoding> byMark(byte[] start) {
        for (Charset each : MARKED) {
            byte[] mark = MARK.getBytes(each);
            if (start.length >= mark.length && Arrays.equals(start, 0, mark.length, mark, 0, mark.length)) {
                return Optional.of(new Encoding(each, mark.length));
            }
        }
        return Optional.empty();
    }

    /// Detects UTF-16 or UTF-32 without a mark. In these encodings, Latin letters, digits and line ends have zero
    /// bytes, always at the same positions of each two or four bytes.
    ///
    /// @return empty if the start of the text has no zeros, or has them anywhere
    public static Optional<Charset> byZeros(byte[] start) {
        long[] zeros = new long[4];
        for (int each = 0; each < start.length; each++) {
            if (start[each] == 0) {
                zeros[each % 4]++;
            }
        }
        long even = zeros[0] + zeros[2];
        long odd = zeros[1] + zeros[3];
        int units = start.length / 4;
        // The highest byte of UTF-32 is always zero, and the next one is too, except in emoji and rare scripts.
        if (zeros[3] >= units && 2 * zeros[2] >= units && zeros[0] < units) {
            return Optional.of(UTF_32LE);
        } else if (zeros[0] >= units && 2 * zeros[1] >= units && zeros[3] < units) {
            return Optional.of(UTF_32BE);
        } else if (odd > 10 * even) {
            return Optional.of(UTF_16LE);
        }
        return even > 10 * odd ? Optional.of(UTF_16BE) : Optional.empty();
    }
}
