package dev.hypha.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Converts the characters of a file to UTF-8. Files in ASCII or UTF-8 are passed on without change, and so are all
/// other encodings that include ASCII, unless the user has set the encoding.
final class TextEncoding {
    private static final int SAMPLE = 1 << 12;

    private static final String MARK = "\uFEFF";

    /// The encodings that may begin with a byte order mark. Those with longer marks come first, because the mark of
    /// UTF-32 begins like that of UTF-16.
    private static final List<Charset> MARKED = List.of(
            StandardCharsets.UTF_32LE,
            StandardCharsets.UTF_32BE,
            StandardCharsets.UTF_8,
            StandardCharsets.UTF_16LE,
            StandardCharsets.UTF_16BE);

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
        for (Charset each : MARKED) {
            byte[] mark = MARK.getBytes(each);
            if (Arrays.mismatch(mark, sample) >= mark.length || Arrays.equals(mark, sample)) {
                return new TextStart(each, mark.length);
            }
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

    /// Detects UTF-16 or UTF-32 without a mark. In these encodings, digits, separators and line ends have zero
    /// bytes, always at the same positions of each two or four bytes. Other texts have no zero bytes.
    private static Optional<Charset> wide(Path file, byte[] sample) {
        int[] zeros = new int[4];
        for (int each = 0; each < sample.length; each++) {
            if (sample[each] == 0) {
                zeros[each % 4]++;
            }
        }
        int even = zeros[0] + zeros[2];
        int odd = zeros[1] + zeros[3];
        int quarter = sample.length / 4;
        if (even + odd == 0) {
            return Optional.empty();
        } else if (quarter > 0 && zeros[1] + zeros[2] >= 2 * quarter && zeros[0] < quarter && zeros[3] >= quarter) {
            return Optional.of(StandardCharsets.UTF_32LE);
        } else if (quarter > 0 && zeros[1] + zeros[2] >= 2 * quarter && zeros[3] < quarter && zeros[0] >= quarter) {
            return Optional.of(StandardCharsets.UTF_32BE);
        } else if (odd > 10 * even) {
            return Optional.of(StandardCharsets.UTF_16LE);
        } else if (even > 10 * odd) {
            return Optional.of(StandardCharsets.UTF_16BE);
        }
        throw new TextException(
                file + " has zero bytes, which texts do not have; is it the right file, and complete? If it is"
                        + " text, set its encoding with the option 'encoding', such as UTF-16");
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
