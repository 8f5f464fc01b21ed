package dev.hypha.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// Opens a text file for a reader that finds its rows itself, such as one of JSON.
public final class TextInput {
    private static final int SAMPLE = 4_096;

    /// Only JSON begins so. A header such as `[id],[name]` does not.
    private static final Pattern JSON = Pattern.compile("\\s*(\\[\\s*(]\\s*$|\\{)|\\{\\s*[\"}])");

    private TextInput() {}

    /// Whether a file begins like objects of JSON.
    ///
    /// @param file the file
    /// @param format its encoding, if that is known
    /// @return false for a pipe, which can be read only once
    /// @throws IOException if it cannot be read
    public static boolean isJson(Path file, TextFormat format) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = open(file, format)) {
            return JSON.matcher(new String(in.readNBytes(SAMPLE), StandardCharsets.ISO_8859_1))
                    .lookingAt();
        } catch (CharacterCodingException e) {
            return false; // its reader names the encoding
        }
    }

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

    /// Whether some first bytes, 16 if there are as many, are those of a packed file.
    public static boolean isPacked(byte[] first) {
        return Packing.isPacked(first);
    }

    /// Unpacks bytes that come from elsewhere than a file. Damage causes a [TextException], also while they are read.
    ///
    /// @param name stands for them in messages
    public static InputStream unpack(String name, InputStream packed) throws IOException {
        return Packing.unpack(Path.of(name), packed);
    }
}
