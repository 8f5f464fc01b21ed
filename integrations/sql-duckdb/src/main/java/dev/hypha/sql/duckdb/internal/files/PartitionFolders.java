package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.Column;
import dev.hypha.sql.duckdb.internal.plan.PartitionFilter;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.text.internal.ListedFile;
import dev.hypha.text.internal.MissingValues;
import dev.hypha.text.internal.PathPartitions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The folders of a table, if all have the same keys, as in `day=2026-03-01`.
///
/// @param all in the order of their paths
record PartitionFolders(List<String> keys, List<Folder> all) {
    private static final Pattern PLAIN = Pattern.compile("0|-?[1-9][0-9]{0,17}|[0-9]{4}-[0-9]{2}-[0-9]{2}");
    private static final Pattern PADDED = Pattern.compile("[0-9]{1,18}");

    /// Values that the readers may change, or take for NULL.
    private static final Pattern UNSURE = Pattern.compile("(?s)|\\s.*|.*\\s|.*[\\\\?\\p{Cc}].*|.{80,}");

    /// @param values by their keys; empty where they are not sure
    record Folder(ListedFile lastFile, Map<String, String> values) {
        String value(String key) {
            return values.getOrDefault(key, "");
        }

        /// How general a type its value needs.
        private int width(String key) {
            String value = value(key);
            return value.isEmpty()
                    ? 0
                    : PLAIN.matcher(value).matches() ? 1 : PADDED.matcher(value).matches() ? 2 : 3;
        }
    }

    /// @param nulls further words for NULL
    static Optional<PartitionFolders> of(List<ListedFile> lastFiles, List<String> nulls) {
        List<Folder> all = new ArrayList<>();
        for (ListedFile each : lastFiles) {
            Map<String, String> values = PathPartitions.of(each.folder());
            values.replaceAll((_, value) ->
                    UNSURE.matcher(value).matches() || MissingValues.isWord(value) || nulls.contains(value)
                            ? ""
                            : value);
            all.add(new Folder(each, values));
            if (values.isEmpty()
                    || !values.keySet().equals(all.getFirst().values.keySet())) {
                return Optional.empty();
            }
        }
        return all.size() < 2
                ? Optional.empty()
                : Optional.of(
                        new PartitionFolders(List.copyOf(all.getFirst().values.keySet()), all));
    }

    /// Files that give the keys the types which they have in the whole table: usually one, and as new as possible.
    List<ListedFile> samples() {
        List<Folder> samples = new ArrayList<>();
        for (String key : keys) {
            Folder widest = Collections.max(
                    all.reversed(),
                    Comparator.<Folder>comparingInt(each -> each.width(key))
                            .thenComparingInt(
                                    each -> keys.stream().mapToInt(each::width).sum()));
            if (samples.stream().allMatch(each -> each.width(key) < widest.width(key))) {
                samples.add(widest);
            }
        }
        return samples.stream().map(Folder::lastFile).toList();
    }

    /// The paths of the folders that a query does not need.
    ///
    /// @param columns those whose values come from the paths
    Set<String> needless(PartitionFilter filter, List<Column> columns, Session session) throws InterruptedException {
        Map<List<String>, List<Folder>> byValues = all.stream()
                .collect(Collectors.groupingBy(each -> columns.stream()
                        .map(column -> each.value(column.name()))
                        .toList()));
        List<List<String>> sure = byValues.keySet().stream()
                .filter(values -> !values.contains(""))
                .toList();
        return filter.needless(session, columns, sure).stream()
                .mapToObj(sure::get)
                .flatMap(values -> byValues.getOrDefault(values, List.of()).stream())
                .map(each -> each.lastFile.folder())
                .collect(Collectors.toSet());
    }
}
