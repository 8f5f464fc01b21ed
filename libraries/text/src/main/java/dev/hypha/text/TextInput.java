package dev.hypha.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// Opens a text file for a reader that finds its rows itself, such as one of JSON.
public final class TextInput {
    private TextInput() {}

    /// Returns the text in UTF-8, unpacked and without a byte order mark.
    ///
    /// @param file the file
    /// @param format its encoding, if that is known
    /// @return bytes, which are not checked if the file has no other encoding than UTF-8
    /// @throws IOException if it cannot be read
    /// @throws TextException if it is not a text
    public static InputStream open(Path file, TextFormat format) throws IOException {
        InputStream in = Files.newInputStream(file);
        try {
            in = Packing.unpack(file, in);
            return TextEncoding.utf8(file, in, format.encoding());
        } catch (IOException | RuntimeException e) {
            in.close();
            throw e;
        }
    }
}
