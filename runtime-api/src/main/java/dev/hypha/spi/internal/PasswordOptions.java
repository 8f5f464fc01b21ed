package dev.hypha.spi.internal;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiFunction;

/// The two options by which a store or a sink gets its password. No message contains it.
///
/// @param wrong makes the exception from the name of an option and what is wrong with it
public record PasswordOptions(
        Optional<String> file, Optional<String> variable, BiFunction<String, String, RuntimeException> wrong) {
    /// The option with the path of a file.
    public static final String FILE = "password-file";

    /// The option with the name of an environment variable.
    public static final String VARIABLE = "password-variable";

    /// Returns empty if neither option is given.
    public Optional<String> read() {
        if (file.isPresent() && variable.isPresent()) {
            throw wrong.apply(FILE, "and " + VARIABLE + " are both given; give one");
        }
        return file.map(this::firstLine).or(() -> variable.map(this::fromEnvironment));
    }

    private String firstLine(String path) {
        String named = "names the file '" + path + "', ";
        try {
            return SecretFiles.password(Path.of(path))
                    .orElseThrow(() -> wrong.apply(FILE, named + "whose first line is empty"));
        } catch (CharacterCodingException e) {
            throw wrong.apply(FILE, named + "which is no text in UTF-8, UTF-16 or UTF-32; save it as UTF-8");
        } catch (IOException e) {
            throw wrong.apply(
                    FILE, named + "which cannot be read (" + e.getClass().getSimpleName() + ")");
        }
    }

    private String fromEnvironment(String name) {
        return Optional.ofNullable(System.getenv(name))
                .filter(value -> !value.isEmpty())
                .orElseThrow(
                        () -> wrong.apply(VARIABLE, "names the environment variable '" + name + "', which is not set"));
    }
}
