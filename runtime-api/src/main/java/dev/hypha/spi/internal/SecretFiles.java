package dev.hypha.spi.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Reads passwords and tokens from files in the encodings of [TextFiles]. No message contains a secret.
public final class SecretFiles {
    private static final OnceLog WARNINGS = new OnceLog(SecretFiles.class);

    /// `xxd -p` wraps its output after 60 characters, `openssl` after 64, and `base64` after 76.
    private static final Pattern WRAPPED = Pattern.compile("(\\p{Graph}{60,}\n)++\\p{Graph}+");

    private SecretFiles() {}

    /// Returns the first line as it is, unless it is empty.
    ///
    /// @throws CharacterCodingException if the file has another encoding
    public static Optional<String> password(Path file) throws IOException {
        return TextFiles.read(file).lines().findFirst().filter(line -> !line.isEmpty());
    }

    /// Returns a token for an HTTP header, unless the file is blank. It is the first line with any text, or all lines
    /// if a tool has wrapped them. Blanks and invisible characters around it do not count.
    public static Optional<String> token(Path file) throws IOException {
        List<String> lines = new String(TextFiles.utf8(Files.readAllBytes(file)), UTF_8)
                .lines()
                .map(line -> line.replaceAll("^\\P{Graph}+|\\P{Graph}+$", ""))
                .filter(line -> !line.isEmpty())
                .toList();
        if (lines.isEmpty()) {
            return Optional.empty();
        } else if (!lines.getFirst().matches("\\p{Graph}+")) {
            throw new FileSystemException(
                    file.toString(), null, "a token-file must contain one token and nothing else");
        }
        boolean isWrapped = WRAPPED.matcher(String.join("\n", lines)).matches();
        if (lines.size() > 1) {
            WARNINGS.warn(
                    file.toString(),
                    "the token-file " + file + " has " + lines.size() + " lines, "
                            + (isWrapped ? "which are joined" : "of which the first is used")
                            + "; leave only the token, on one line");
        }
        return Optional.of(isWrapped ? String.join("", lines) : lines.getFirst());
    }

    /// Reads a password now, and again on each use, so that a new connection sees a changed one. Only the first reading
    /// throws. Later the last password serves while its file is missing or half written.
    public static Supplier<Optional<String>> rereading(Supplier<Optional<String>> reader) {
        AtomicReference<Optional<String>> last = new AtomicReference<>(reader.get());
        return () -> {
            try {
                last.set(reader.get());
            } catch (RuntimeException e) {
                WARNINGS.warn(String.valueOf(e.getMessage()), e.getMessage() + "; the last password is used");
            }
            return last.get();
        };
    }
}
