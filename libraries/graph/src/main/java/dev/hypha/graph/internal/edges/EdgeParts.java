package dev.hypha.graph.internal.edges;

import dev.hypha.graph.GraphSource;
import dev.hypha.graph.GraphSource.EdgeConsumer;
import dev.hypha.graph.GraphSource.VertexConsumer;
import dev.hypha.graph.TextEdges;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.text.TextRows;
import dev.hypha.text.internal.ChosenFiles;
import dev.hypha.text.internal.FileSet;
import dev.hypha.text.internal.ListedFile;
import dev.hypha.text.internal.TableLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/// A graph whose edges or vertices may be in several files, as Spark and Hadoop write them. Each is read by itself.
///
/// @param source has their format
/// @param notes on the files that were left out
public record EdgeParts(TextEdges source, List<Path> edges, List<Path> vertices, List<String> notes)
        implements GraphSource {
    /// Warnings are looked for in so many files.
    private static final int CHECKED_MAX = 8;

    /// Lists the folders and patterns of a source.
    public static EdgeParts of(TextEdges source) throws IOException {
        List<String> notes = new ArrayList<>();
        return new EdgeParts(
                source,
                filesOf(source.edges(), notes),
                source.vertices().isEmpty()
                        ? List.of()
                        : filesOf(source.vertices().get(), notes),
                notes);
    }

    private static List<Path> filesOf(Path path, List<String> notes) throws IOException {
        return Files.isDirectory(path) || setOf(path.toString()).pattern().isPresent()
                ? ListedFile.copies(list(path.toString(), notes)).paths()
                : List.of(path);
    }

    static FileSet setOf(String path) {
        try {
            return FileSet.of(path);
        } catch (PatternSyntaxException e) {
            return new FileSet(path, Optional.empty()); // it is reported as a missing file
        }
    }

    /// Whether this machine has the file, or the folder of a pattern.
    public static boolean exists(String path) {
        return Files.exists(Path.of(setOf(path).top()));
    }

    /// Lists a folder, a prefix or a pattern.
    static List<ListedFile> list(String path, List<String> notes) throws IOException {
        ChosenFiles chosen;
        try {
            chosen = new ChosenFiles(setOf(path), false, _ -> true);
        } catch (FileSet.Refusal e) {
            throw new IOException(e.getMessage(), e);
        }
        for (TableLog log : chosen.logs()) {
            if (log.removesRows()) {
                throw new IOException(log + "; export its current rows as CSV");
            }
            notes.add(log.note());
        }
        if (chosen.hasTooMany()) {
            throw new IOException(path + " has more than " + ChosenFiles.FILES_MAX
                    + " files; join some, or choose some by a pattern");
        } else if (chosen.files().isEmpty()) {
            throw new IOException("there is no " + (ObjectPath.is(path) ? "object " : "file ") + path
                    + ", and none with content below it; check the path, and mind its letter case");
        }
        notes.addAll(chosen.notes());
        return ResultsInSources.leaveOut(setOf(path), chosen.files(), notes);
    }

    private EdgeReader readerOf(Path part) {
        return new EdgeReader(
                new TextEdges(vertices.stream().findFirst(), part, directed(), weighted(), source.format()));
    }

    List<String> warnings() throws IOException {
        Set<String> warnings = new LinkedHashSet<>(notes);
        SequencedMap<Set<String>, Path> byHeader = new LinkedHashMap<>();
        for (Path part : edges.size() == 1 ? List.<Path>of() : edges) {
            try (TextRows rows = readerOf(part).openEdges()) {
                if (rows.next()) {
                    byHeader.putIfAbsent(new TreeSet<>(rows.header()), part);
                }
            }
        }
        // One part stands for all with its header.
        (byHeader.isEmpty() ? edges.subList(0, 1) : byHeader.values())
                .stream()
                        .limit(CHECKED_MAX)
                        .forEach(part -> warnings.addAll(readerOf(part).warnings()));
        noteOnHeaders(byHeader).ifPresent(warnings::add);
        return List.copyOf(warnings);
    }

    /// Says that parts have different headers.
    static Optional<String> noteOnHeaders(SequencedMap<Set<String>, Path> byHeader) {
        return byHeader.size() < 2
                ? Optional.empty()
                : Optional.of(
                        byHeader.entrySet().stream()
                                .limit(2)
                                .map(each -> each.getValue() + " has "
                                        + (each.getKey().isEmpty() ? "no header" : "the columns " + each.getKey()))
                                .collect(
                                        Collectors.joining(
                                                ", but ",
                                                "",
                                                "; both are read as edges, so choose the parts by a pattern, or give each the header")));
    }

    @Override
    public boolean directed() {
        return source.directed();
    }

    @Override
    public boolean weighted() {
        return source.weighted();
    }

    @Override
    public boolean edgesNameVertices() {
        return vertices.isEmpty();
    }

    @Override
    public void scanVertices(VertexConsumer consumer) throws IOException {
        for (Path part : vertices) {
            new EdgeReader(source).scanVertices(part, consumer);
        }
        if (vertices.isEmpty()) {
            scanEdges((from, to, _) -> {
                consumer.vertex(from);
                consumer.vertex(to);
            });
        }
    }

    @Override
    public void scanEdges(EdgeConsumer consumer) throws IOException {
        for (Path part : edges) {
            readerOf(part).scanEdges(consumer);
        }
    }

    @Override
    public String toString() {
        return edges.getFirst() + " and its other parts";
    }
}
