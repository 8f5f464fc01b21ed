package dev.hypha.security.pem;

import dev.hypha.security.SecurityRefusal;
import dev.hypha.spi.internal.TextFiles;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;

/// The passphrase with which a private key is encrypted. [#toString] does not reveal it.
///
/// The JDK's key derivation supports only printable ASCII characters, so others are refused instead of being
/// replaced.
public final class Passphrase {
    /// No passphrase: encrypted keys are refused.
    public static final Passphrase NONE = new Passphrase(new char[0]);

    private static final int LENGTH_MAX = 1024;

    private final char[] characters;

    private Passphrase(char[] characters) {
        this.characters = characters;
    }

    /// Creates a passphrase.
    ///
    /// @param characters the characters; they are copied and may be wiped afterwards
    /// @return the passphrase
    /// @throws SecurityRefusal `HYP-SEC-024` if it is empty, longer than 1024 characters, or contains a character
    ///     that is not printable ASCII
    public static Passphrase of(char[] characters) {
        if (characters.length == 0 || characters.length > LENGTH_MAX) {
            throw new SecurityRefusal(
                    "HYP-SEC-024",
                    "a passphrase must have 1 to " + LENGTH_MAX + " characters, this one has " + characters.length);
        }
        for (char c : characters) {
            if (c < ' ' || c > '~') {
                throw new SecurityRefusal(
                        "HYP-SEC-024", "a passphrase must consist of printable ASCII characters; choose another");
            }
        }
        return new Passphrase(characters.clone());
    }

    /// Reads a passphrase: the first line of a file that others cannot read.
    ///
    /// @param file the file
    /// @return the passphrase
    /// @throws SecurityRefusal `HYP-SEC-021`, `-022` or `-024` if it cannot be read, can be read by others, or
    ///     contains no valid passphrase
    public static Passphrase read(Path file) {
        byte[] raw = PemFiles.readSecret(file);
        byte[] bytes = TextFiles.utf8(raw);
        CharBuffer text = StandardCharsets.ISO_8859_1.decode(ByteBuffer.wrap(bytes));
        int end = 0;
        while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
            end++;
        }
        char[] line = new char[end];
        text.get(line);
        try {
            return of(line);
        } finally {
            Arrays.fill(line, '\0');
            Arrays.fill(bytes, (byte) 0);
            Arrays.fill(raw, (byte) 0);
        }
    }

    /// Whether it is [#NONE].
    ///
    /// @return true if there is no passphrase
    public boolean isNone() {
        return characters.length == 0;
    }

    /// Whether another one is the same.
    ///
    /// @param other any
    /// @return true if all characters are equal
    public boolean isSame(Passphrase other) {
        return Arrays.equals(characters, other.characters);
    }

    /// The characters, for the JDK.
    char[] characters() {
        return characters.clone();
    }

    /// A text that does not reveal the passphrase.
    @Override
    public String toString() {
        return isNone() ? "no passphrase" : "a passphrase";
    }
}
