package dev.hypha.text;

import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Arrays;

/// How the text of a file begins, for readers that go by offsets in the file.
///
/// @param encoding the encoding of the characters
/// @param offset the length of the byte order mark, or 0
public record TextStart(Charset encoding, int offset) {
    /// Examines the first bytes of a file. Only four of them decide the encoding, so it stays the same while the
    /// file grows.
    ///
    /// @param file the name for error messages
    /// @param first 16 bytes or more, if the file has them
    /// @param format the known parts of its format
    /// @return the start
    /// @throws TextException if the file is compressed, or no text
    public static TextStart of(Path file, byte[] first, TextFormat format) {
        Packing.requirePlain(file, first);
        return TextEncoding.detect(file, Arrays.copyOf(first, Math.min(first.length, 4)), format.encoding());
    }
}
