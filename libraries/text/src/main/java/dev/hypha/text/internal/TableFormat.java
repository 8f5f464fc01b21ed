package dev.hypha.text.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/// The formats of tables with a log, and how each shows that files are still there although their rows have gone.
enum TableFormat {
    DELTA("Delta Lake", "_delta_log", "*.{json,parquet}"),
    ICEBERG("Iceberg", "metadata", "*.metadata.json{,.gz}"),
    HUDI("Hudi", ".hoodie", "{,timeline/}{hoodie.properties,*commit}");

    private static final Pattern DELTA_ACTION =
            Pattern.compile("^\\s*\\{\\s*\"(add|remove)\".*?\"path\"\\s*:\\s*\"([^\"]*)\"");
    private static final Pattern DELETION_VECTOR = Pattern.compile("\"deletionVector\"\\s*:\\s*\\{");
    private static final Pattern ICEBERG_REMOVAL = Pattern.compile("\"deleted-data-files\"\\s*:\\s*\"?[1-9]");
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

    /// The entries of a log that [#objection] reads.
    List<ListedFile> needed(List<ListedFile> all) {
        return switch (this) {
            case DELTA ->
                all.stream()
                        .filter(each -> each.below().matches("[0-9]+\\.json"))
                        .toList();
            case ICEBERG ->
                List.of(Collections.max(
                        all,
                        Comparator.comparing(
                                each -> new BigInteger(each.below().replaceFirst("(?s)v?([0-9]*).*", "0$1")))));
            case HUDI ->
                all.stream()
                        .filter(each -> each.below().endsWith(".replacecommit"))
                        .toList();
        };
    }

    /// @param files their paths below the table's folder
    /// @param isWhole whether these are all files of the table
    Optional<String> objection(List<Path> log, List<String> files, boolean isWhole) throws IOException {
        return switch (this) {
            case DELTA -> ofDelta(log, files);
            case ICEBERG -> ofIceberg(text(log.getFirst()), files.size(), isWhole);
            case HUDI -> ofHudi(log, files);
        };
    }

    private static String text(Path entry) throws IOException {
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

    /// The names of the files are in Avro, but the summary of each snapshot counts them.
    private static Optional<String> ofIceberg(String metadata, int files, boolean isWhole) {
        int current = Math.max(
                0,
                Pattern.compile("\"snapshot-id\"\\s*:\\s*"
                                + number(metadata, "current-snapshot-id").orElse("") + "\\b[^{}]*\"summary\"")
                        .matcher(metadata)
                        .results()
                        .mapToInt(MatchResult::end)
                        .max()
                        .orElse(metadata.lastIndexOf("\"summary\"")));
        String summary = metadata.substring(current);
        if (!number(summary, "total-delete-files").orElse("0").equals("0")) {
            return Optional.of("has removed rows of its files");
        }
        Optional<Integer> surplus = number(summary, "total-data-files")
                .map(total -> BigInteger.valueOf(files).compareTo(new BigInteger(total)));
        boolean isClean = isWhole && surplus.equals(Optional.of(0));
        return Optional.of("has removed files")
                .filter(_ -> surplus.orElse(0) > 0
                        || (!isClean && ICEBERG_REMOVAL.matcher(metadata).find()));
    }

    private static Optional<String> number(String json, String field) {
        return Pattern.compile('"' + field + "\"\\s*:\\s*\"?([0-9]+)")
                .matcher(json)
                .results()
                .map(each -> each.group(1))
                .findFirst();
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
