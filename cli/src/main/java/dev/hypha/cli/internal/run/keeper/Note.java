package dev.hypha.cli.internal.run.keeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/// One line between the command and a keeper. Both have the same jars. It ends with a checksum,
/// because a carrier that breaks in the middle of a line completes that with its own message.
///
/// @param number from the keeper, the position in its output, from 1; from the command, the last one that it has dealt
///     with
public record Note(Kind kind, long number, String text) {
    /// Needs no number, so that a shell can send it after the command's death.
    public static final Note FAREWELL = new Note(Kind.FAREWELL, 0, "");

    private static final String MARK = "hypha-keeper: ";

    /// What a note says. The first four come from the command.
    public enum Kind {
        /// The first on each carrier. The first carrier sets the secret, and later ones must know it.
        SECRET,
        /// A line for the worker.
        INPUT,
        /// The worker's input ends. The command still waits for its last output.
        END_OF_INPUT,
        /// The worker's input ends, and nobody waits for its output.
        FAREWELL,
        /// The keeper's process id and port, for later carriers.
        ADDRESS,
        /// The worker's port.
        READY,
        /// A line of the worker.
        OUTPUT,
        /// How many lines were dropped.
        DROPPED,
        /// The worker's exit code.
        EXIT,
        /// The carrier works. Repeats the number of the note before it.
        ALIVE,
        /// The host has no such keeper. Has no number.
        GONE
    }

    /// The note without a line break. It avoids `+`, whose first use delays the start of a JVM.
    public String line() {
        String body = String.join(" ", kind.name(), Long.toString(number), text);
        return MARK.concat(String.join(" ", body, checksum(body)));
    }

    public void writeTo(OutputStream out) throws IOException {
        out.write(line().concat("\n").getBytes(UTF_8));
    }

    /// The note that ends a line, if it is whole.
    ///
    /// @param others gets what comes before it, or a line without one
    static Optional<Note> inLine(String line, OutputStream others) throws IOException {
        int at = line.indexOf(MARK);
        if (at < 0) {
            others.write(line.concat("\n").getBytes(UTF_8));
            return Optional.empty();
        }
        others.write(line.substring(0, at).getBytes(UTF_8));
        String marked = line.substring(at + MARK.length()).strip();
        int last = marked.lastIndexOf(' ');
        String body = marked.substring(0, Math.max(0, last));
        String[] fields = body.split(" ", 3);
        return fields.length == 3 && marked.substring(last + 1).equals(checksum(body))
                ? Optional.of(new Note(Kind.valueOf(fields[0]), Long.parseLong(fields[1]), fields[2]))
                : Optional.empty();
    }

    private static String checksum(String body) {
        return Integer.toHexString(body.hashCode());
    }
}
