package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.Column;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.child.FileColumn;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.text.TextOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/// Makes the [TextSource]s of a table for one query. Where a quick source would give other values or errors than
/// Hypha's readers, it makes a slower one.
///
/// @param newFile names a file for each copy or extract
record TextReading(Session session, FileTable table, ReadPath path, ColumnUse use, Supplier<Path> newFile) {
    /// DuckDB parses more columns faster than the scan writes them.
    private static final int FIRST_EXTRACT_MAX = 16;

    /// With more columns, the footer of a large extract does not fit the smallest budget.
    private static final int EXTRACT_MAX = 64;

    /// Reads one of [TextCopy#groups] for the first time.
    TextSource read(List<DataFile> group) throws IOException, InterruptedException {
        Optional<PlainText> plain = path.scans(group.getFirst()) ? scan(group.getFirst()) : Optional.empty();
        return plain.isPresent() ? prepare(plain.get()) : cleanCopy(group);
    }

    /// Returns the source itself if it serves the query, or else another for its files.
    TextSource prepare(TextSource source) throws IOException, InterruptedException {
        if (!source.namesBadLines(use)) {
            return cleanCopy(source.files());
        }
        TextSource quickest = source instanceof PlainText plain && plain.isWorthCopying(path) ? tryCopy(plain) : source;
        return quickest instanceof PlainText plain && plain.needsExtract(use, path) ? extract(plain, use) : quickest;
    }

    /// Copies a plain file to Parquet. That only saves time, so a query goes on without a copy that does not fit.
    TextSource tryCopy(PlainText plain) throws IOException, InterruptedException {
        plain.reads().set(Integer.MIN_VALUE); // a copy that fails is not tried again
        TextCopy copy = new TextCopy(newFile.get(), plain.files(), plain.contents(), Optional.empty(), false);
        if (!copy.fits(session)) {
            return plain;
        }
        ColumnUse texts = new ColumnUse(
                Optional.empty(),
                plain.columns().map(each -> new Column(each.name(), "VARCHAR")).toList(),
                Map.of(),
                Map.of());
        if (plain.needsExtract(texts, path) && plain.file().size() > session.diskBytes() / 2) {
            return plain; // Hypha's readers may have to write all its rows, and cannot be stopped without ending the
            // query
        }
        try {
            TextSource exact = plain.needsExtract(texts, path) ? extract(plain, texts) : plain;
            if (!(exact instanceof PlainText whole)) {
                return exact;
            }
            copy.write(session, whole.rows(Map.of(), texts));
            return copy;
        } catch (SqlException e) {
            if (e.kind() != SqlException.Kind.TOO_LARGE || session.isWorking()) {
                throw e;
            }
            session.run("RESET threads");
            return plain;
        }
    }

    /// Returns empty if the file is not plain.
    private Optional<PlainText> scan(DataFile file) throws IOException, InterruptedException {
        // Parquet needs a column even to count rows.
        List<String> names = use.names()
                .filter(all -> path.extracts() && all.size() <= FIRST_EXTRACT_MAX)
                .map(all -> all.isEmpty() ? List.of(TextSource.LINE) : List.copyOf(all))
                .orElse(List.of());
        Path content = path.expectsGrowth(file) ? Files.copy(file.path(), newFile.get()) : file.path();
        return scan(file, content, names, new AtomicInteger());
    }

    private Optional<PlainText> scan(DataFile file, Path content, List<String> names, AtomicInteger reads)
            throws InterruptedException {
        Path extract = newFile.get();
        // Only Hypha's readers know which words are NULL in a declared type.
        return session.scan(table, file.path(), content, extract, names)
                .filter(found -> found.columns().stream().allMatch(FileColumn::fitsDeclared))
                .map(found -> new PlainText(
                        content,
                        file,
                        found,
                        TextOptions.of(table.options()).nulls(),
                        extract,
                        Files.exists(extract) ? names : List.of(),
                        reads));
    }

    /// Scans a file again for other columns.
    private TextSource extract(PlainText plain, ColumnUse wanted) throws IOException, InterruptedException {
        List<String> names = plain.usedNames(wanted);
        Optional<PlainText> again = names.size() > EXTRACT_MAX
                ? Optional.empty()
                : scan(plain.file(), plain.path(), names, plain.reads()).filter(it -> it.hasExtractFor(wanted));
        return again.isPresent() ? again.get() : cleanCopy(plain.files());
    }

    private TextCopy cleanCopy(List<DataFile> files) throws IOException, InterruptedException {
        return TextCopy.of(session, table, files, newFile.get(), path).withProvenTypes(session);
    }
}
