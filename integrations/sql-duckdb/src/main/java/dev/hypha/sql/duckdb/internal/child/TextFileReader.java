package dev.hypha.sql.duckdb.internal.child;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.sql.SqlException;
import dev.hypha.text.Quotes;
import dev.hypha.text.TextOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Reads a text file, as JSON or as CSV.
final class TextFileReader {
    private TextFileReader() {}

    /// Copies a file to clean rows.
    static FileContent copy(TextFile file, CleanRows clean) throws IOException {
        clean.beginFile();
        try {
            return file.isJson() ? new JsonReader(file, clean).copy() : CsvReader.copy(file, clean);
        } catch (CharacterCodingException e) {
            throw SqlException.Kind.FILE.because(
                    file.path
                            + " has bytes that are not valid in its encoding; set it with the option 'encoding', such as windows-1252");
        }
    }

    /// Finds the types of a file that DuckDB can read itself; empty for another one.
    ///
    /// @param content the file, or a copy of it
    static Optional<FileContent> scan(TextFile file, Path content, Extract extract) throws IOException {
        TextOptions options = file.options;
        if (options.quotes() != Quotes.DOUBLED
                || options.timePattern().isPresent()
                || options.skipsUnfinished()
                || (!options.nulls().isEmpty() && !file.declared.isEmpty())
                || !options.format().encoding().orElse(UTF_8).equals(UTF_8)) {
            return Optional.empty();
        }
        String top;
        try (InputStream in = Files.newInputStream(content)) {
            top = new String(in.readNBytes(PlainScan.BUFFER_BYTES), UTF_8);
        }
        String firstLine = top.substring(0, top.indexOf('\n') + 1);
        if (firstLine.isEmpty() || firstLine.contains("\uFFFD") || top.contains("\0")) {
            return Optional.empty(); // packed, or in another encoding
        }
        return file.isJson()
                ? PlainJson.scan(file, content, firstLine.endsWith("\r\n"), extract)
                : PlainCsv.scan(file, content, firstLine, extract);
    }
}
