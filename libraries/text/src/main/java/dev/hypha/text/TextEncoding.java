package dev.hypha.text;

import dev.hypha.spi.internal.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;

/// Converts the characters of a file to UTF-8. Files in ASCII or UTF-8 are passed on without change, and so are all
/// other encodings that include ASCII, unless the user has set the encoding.
final class TextEncoding {
    private static final int SAMPLE = 1 << 12;

    private TextEncoding() {}

    /// Returns the text without its byte order mark.
    ///
    /// @param file the name for error messages
    /// @param in the unpacked bytes
    /// @param chosen the encoding, if the user has set it
    static InputStream utf8(Path file, InputStream in, Optional<Charset> chosen) throws IOException {
        byte[] sample = in.readNBytes(SAMPLE);
        TextStart start = detect(file, sample, chosen);
        return recoded(
                new ByteArrayInputStream(sample, start.offset(), sample.length - start.offset()), in, start.encoding());
    }

    /// Determines the encoding from the first bytes.
    static TextStart detect(Path file, byte[] sample, Optional<Charset> chosen) {
        Optional<TextFiles.Encoding> marked = TextFiles.byMark(sample);
        if (marked.isPresent()) {
            return new TextStart(marked.get().charset(), marked.get().markLength());
        }
        // These names do not determine the order of bytes.
        Optional<Charset> exact = chosen.filter(each -> !each.name().matches("UTF-(16|32)"));
        Charset charset = exact.or(() -> wide(file, sample)).or(() -> chosen).orElse(StandardCharsets.UTF_8);
        return new TextStart(charset, 0);
    }

    private static InputStream recoded(InputStream begin, InputStream rest, Charset charset) {
        InputStream all = new SequenceInputStream(begin, rest);
        boolean isUtf8 = charset.equals(StandardCharsets.UTF_8) || charset.equals(StandardCharsets.US_ASCII);
        return isUtf8 ? all : new Recoded(new InputStreamReader(all, charset.newDecoder()));
    }

    /// Detects UTF-16 or UTF-32 without a mark.
    private static Optional<Charset> wide(Path file, byte[] sample) {
        if (hasOnlyStrayZeros(sample)) {
            return Optional.empty();
        }
        Optional<Charset> wide = TextFiles.byZeros(sample);
        if (wide.isEmpty() && IntStream.range(0, sample.length).anyMatch(each -> sample[each] == 0)) {
            throw new TextException(
                    file + " has zero bytes, which texts do not have; is it the right file, and complete? If it is"
                            + " text, set its encoding with the option 'encoding', such as UTF-16");
        }
        return wide;
    }

    /// Whether a text has one byte for each ASCII character, with some zeros such as programs in C leave in a field.
    /// A wide text has few zeros too if it is Chinese, say, but it has one beside each line end, and is no UTF-8.
    private static boolean hasOnlyStrayZeros(byte[] sample) {
        int zeros = 0;
        int narrowEnds = 0;
        int wideEnds = 0;
        for (int at = 0; at < sample.length; at++) {
            byte each = sample[at];
            if (each == 0) {
                zeros++;
            } else if (each == '\n' || each == '\r') {
                if ((at > 0 && sample[at - 1] == 0) || (at + 1 < sample.length && sample[at + 1] == 0)) {
                    wideEnds++;
                } else {
                    narrowEnds++;
                }
            } else if (each > 0 && each < ' ' && each != '\t') {
                return false;
            }
        }
        return (narrowEnds > 0 && wideEnds == 0 && zeros * 4 < sample.length)
                || (zeros * 8 < sample.length && isUtf8(sample));
    }

    /// Allows for a character that is cut off at the end.
    private static boolean isUtf8(byte[] sample) {
        return !StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(sample), CharBuffer.allocate(sample.length), false)
                .isError();
    }

    /// A stream of characters as UTF-8.
    private static final class Recoded extends InputStream {
        private final Reader reader;
        private final char[] characters = new char[1 << 13];
        private int kept;
        private byte[] bytes = {};
        private int at;

        Recoded(Reader reader) {
            this.reader = reader;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            while (at == bytes.length) {
                int read = reader.read(characters, kept, characters.length - kept);
                if (read < 0) {
                    return -1;
                }
                int limit = kept + read;
                // The first half of a pair waits for the second.
                kept = Character.isHighSurrogate(characters[limit - 1]) ? 1 : 0;
                bytes = new String(characters, 0, limit - kept).getBytes(StandardCharsets.UTF_8);
                characters[0] = characters[limit - 1];
                at = 0;
            }
            int some = Math.min(length, bytes.length - at);
            System.arraycopy(bytes, at, into, offset, some);
            at += some;
            return some;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public void close() throws IOException {
            reader.close();
        }
    }
}
