package dev.hypha.text.internal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// One listing of a [FileSet]: the files to read, and notes on the others. Not thread safe.
public final class ChosenFiles {
    /// The most files that are kept.
    public static final int FILES_MAX = 100_000;

    private static final int NOTES_MAX = 5;

    private final FileSet set;
    private final TableLogs candidates;
    private final SortedMap<String, ListedFile> files = new TreeMap<>();
    private final SortedMap<String, ListedFile> lastOfFolders = new TreeMap<>();
    private final SortedSet<String> unfinished = new TreeSet<>();
    private final List<TableLog> logs;
    private final boolean exists;
    private Optional<ListedFile> abovePattern = Optional.empty();
    private int unnamed;
    private boolean hasTooMany;

    /// Lists a set.
    ///
    /// @param needsFolders whether `**/` stands for at least one folder, as it does in tables
    /// @param isWanted chooses among the folders
    public ChosenFiles(FileSet set, boolean needsFolders, Predicate<String> isWanted) throws IOException {
        this.set = set;
        candidates = new TableLogs(set.resolvedTop());
        Optional<PathPattern> strict =
                set.pattern().filter(each -> needsFolders && each.toString().contains("**/"));
        exists = set.walk(candidates, file -> {
            if (strict.isPresent() && !strict.get().matchesWithFolders(file.below())) {
                abovePattern = Stream.concat(abovePattern.stream(), Stream.of(file))
                        .min(Comparator.comparing(ListedFile::below));
            } else if (isWanted.test(file.folder()) && isFinished(file)) {
                add(file);
            }
        });
        if (lastOfFolders.values().stream().anyMatch(each -> each.below().endsWith(".parquet"))) {
            candidates.lookAround(set.showsTop(), List.of(TableFormat.values()));
        } else if (lastOfFolders.values().stream()
                .anyMatch(each -> FileChoice.nameOf(each.below()).startsWith("part-"))) {
            candidates.lookAround(set.showsTop(), List.of(TableFormat.SPARK)); // the only one that writes text
        }
        logs = candidates.find();
        for (TableLog log : logs) {
            Stream.of(files, lastOfFolders).forEach(all -> all.values().removeIf(each -> isPartOf(log, each)));
        }
    }

    /// A pattern may ask for the log itself.
    private boolean isPartOf(TableLog log, ListedFile file) {
        return log.has(candidates.resolve(file.below()))
                && set.pattern().filter(each -> !each.toString().endsWith("*")).isEmpty();
    }

    private boolean isFinished(ListedFile file) {
        if (!UnfinishedFiles.hasEnding(file.below())
                || UnfinishedFiles.hasEnding(
                        set.pattern().map(PathPattern::toString).orElse(set.top()))) {
            return true;
        }
        boolean isLeftOut = UnfinishedFiles.hasSureEnding(file.below());
        unfinished.add(file + " is named like a backup or an unfinished file, and is "
                + (isLeftOut ? "left out" : "read") + "; a pattern chooses the files");
        if (unfinished.size() > NOTES_MAX) {
            unfinished.removeLast();
            unnamed++;
        }
        return !isLeftOut;
    }

    private void add(ListedFile file) {
        lastOfFolders.merge(file.folder(), file, BinaryOperator.maxBy(Comparator.comparing(ListedFile::below)));
        if (!hasTooMany) {
            files.put(file.toString(), file);
            hasTooMany = files.size() > FILES_MAX;
        }
    }

    /// False if a bucket has no key there.
    public boolean exists() {
        return exists;
    }

    /// Whether [#files] lacks some.
    public boolean hasTooMany() {
        return hasTooMany;
    }

    /// In the order of their paths. One with several links counts once.
    public List<ListedFile> files() {
        return List.copyOf(files.values());
    }

    /// The last file of each folder, also if there are too many files.
    public List<ListedFile> lastOfFolders() {
        return List.copyOf(lastOfFolders.values());
    }

    public List<TableLog> logs() {
        return logs;
    }

    public List<String> notes() {
        List<String> notes = new ArrayList<>(unfinished);
        if (unnamed > 0) {
            notes.add(notes.removeLast() + " (and " + unnamed + " more like this)");
        }
        abovePattern.ifPresent(file -> notes.add("files such as " + file
                + " are left out, because **/ stands for at least one folder; {**/,} in its place includes them"));
        return notes;
    }

    /// A note for each log of a table that has some of the files.
    public List<String> notesOnLogs() {
        return logs.stream()
                .filter(log -> !filesOf(log, _ -> true).isEmpty())
                .map(log -> log.note() + "; the option " + FileOptions.TABLE_LOG + "=ignore hides this note")
                .toList();
    }

    /// Refuses files whose rows a log has removed.
    ///
    /// @param givesRows chooses among the folders
    /// @throws FileSet.Refusal if the rows would be wrong
    public void checkLogs(Predicate<String> givesRows) throws IOException {
        for (TableLog log : logs) {
            List<String> paths = filesOf(log, givesRows);
            Optional<String> objection = paths.isEmpty() ? Optional.empty() : log.objection(paths);
            if (objection.isPresent()) {
                throw new FileSet.Refusal(log + ". That log " + objection.get()
                        + ", which would still count; export the current rows, or read all files with the option "
                        + FileOptions.TABLE_LOG + "=ignore");
            }
        }
    }

    private List<String> filesOf(TableLog log, Predicate<String> isWanted) {
        return files.values().stream()
                .filter(each -> isWanted.test(each.folder()))
                .map(each -> candidates.resolve(each.below()))
                .filter(each -> log.governs(each) && !log.has(each))
                .toList();
    }
}
