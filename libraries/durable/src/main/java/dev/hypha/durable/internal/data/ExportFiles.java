package dev.hypha.durable.internal.data;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Finds the exports in files, and holds one at a time. They may be indented, and in UTF-16 as PowerShell writes it.
public final class ExportFiles {
    private static final JsonFactory JSON = new JsonFactory();

    private ExportFiles() {}

    public interface Reader {
        /// Takes one export.
        ///
        /// @param source names the export in a message
        void read(String json, String source) throws InterruptedException;
    }

    /// Reads a file, or those below a folder in the order of their names. Without any export it throws, so that a
    /// wrong path does not pass for a check that has found nothing.
    public static void read(Path path, Reader reader) throws InterruptedException {
        int count = 0;
        try {
            for (Path file : Files.isDirectory(path) ? filesBelow(path) : List.of(path)) {
                count += readFile(file, reader);
            }
        } catch (IOException | UncheckedIOException e) {
            throw Export.refusal(
                    path + " cannot be read (" + e + "); give a file of exports, or a folder with such files");
        }
        if (count == 0) {
            throw Export.refusal(path + " has no export; write one with 'hypha durable export', in a folder to a file"
                    + " whose name ends in .json or .jsonl");
        }
    }

    private static List<Path> filesBelow(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            return all.filter(each ->
                            each.toString().endsWith(".json") || each.toString().endsWith(".jsonl"))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        }
    }

    private static int readFile(Path file, Reader reader) throws IOException, InterruptedException {
        int count = 0;
        try (InputStream in = Files.newInputStream(file);
                JsonParser parser = JSON.createParser(in)) {
            for (; parser.nextToken() != null; count++) {
                String source = "line " + parser.currentTokenLocation().getLineNr() + " of " + file;
                StringWriter json = new StringWriter();
                try (JsonGenerator copy = JSON.createGenerator(json)) {
                    copy.copyCurrentStructure(parser);
                }
                reader.read(json.toString(), source);
            }
        } catch (JsonProcessingException e) {
            throw Export.damaged(file.toString(), e.getOriginalMessage());
        }
        return count;
    }
}
