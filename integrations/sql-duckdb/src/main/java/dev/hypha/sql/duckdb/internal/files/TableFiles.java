package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.SqlException;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The files of a table, as one query finds them.
final class TableFiles {
    private static final String PATH_COLUMNS = "path-columns";
    private static final Pattern TEXT = Pattern.compile("(?is).*\\.(csv|tsv|txt|json|jsonl|ndjson)(\\.\\w{2,3})?");

    /// With the options that its files imply.
    final FileTable table;

    final FileOptions options;
    final ChosenFiles listed;

    private final FileSet set;
    private final boolean isOfStream;

    TableFiles(FileTable given) throws IOException {
        set = FileSet.of(given.path());
        listed = new ChosenFiles(set, true, _ -> true);
        if (!listed.exists() && given.columns().isEmpty()) {
            throw new NoSuchFileException(given.path());
        }
        options = FileOptions.of(given.options());
        isOfStream = listed.lastOfFolders().stream().anyMatch(each -> PathPartitions.isResultOfDay(each.below()));
        table = isOfStream && !given.options().containsKey(PATH_COLUMNS) ? withPathColumns(given, "yes") : given;
    }

    static FileTable withPathColumns(FileTable table, String value) {
        Map<String, String> options = new HashMap<>(table.options());
        options.put(PATH_COLUMNS, value);
        return new FileTable(table.name(), table.path(), table.columns(), options);
    }

    static boolean isNamedAsParquet(ListedFile file) {
        return file.below().endsWith(".parquet");
    }

    static boolean isNamedAsText(ListedFile file) {
        return TEXT.matcher(file.below()).matches();
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>(listed.notes());
        listed.lastOfFolders().stream()
                .filter(this::lacksDay)
                .findFirst()
                .ifPresent(file -> notes.add("files such as " + file
                        + " are in no folder of a day, so conditions on day miss their rows; compare their own times"));
        return notes;
    }

    /// Whether a stream has written a file before it sorted its results by day.
    private boolean lacksDay(ListedFile file) {
        return isOfStream && PathPartitions.of(file.folder()).isEmpty();
    }

    /// Whether a query may leave out partitions. Other files of this machine cost little to look at.
    boolean mayBePruned() {
        return options.prunes().orElse(ObjectPath.is(table.path()) || isOfStream || listed.hasTooMany());
    }

    boolean hasLogToCheck() {
        return options.checksLogs() && !listed.logs().isEmpty();
    }

    Optional<PartitionFolders> folders() {
        return PartitionFolders.of(
                listed.lastOfFolders().stream().filter(each -> !lacksDay(each)).toList(),
                TextOptions.of(table.options()).nulls());
    }

    /// Lists some folders again.
    ChosenFiles list(Predicate<String> isWanted) throws IOException {
        return new ChosenFiles(set, true, isWanted);
    }

    /// Returns the files of a listing, unless it has too many.
    List<ListedFile> all(ChosenFiles listing) {
        if (listing.hasTooMany()) {
            throw SqlException.Kind.FILE.because("the table " + table.name() + " has more than " + ChosenFiles.FILES_MAX
                    + " files; choose some by a pattern, or by a condition on its partitions");
        }
        return listing.files();
    }
}
