package dev.hypha.sql.duckdb.internal.child;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hypha.sql.SqlException;
import dev.hypha.text.TextFormat;
import dev.hypha.text.TextInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Copies a text file to clean rows, as JSON or as CSV.
final class TextFileReader {
    private static final int SAMPLE = 4_096;

    /// Only JSON begins so. A header such as `[id],[name]` does not.
    private static final Pattern JSON = Pattern.compile("\\s*(\\[\\s*(]\\s*$|\\{)|\\{\\s*[\"}])");

    private TextFileReader() {}

    /// Copies one file.
    ///
    /// @param declared the names of the declared columns
    /// @return the columns of the file
    static List<FileColumn> copy(Path file, TextFormat format, List<String> declared, CleanRows clean)
            throws IOException {
        clean.beginFile();
        try {
            String begin;
            try (InputStream in = TextInput.open(file, format)) {
                begin = new String(in.readNBytes(SAMPLE), ISO_8859_1);
            }
            boolean isJson = JSON.matcher(begin).lookingAt()
                    || file.getFileName().toString().matches("(?i).*\\.(json|jsonl|ndjson)(\\.\\w{2,3})?");
            return isJson ? new JsonReader(file, clean).copy(format) : CsvReader.copy(file, format, declared, clean);
        } catch (CharacterCodingException e) {
            throw SqlException.Kind.FILE.because(
                    file
                            + " has bytes that are not valid in its encoding; set it with the option 'encoding', such as windows-1252");
        }
    }
}
