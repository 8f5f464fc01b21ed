package dev.hypha.text.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.internal.ObjectCopies;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/// The formats of tables with a log, and how each shows that files are still there although their rows have gone.
enum TableFormat {
    DELTA("Delta Lake", "_delta_log", "*.{json,parquet}"),
    ICEBERG("Iceberg", "metadata", "*.metadata.json{,.gz}"),
    HUDI("Hudi", ".hoodie", "{,timeline/}{hoodie.properties,*commit}"),
    SPARK("Spark", "_spark_metadata", "[0-9]*");

    private static final Pattern DELTA_ACTION =
            Pattern.compile("^\\s*\\{\\s*\"(add|remove)\".*?\"path\"\\s*:\\s*\"([^\"]*)\"");
    private static final Pattern DELETION_VECTOR = Pattern.compile("\"deletionVector\"\\s*:\\s*\\{");
    private static final Pattern HUDI_FILE = Pattern.compile("(.+)_[0-9-]+_[0-9]+\\.\\w+");
    private static final Pattern HUDI_REPLACED = Pattern.compile("\"partitionToReplaceFileIds\"\\s*:\\s*\\{[^}]*");

    final String title;
    final String folder;

    /// A pattern for the files in that folder.
    final String entries;

    TableFormat(String title, String folder, String entries) {
        this.title = title;
        this.folder = folder;
        this.entries = entries;
    }

    static Optional<TableFormat> withLog(String folder) {
        return Stream.of(values()).filter(each -> each.folder.equals(folder)).findAny();
    }

    /// Says what a log shows about files that would give wrong rows.
    ///
    /// @param root the whole path of the table's folder
    /// @param files their paths below it
    Optional<String> objection(String root, List<ListedFile> log, List<String> files) throws IOException {
        return switch (this) {
            case DELTA -> {
                try (ObjectCopies commits = copies(log, "[0-9]+\\.json")) {
                    yield ofDelta(commits.paths(), files);
                }
            }
            case ICEBERG -> new IcebergSnapshot(root, log).objection(files);
            case HUDI -> {
                try (ObjectCopies replacements = copies(log, ".*\\.replacecommit")) {
                    yield ofHudi(replacements.paths(), files);
                }
            }
            case SPARK -> Optional.empty();
        };
    }

    private static ObjectCopies copies(List<ListedFile> log, String names) throws IOException {
        return ListedFile.copies(
                log.stream().filter(each -> each.below().matches(names)).toList());
    }

    static String text(Path entry) throws IOException {
        try (InputStream raw = Files.newInputStream(entry);
                InputStream in =
                        entry.toString().matches(".*\\.gz(\\.metadata\\.json)?") ? new GZIPInputStream(raw) : raw) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static Optional<String> ofDelta(List<Path> commits, List<String> files) throws IOException {
        Set<String> removed = new HashSet<>();
        for (Path commit : commits) {
            Set<String> added = new HashSet<>();
            text(commit).lines().forEach(line -> {
                Matcher action = DELTA_ACTION.matcher(line);
                if (action.find()) {
                    boolean hasAllRows = action.group(1).equals("add")
                            && !DELETION_VECTOR.matcher(line).find();
                    (hasAllRows ? added : removed).add(PathPartitions.decoded(action.group(2)));
                }
            });
            removed.removeAll(added);
        }
        return files.stream().filter(removed::contains).findFirst().map(file -> "has removed rows of " + file);
    }

    /// The versions of a file share the id with which their names begin.
    private static Optional<String> ofHudi(List<Path> replacements, List<String> files) throws IOException {
        Set<String> replaced = new HashSet<>();
        for (Path each : replacements) {
            HUDI_REPLACED
                    .matcher(text(each))
                    .results()
                    .forEach(ids -> replaced.addAll(List.of(ids.group().split("\"", -1))));
        }
        Set<String> seen = new HashSet<>();
        return files.stream()
                .map(HUDI_FILE::matcher)
                .filter(Matcher::matches)
                .map(name -> name.group(1))
                .filter(id -> !seen.add(id) || replaced.contains(FileChoice.nameOf(id)))
                .findFirst()
                .map(id -> "has removed a version of " + id);
    }
}
