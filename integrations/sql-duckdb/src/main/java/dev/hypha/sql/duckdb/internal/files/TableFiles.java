package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.spi.internal.ObjectCopies;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.sql.Column;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.plan.ParsedQuery;
import dev.hypha.sql.duckdb.internal.plan.PartitionFilter;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.text.TextOptions;
import dev.hypha.text.internal.ChosenFiles;
import dev.hypha.text.internal.FileOptions;
import dev.hypha.text.internal.FileSet;
import dev.hypha.text.internal.ListedFile;
import dev.hypha.text.internal.PathPartitions;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Chooses the files of a table that one query reads. Used once.
///
/// Where partitions are left out, a sample of them stays. It tells the types of the keys, and the columns of a table of
/// which the query needs nothing.
final class TableFiles {
    private static final String PATH_COLUMNS = "path-columns";

    /// The types to which DuckDB converts a string as the readers do.
    private static final Pattern EXACT = Pattern.compile("VARCHAR|BIGINT|INTEGER|BOOLEAN|DATE|TIMESTAMP");

    /// Reads the columns of some files.
    interface Sampler {
        List<TableColumn> columnsOf(FileTable table, List<ListedFile> files) throws IOException, InterruptedException;
    }

    /// With the options that its files imply.
    final FileTable table;

    final List<String> notes;

    /// Whether files were left out although the user has not asked for it, so that a failed query gets all.
    boolean isTentative;

    private final FileSet set;
    private final ChosenFiles listed;
    private final FileOptions options;
    private final boolean isOfStream;

    TableFiles(FileTable given) throws IOException {
        set = FileSet.of(given.path());
        listed = new ChosenFiles(set, true, _ -> true);
        if (!listed.exists() && given.columns().isEmpty()) {
            throw new NoSuchFileException(given.path());
        }
        notes = new ArrayList<>(listed.notes());
        options = FileOptions.of(given.options());
        isOfStream = listed.lastOfFolders().stream().anyMatch(each -> PathPartitions.isResultOfDay(each.below()));
        table = isOfStream && !given.options().containsKey(PATH_COLUMNS) ? withPathColumns(given, "yes") : given;
        listed.lastOfFolders().stream()
                .filter(this::lacksDay)
                .findFirst()
                .ifPresent(file -> notes.add("files such as " + file
                        + " are in no folder of a day, so conditions on day miss their rows; compare their own times"));
    }

    /// Whether a stream has written a file before it sorted its results by day.
    private boolean lacksDay(ListedFile file) {
        return isOfStream && PathPartitions.of(file.folder()).isEmpty();
    }

    private static FileTable withPathColumns(FileTable table, String value) {
        Map<String, String> options = new HashMap<>(table.options());
        options.put(PATH_COLUMNS, value);
        return new FileTable(table.name(), table.path(), table.columns(), options);
    }

    /// @param statement empty if any row may be needed
    List<ListedFile> choose(Optional<Session.Statement> statement, LocalTables.Sessions sessions, Sampler sampler)
            throws IOException, InterruptedException {
        // Files of this machine cost little to look at, and all of them together know the types best.
        boolean prunes = options.prunes().orElse(ObjectPath.is(table.path()) || isOfStream || listed.hasTooMany());
        Optional<PartitionFolders> folders = prunes
                ? PartitionFolders.of(
                        listed.lastOfFolders().stream()
                                .filter(each -> !lacksDay(each))
                                .toList(),
                        TextOptions.of(table.options()).nulls())
                : Optional.empty();
        if (folders.isEmpty() || statement.isEmpty()) {
            return checked(listed);
        }
        Session session = sessions.get();
        ParsedQuery query =
                ParsedQuery.of(session, statement.get().sql(), statement.get().parameters());
        List<ListedFile> samples = folders.get().samples();
        Predicate<String> isNeeded = _ -> false;
        if (query.isDescription()) {
            isTentative = options.prunes().isEmpty();
            noteSample("the columns of " + table.name() + " are those of " + samples.getFirst());
        } else if (new PartitionFilter(query, table.name(), List.of(), session)
                .restricts(folders.get().keys())) {
            List<TableColumn> columns = sampler.columnsOf(table, samples);
            PartitionFilter filter = new PartitionFilter(
                    query,
                    table.name(),
                    columns.stream().map(TableColumn::column).toList(),
                    session);
            Set<String> needless = folders.get()
                    .needless(
                            filter,
                            keysAmong(columns, folders.get(), sampler).stream()
                                    .filter(each -> query.names(each.name()))
                                    .toList(),
                            session);
            isNeeded = folder -> !needless.contains(folder);
            isTentative = !needless.isEmpty() && options.prunes().isEmpty();
            if (!needless.isEmpty()
                    && !isOfStream
                    && (query.columnsOf(table.name()).isEmpty()
                            || columns.stream().anyMatch(TableColumn::guessed))) {
                noteSample("the columns of " + table.name()
                        + " and their types come from the partitions that the query needs");
            }
        } else {
            return checked(listed);
        }
        Predicate<String> wanted = isNeeded;
        return Stream.concat(
                        checked(listed.hasTooMany() ? new ChosenFiles(set, true, wanted) : listed).stream()
                                .filter(each -> wanted.test(each.folder())),
                        samples.stream())
                .collect(Collectors.toMap(ListedFile::toString, each -> each, (first, _) -> first, TreeMap::new))
                .values()
                .stream()
                .toList();
    }

    private void noteSample(String fact) {
        if (options.prunes().isEmpty()) {
            notes.add(fact + "; the option prune=no reads all files, and prune=yes hides this note");
        }
    }

    /// The columns whose values come from the paths. In a text file, a column of its own hides such a one.
    private List<Column> keysAmong(List<TableColumn> columns, PartitionFolders folders, Sampler sampler)
            throws IOException, InterruptedException {
        Set<String> keys = new HashSet<>(folders.keys());
        boolean isParquet;
        try (ObjectCopies copies = ListedFile.copies(folders.samples())) {
            isParquet = DataFile.of(folders.samples(), copies).getFirst().isParquet();
        }
        if (!isParquet) {
            sampler.columnsOf(withPathColumns(table, "no"), folders.samples()).forEach(each -> keys.remove(each.key()));
        }
        boolean hasTextWithoutKeys = !TextOptions.of(table.options()).hasPathColumns()
                && listed.files().stream()
                                .map(each -> each.below().endsWith(".parquet"))
                                .distinct()
                                .count()
                        > 1;
        return hasTextWithoutKeys || table.options().containsKey("time-pattern")
                ? List.of()
                : columns.stream()
                        .filter(each -> keys.contains(each.key())
                                && EXACT.matcher(each.type()).matches())
                        .map(each -> new Column(each.key(), each.type()))
                        .toList();
    }

    private List<ListedFile> checked(ChosenFiles chosen) throws IOException {
        if (chosen.hasTooMany()) {
            throw SqlException.Kind.FILE.because("the table " + table.name() + " has more than " + ChosenFiles.FILES_MAX
                    + " files; choose some by a pattern, or by a condition on its partitions");
        }
        notes.addAll(options.checksLogs() ? chosen.checkLogs() : List.of());
        return chosen.files();
    }
}
