package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.duckdb.internal.child.FileColumn;
import dev.hypha.sql.duckdb.internal.child.FileContent;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// What a query reads in place of some text files, until one of them changes.
sealed interface TextSource permits TextCopy, PlainText {
    /// No column of a file has a blank in front.
    String FILE = "\" file\"";
    String LINE = "\" line\"";

    /// The file that DuckDB reads.
    Path path();

    List<DataFile> files();

    /// One for each file.
    List<FileContent> contents();

    /// Whether [#LINE] has values.
    boolean hasLines();

    /// Whether a query can read it as it is.
    default boolean serves(ColumnUse use, ReadPath chosen) {
        return namesBadLines(use);
    }

    /// Whether it knows the line of each value that may not fit its type in a query.
    default boolean namesBadLines(ColumnUse use) {
        if (hasLines()) {
            return true;
        }
        Map<String, String> types = use.types();
        return columns()
                .map(use::signed)
                .allMatch(each -> each.converts(types.getOrDefault(each.lowerName(), "VARCHAR")));
    }

    /// All files that DuckDB may read.
    default Stream<Path> paths() {
        return Stream.of(path());
    }

    /// Those that Hypha has made, and so deletes.
    default Stream<Path> ownPaths() {
        return paths().filter(each -> !each.equals(files().getFirst().path()));
    }

    default Stream<FileColumn> columns() {
        return contents().stream().flatMap(each -> each.columns().stream());
    }
}
