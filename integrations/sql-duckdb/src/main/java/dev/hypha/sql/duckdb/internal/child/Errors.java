package dev.hypha.sql.duckdb.internal.child;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.SqlException.Kind;
import dev.hypha.text.TextException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

/// Turns the failures of the child into the parts of an `ERROR` frame.
final class Errors {
    /// The error of a statement that had some characters put before it.
    static final class Shifted extends SQLException {
        private static final long serialVersionUID = 1;

        private final int characters;

        Shifted(SQLException error, int characters) {
            super(error.getMessage(), error);
            this.characters = characters;
        }
    }

    private Errors() {}

    static List<Object> describe(Exception failure, long diskBytes) {
        String message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        return switch (failure) {
            case SqlException known -> parts(known.kind(), known.reason(), -1);
            case TextException _ -> parts(Kind.FILE, message.replaceFirst("^HYP-TEXT-\\d+ ", ""), -1);
            case IOException _ -> ofFile(failure.toString());
            case Shifted shifted -> ofEngine(message, shifted.characters, diskBytes);
            case SQLException _ -> ofEngine(message, 0, diskBytes);
            default -> parts(Kind.ENGINE, "the engine has failed: " + failure, -1);
        };
    }

    private static List<Object> ofEngine(String text, int shift, long diskBytes) {
        JsonNode error;
        try {
            error = new ObjectMapper().readTree(text.substring(Math.max(0, text.indexOf("{\"exception_type\""))));
        } catch (IOException e) { // the driver's own errors are plain text
            return parts(Kind.WRONG, text, -1);
        }
        String message = error.path("exception_message").asText(text);
        if (message.startsWith(Kind.FILE.code())) { // the view of a text file has called error()
            return parts(Kind.FILE, message.substring(Kind.FILE.code().length() + 1), -1);
        }
        String type = error.path("exception_type").asText();
        if (type.equals("Out of Memory") && message.contains("max_temp_directory_size")) {
            return parts(Kind.TOO_LARGE, Budget.DISK.exceeded(diskBytes).reason(), -1);
        }
        return switch (type) {
            case "Out of Memory" ->
                parts(
                        Kind.TOO_LARGE,
                        "the query needs more than its budget ("
                                + message.lines().findFirst().orElse("")
                                + "); select fewer rows or columns, or raise sql.memory-bytes or sql.disk-bytes",
                        -1);
            case "IO" -> ofFile(message);
            case "Permission" -> parts(Kind.REFUSED, message, -1);
            case "INTERNAL", "FATAL" ->
                parts(
                        Kind.ENGINE,
                        "DuckDB has failed: " + message.lines().findFirst().orElse(""),
                        -1);
            default -> parts(Kind.WRONG, message, error.path("position").asLong(-1) - shift);
        };
    }

    private static List<Object> ofFile(String message) {
        return message.contains("No space left")
                ? parts(
                        Kind.TOO_LARGE,
                        "the disk of temporary files is full (" + message + "); make room, or set sql.folder",
                        -1)
                : parts(Kind.FILE, "a file cannot be read: " + message, -1);
    }

    private static List<Object> parts(Kind kind, String message, long position) {
        // DuckDB indents its lists with tabs, and ends them with a line end.
        String plain = message.replace("\n\t", "\n  ").stripTrailing();
        return List.of(kind.name(), plain.length() > 4_000 ? plain.substring(0, 4_000) + "..." : plain, position);
    }
}
