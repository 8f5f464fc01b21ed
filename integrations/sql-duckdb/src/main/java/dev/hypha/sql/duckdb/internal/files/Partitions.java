package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.spi.internal.ObjectCopies;
import dev.hypha.sql.Column;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.duckdb.internal.plan.ParsedQuery;
import dev.hypha.sql.duckdb.internal.plan.PartitionFilter;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.text.TextOptions;
import dev.hypha.text.internal.ChosenFiles;
import dev.hypha.text.internal.ListedFile;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The partitions of a table whose rows one query needs. Not thread safe.
///
/// Where partitions are left out, samples of them stay. They tell the types of the keys, and the columns of a table of
/// which the query needs nothing.
final class Partitions {
    /// The types to which DuckDB converts a string as the readers do.
    private static final Pattern EXACT = Pattern.compile("VARCHAR|BIGINT|INTEGER|BOOLEAN|DATE|TIMESTAMP");

    /// Reads the columns of some files.
    interface Sampler {
        List<TableColumn> columnsOf(FileTable table, List<ListedFile> files) throws IOException, InterruptedException;
    }

    private final TableFiles files;
    private final FileTable table;
    private final PartitionFolders folders;
    private final ParsedQuery query;
    private final Session session;
    private final Sampler sampler;
    private @Nullable Set<String> needless;
    private @Nullable ChosenFiles listing;

    private Partitions(
            TableFiles files, PartitionFolders folders, ParsedQuery query, Session session, Sampler sampler) {
        this.files = files;
        this.table = files.table;
        this.folders = folders;
        this.query = query;
        this.session = session;
        this.sampler = sampler;
    }

    /// Returns empty if the table has no partitions, or the query has no condition on them.
    static Optional<Partitions> of(
            TableFiles files, Session.Statement statement, LocalTables.Sessions sessions, Sampler sampler)
            throws InterruptedException {
        Optional<PartitionFolders> folders = files.folders();
        if (folders.isEmpty()) {
            return Optional.empty();
        }
        Session session = sessions.get();
        ParsedQuery query = ParsedQuery.of(session, statement.sql(), statement.parameters());
        return query.isDescription()
                        || new PartitionFilter(query, files.table.name(), List.of(), session)
                                .restricts(folders.get().keys())
                ? Optional.of(new Partitions(files, folders.get(), query, session, sampler))
                : Optional.empty();
    }

    List<String> keys() {
        return folders.keys();
    }

    /// See [ParsedQuery#possibleColumnsOf].
    Optional<Set<String>> usedNames() {
        return query.possibleColumnsOf(table.name());
    }

    List<ListedFile> samples() {
        return folders.samples();
    }

    /// Files that have all columns and types of some groups of files with one schema each.
    List<ListedFile> samplesOf(List<List<ListedFile>> groups) {
        // The order of the columns is that in which the files first show them.
        return groups.size() == 1
                ? samples()
                : groups.stream()
                        .flatMap(each ->
                                Stream.concat(Stream.of(each.getFirst()), folders.firstSamplesAmong(each).stream()))
                        .toList();
    }

    /// Chooses among the paths of folders.
    Predicate<String> needed() throws IOException, InterruptedException {
        if (query.isDescription()) {
            return _ -> false;
        } else if (needless == null) {
            List<TableColumn> columns = sampler.columnsOf(table, samples());
            needless = folders.needless(
                    new PartitionFilter(
                            query,
                            table.name(),
                            columns.stream().map(TableColumn::column).toList(),
                            session),
                    keysAmong(columns).stream()
                            .filter(each -> query.names(each.name()))
                            .toList(),
                    session);
        }
        return Predicate.not(needless::contains);
    }

    /// A listing that has all needed files.
    ChosenFiles listing() throws IOException, InterruptedException {
        if (listing == null) {
            listing = files.listed.hasTooMany() ? files.list(needed()) : files.listed;
        }
        return listing;
    }

    /// The needed files and some samples, in the order of their paths.
    List<ListedFile> neededFiles(List<ListedFile> samples) throws IOException, InterruptedException {
        Predicate<String> isNeeded = needed();
        return List.copyOf(Stream.concat(
                        files.all(listing()).stream().filter(each -> isNeeded.test(each.folder())), samples.stream())
                .collect(Collectors.toMap(ListedFile::toString, each -> each, (first, _) -> first, TreeMap::new))
                .values());
    }

    /// Whether the table has other files than the needed ones and [#samples].
    boolean leavesOutFiles() throws IOException, InterruptedException {
        return neededFiles(samples()).size() < files.listed.files().size();
    }

    /// The columns whose values come from the paths. In a text file, a column of its own hides such a one.
    private List<Column> keysAmong(List<TableColumn> columns) throws IOException, InterruptedException {
        Set<String> keys = new HashSet<>(folders.keys());
        boolean isParquet;
        try (ObjectCopies copies = ListedFile.copies(samples())) {
            isParquet = DataFile.of(samples(), copies).getFirst().isParquet();
        }
        if (!isParquet) {
            sampler.columnsOf(TableFiles.withPathColumns(table, "no"), samples())
                    .forEach(each -> keys.remove(each.key()));
        }
        boolean hasTextWithoutKeys = !TextOptions.of(table.options()).hasPathColumns()
                && files.listed.files().stream()
                                .map(TableFiles::isNamedAsParquet)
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
}
