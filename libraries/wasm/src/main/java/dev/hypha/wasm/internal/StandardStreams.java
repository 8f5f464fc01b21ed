package dev.hypha.wasm.internal;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// What one call reads and prints. A command has its input and its result here. For one thread at a time.
final class StandardStreams {
    private static final int ERRORS_MAX = 3;

    /// How Go and Rust begin their last words. A long stack follows them.
    private static final Pattern FATAL =
            Pattern.compile("panic: |fatal error: |runtime: out of memory|thread .* panicked at ");

    final InputStream input;
    private final boolean isCommand;
    private final long outputBytesMax;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final List<String> errors = new ArrayList<>();
    private boolean hasFatal;

    StandardStreams(boolean isCommand, byte[] input, long outputBytesMax) {
        this.isCommand = isCommand;
        this.input = new ByteArrayInputStream(isCommand ? input : new byte[0]);
        this.outputBytesMax = outputBytesMax;
    }

    void printed(int next) {
        if (isCommand && output.size() >= outputBytesMax) {
            throw Guest.Stop.atLimit(
                    "prints more than " + outputBytesMax + " bytes; deploy it with a higher --output-limit");
        } else if (isCommand) {
            output.write(next);
        }
    }

    byte[] resultOr(byte[] other) {
        return isCommand ? output.toByteArray() : other;
    }

    /// Keeps the first lines of a panic, or else the last ones.
    void printedError(String line) {
        if (!hasFatal && FATAL.matcher(line).lookingAt()) {
            hasFatal = true;
            errors.clear();
        }
        errors.add(line);
        if (errors.size() > ERRORS_MAX) {
            errors.remove(hasFatal ? ERRORS_MAX : 0);
        }
    }

    Optional<String> errors() {
        return Optional.of(Guest.printable(String.join(" / ", errors))).filter(text -> !text.isEmpty());
    }
}
