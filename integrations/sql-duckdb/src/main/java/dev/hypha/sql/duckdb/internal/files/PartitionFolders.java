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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The folders of a table, if all have the same keys, as in `day=2026-03-01`.
///
/// @param all in the order of their paths
record PartitionFolders(List<String> keys, List<Folder> all) {
    private static final Pattern WHOLE = Pattern.compile("0|-?[1-9][0-9]{0,17}");

    /// Digits with a zero in front, and words that are neither numbers, times nor truth values.
    private static final Pattern WORD =
            Pattern.compile("(?is)0[0-9]+|(?![-+]?(true|false|nan|inf|infinity|epoch|0[xb].*)$).*[\\p{L}&&[^etz]].*");

    private static final String TEXT = "text";

    /// How the forms of values that are not sure begin.
    private static final String UNSURE_FORM = "unsure ";

    /// Values that the readers may change, or take for NULL.
    private static final Pattern UNSURE = Pattern.compile("(?s)|\\s.*|.*\\s|.*[\\\\?\\p{Cc}].*|.{80,}");

    /// @param file stands for the folder
    /// @param values by their keys; empty where they are not sure
    record Folder(ListedFile file, Map<String, String> values) {
        String value(String key) {
            return values.getOrDefault(key, "");
        }

        /// Values of one form have the same type. A word such as `NA` may be NULL, or make the key a text.
        private String form(String key) {
            if (!value(key).isEmpty()) {
                return formOf(value(key));
            }
            String written = PathPartitions.of(file.folder()).getOrDefault(key, "");
            return UNSURE_FORM + (UNSURE.matcher(written).matches() ? formOf(written) : written);
        }

        private static String formOf(String value) {
            if (WHOLE.matcher(value).matches()) {
                return "whole";
            }
            return WORD.matcher(value).matches() ? TEXT : value.replaceAll("[0-9]", "9");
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

    /// The [#samples] of some files, but as old as possible.
    List<ListedFile> firstSamplesAmong(List<ListedFile> files) {
        Map<String, ListedFile> first = new HashMap<>();
        files.forEach(each -> first.putIfAbsent(each.folder(), each));
        return new PartitionFolders(
                        keys,
                        all.reversed().stream()
                                .flatMap(each -> Stream.ofNullable(first.get(each.file.folder()))
                                        .map(file -> new Folder(file, each.values)))
                                .toList())
                .samples();
    }

    /// Files that give the keys the types which they have in all folders: usually one, and as new as possible. A key
    /// needs a value of each form, or one that is a text.
    List<ListedFile> samples() {
        List<Folder> samples = new ArrayList<>();
        for (String key : keys) {
            Map<String, List<Folder>> byForm = all.stream()
                    .collect(Collectors.groupingBy(each -> each.form(key), TreeMap::new, Collectors.toList()));
            if (byForm.containsKey(TEXT)) {
                byForm.keySet().retainAll(Set.of(TEXT));
            }
            byForm.forEach((form, folders) -> {
                if (samples.stream().noneMatch(each -> each.form(key).equals(form))) {
                    samples.add(Collections.max(folders.reversed(), Comparator.comparingInt(this::weight)));
                }
            });
        }
        return samples.stream().map(Folder::file).toList();
    }

    /// How much a folder says about the types of all keys.
    private int weight(Folder folder) {
        return keys.stream()
                .map(folder::form)
                .mapToInt(form -> form.startsWith(UNSURE_FORM) ? 0 : form.equals(TEXT) ? 2 : 1)
                .sum();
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
                .map(each -> each.file.folder())
                .collect(Collectors.toSet());
    }
}
