package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.Progress;
import dev.hypha.spi.internal.ObjectCopies;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.duckdb.internal.child.ColumnFacts;
import dev.hypha.sql.duckdb.internal.child.FileColumn;
import dev.hypha.sql.duckdb.internal.child.FileContent;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.text.TextOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The files of a table on this machine, as they were when it was opened. Thread safe.
public final class OpenTable {
    private static final int NOTES_MAX = 5;
    private static final int PLAIN_FILES_MAX = 64;
    private static final int FINGERPRINTS_MAX = 1_000;

    private final FileTable table;
    private final List<DataFile> files;
    private final List<ParquetFiles> parquet;
    private final List<TextSource> texts;
    private final Map<String, TextColumn> textColumns;
    private final boolean hasOrigin;
    private final List<ColumnFacts> textFacts;

    private OpenTable(FileTable table, List<DataFile> files, List<ParquetFiles> parquet, List<TextSource> texts) {
        this.table = table;
        this.files = files;
        this.parquet = parquet;
        this.texts = texts;
        textColumns = TextColumn.byName(texts.stream().flatMap(TextSource::columns));
        textFacts = ColumnFacts.condensed(
                texts.stream().flatMap(TextSource::columns).map(FileColumn::facts));
        hasOrigin = TextOptions.of(table.options()).hasOrigin();
    }

    /// @param earlier what may still stand for some of the files
    static OpenTable of(TextReading reading, List<DataFile> files, List<TextSource> earlier, Pace pace)
            throws IOException, InterruptedException {
        Session session = reading.session();
        FileTable table = reading.table();
        Set<DataFile> rest = new LinkedHashSet<>(files);
        List<TextSource> texts = new ArrayList<>();
        for (TextSource each : earlier) {
            if (rest.containsAll(each.files()) && each.paths().allMatch(Files::exists)) {
                texts.add(reading.prepare(each));
                each.files().forEach(rest::remove);
            }
        }
        List<Path> parquet = new ArrayList<>();
        List<DataFile> unread = new ArrayList<>();
        for (DataFile each : rest) {
            if (each.isParquet()) {
                parquet.add(each.path());
            } else {
                unread.add(each);
            }
        }
        long done = 0;
        long total = unread.stream().mapToLong(DataFile::size).sum();
        for (List<DataFile> group : TextCopy.groups(unread, reading.path(), pace.mayGiveUp())) {
            pace.check(done, total);
            session.report(new Progress(
                    done,
                    total,
                    ObjectCopies.withObjects("reading " + group.getFirst().path())));
            TextSource source = reading.read(group);
            texts.add(
                    source instanceof PlainText plain
                                    && texts.stream()
                                                    .filter(PlainText.class::isInstance)
                                                    .count()
                                            >= PLAIN_FILES_MAX
                            ? reading.tryCopy(plain)
                            : source);
            done += group.stream().mapToLong(DataFile::size).sum();
        }
        Map<DataFile, Integer> places = new HashMap<>();
        files.forEach(each -> places.put(each, places.size()));
        texts.sort(
                Comparator.comparingInt(each -> places.getOrDefault(each.files().getFirst(), 0)));
        return new OpenTable(table, files, ParquetFiles.of(session, parquet), texts);
    }

    /// Whether it has the rows of these files. Cleaners of temporary folders delete old copies.
    boolean standsFor(List<DataFile> now) {
        return files.equals(now) && texts.stream().flatMap(TextSource::paths).allMatch(Files::exists);
    }

    /// Whether a query can read it as it is.
    boolean serves(ColumnUse use, ReadPath path) {
        return texts.stream().allMatch(each -> each.serves(use, path));
    }

    FileTable definition() {
        return table;
    }

    List<DataFile> files() {
        return files;
    }

    List<TextSource> texts() {
        return texts;
    }

    /// Some of its files, chosen alike on all nodes.
    List<Long> fingerprints() {
        return files.stream()
                .map(DataFile::fingerprint)
                .sorted()
                .limit(FINGERPRINTS_MAX)
                .toList();
    }

    /// The files that a query of it reads.
    public List<Path> paths() {
        return Stream.concat(
                        parquet.stream().flatMap(each -> each.paths().stream()),
                        texts.stream().flatMap(TextSource::paths))
                .toList();
    }

    /// What [TableTypes] needs. Without files, it has the declared columns.
    ///
    /// @param isPart whether other files of the table may have the declared columns that these lack
    TableFacts facts(boolean isPart) {
        List<TableColumn> declared = table.columns().stream()
                .map(each -> new TableColumn(each.name(), each.type(), false))
                .toList();
        List<TableColumn> stored = (textColumns.isEmpty() && parquet.isEmpty()
                        ? declared.stream()
                        : parquet.stream().flatMap(each -> each.columns().stream()))
                .distinct()
                .toList();
        Set<String> present = new HashSet<>(textColumns.keySet());
        stored.forEach(each -> present.add(each.key()));
        List<TableColumn> appended = Stream.concat(
                        declared.stream().filter(each -> isPart && !present.contains(each.key())),
                        hasOrigin ? TableView.ORIGIN.stream() : Stream.empty())
                .toList();
        appended.forEach(each -> present.add(each.key()));
        return new TableFacts(stored, textFacts, appended, notes(present));
    }

    /// What a reader of results should know about its files.
    private List<String> notes(Set<String> present) {
        List<String> notes = new ArrayList<>();
        List<FileContent> contents =
                texts.stream().flatMap(each -> each.contents().stream()).toList();
        addSome(notes, contents.stream().flatMap(each -> each.losses().stream()));
        addSome(notes, contents.stream().flatMap(each -> each.notes().stream()));
        contents.stream()
                .flatMap(each -> each.choices().stream())
                .collect(Collectors.groupingBy(
                        note -> note.substring(note.lastIndexOf(';')), TreeMap::new, Collectors.toList()))
                .values()
                .forEach(withOneOption -> addSome(notes, withOneOption.stream()));
        table.columns().stream()
                .filter(each -> !present.contains(each.name().toLowerCase(Locale.ROOT)))
                .forEach(each -> notes.add(
                        "the column " + each.name() + " of " + table.name() + " is declared, but no file has it"));
        if (textColumns.values().stream().anyMatch(each -> each.parts().size() < contents.size())) {
            notes.add("the files of " + table.name() + " have different columns; where a file lacks one, it is NULL");
        }
        return notes.stream().map(ObjectCopies::withObjects).toList();
    }

    static void addSome(List<String> notes, Stream<String> ofOneKind) {
        List<String> all = ofOneKind.toList();
        notes.addAll(all.subList(0, Math.min(all.size(), NOTES_MAX)));
        if (all.size() > NOTES_MAX) {
            notes.add(notes.removeLast() + " (and " + (all.size() - NOTES_MAX) + " more like this)");
        }
    }

    /// Returns a query of its rows, with the columns of the whole table.
    public String select(ColumnUse use, String node) {
        for (TextSource each : texts) {
            if (each instanceof PlainText plain) {
                plain.reads().incrementAndGet();
            }
        }
        return new TableView(table, use, Optional.of(node).filter(_ -> hasOrigin)).of(parquet, texts);
    }
}
