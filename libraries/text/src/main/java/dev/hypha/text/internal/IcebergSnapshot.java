package dev.hypha.text.internal;

import static dev.hypha.text.internal.AvroRecords.part;

import dev.hypha.spi.internal.ObjectCopies;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.math.BigInteger;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The current snapshot of a table of Iceberg. Its summary counts the files that belong to it, and its manifests name
/// them.
final class IcebergSnapshot {
    private static final Pattern REMOVAL = Pattern.compile("\"deleted-data-files\"\\s*:\\s*\"?[1-9]");

    /// The status of an entry whose file the snapshot has removed.
    private static final Long DELETED = 2L;

    private final String root;
    private final String metadata;
    private final String id;

    /// @param root the whole path of the table's folder
    /// @param versions its files of metadata
    IcebergSnapshot(String root, List<ListedFile> versions) throws IOException {
        this.root = root;
        ListedFile latest = Collections.max(
                versions,
                Comparator.comparing(each -> new BigInteger(each.below().replaceFirst("(?s)v?([0-9]*).*", "0$1"))));
        try (ObjectCopies copy = ListedFile.copies(List.of(latest))) {
            metadata = TableFormat.text(copy.paths().getFirst());
        }
        id = number(metadata, "current-snapshot-id").orElse("");
    }

    /// See [TableFormat#objection].
    Optional<String> objection(List<String> files) throws IOException {
        String summary = summary();
        boolean hasDeletes = !number(summary, "total-delete-files").orElse("0").equals("0");
        Optional<Long> total = number(summary, "total-data-files").map(Long::parseUnsignedLong);
        boolean hasSurplus = total.filter(it -> files.size() > it).isPresent();
        if (!hasDeletes && !hasSurplus && !REMOVAL.matcher(metadata).find()) {
            return Optional.empty();
        }
        try {
            return byManifests(files);
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            // Without names, only a table that has no files beyond those of the snapshot is known to be clean.
            return hasDeletes
                    ? Optional.of("has removed rows of its files")
                    : Optional.of("has removed files")
                            .filter(_ -> hasSurplus || total.isEmpty() || !hasAtMost(total.get()));
        }
    }

    private String summary() {
        return metadata.substring(Pattern.compile("\"snapshot-id\"\\s*:\\s*" + id + "\\b[^{}]*\"summary\"")
                .matcher(metadata)
                .results()
                .mapToInt(MatchResult::end)
                .max()
                .orElse(Math.max(0, metadata.lastIndexOf("\"summary\""))));
    }

    private static Optional<String> number(String json, String field) {
        return find('"' + field + "\"\\s*:\\s*\"?([0-9]{1,19})", json);
    }

    private static Optional<String> find(String group, String json) {
        return Pattern.compile(group)
                .matcher(json)
                .results()
                .map(each -> each.group(1))
                .findFirst();
    }

    private Optional<String> byManifests(List<String> files) throws IOException {
        Map<String, ListedFile> avro = new HashMap<>();
        String folder = root + "/" + TableFormat.ICEBERG.folder;
        var _ = new FileSet(folder, Optional.of(new PathPattern("*.avro")))
                .walk(new TableLogs(folder), each -> avro.put(each.below(), each));
        List<String> manifests = new ArrayList<>();
        read(
                avro,
                List.of(find("\"manifest-list\"\\s*:\\s*\"([^\"]*/snap-" + id + "-[^\"]*)", metadata)
                        .orElse("")),
                each -> manifests.add(part(each, "manifest_path").toString()));
        Map<String, Object> partitions = new HashMap<>();
        Set<Object> withDeletes = new HashSet<>();
        read(avro, manifests, entry -> {
            Object file = part(entry, "data_file");
            if (!DELETED.equals(part(entry, "status"))) {
                if (part(file, "content") instanceof Long content && content > 0) {
                    withDeletes.add(part(file, "partition"));
                } else {
                    partitions.put(endOf(part(file, "file_path").toString()), part(file, "partition"));
                }
            }
        });
        Map<String, Object> byName = new HashMap<>();
        partitions.forEach((path, partition) -> byName.put(FileChoice.nameOf(path), partition));
        for (String file : files) {
            Object partition = (file.contains("/") ? partitions : byName).get(endOf(file));
            if (partition == null) {
                return Optional.of("has removed, or not committed, the rows of " + file);
            } else if (withDeletes.contains(partition) || withDeletes.contains(Map.of())) {
                return Optional.of("has removed rows in the partition of " + file);
            }
        }
        return Optional.empty();
    }

    /// The name of a file with that of its folder. Manifests have whole paths, which a copy of the table does not have.
    private static String endOf(String path) {
        return path.substring(FileChoice.folderOf(path).lastIndexOf('/') + 1);
    }

    private static void read(Map<String, ListedFile> avro, List<String> paths, Consumer<Map<?, ?>> receiver)
            throws IOException {
        List<ListedFile> files = new ArrayList<>();
        for (String each : paths) {
            files.add(Optional.ofNullable(avro.get(FileChoice.nameOf(each)))
                    .orElseThrow(() -> new NoSuchFileException(each)));
        }
        try (ObjectCopies copies = ListedFile.copies(files)) {
            for (Path each : copies.paths()) {
                AvroRecords.read(each, receiver);
            }
        }
    }

    /// Counts the files of the whole table. One that may not be listed could have any number.
    private boolean hasAtMost(long files) {
        AtomicLong count = new AtomicLong();
        try {
            var _ = new FileSet(root, Optional.empty()).walk(new TableLogs(root), each -> {
                if (!each.below().startsWith(TableFormat.ICEBERG.folder + "/")) {
                    count.incrementAndGet();
                }
            });
            return count.get() <= files;
        } catch (IOException e) {
            return false;
        }
    }
}
