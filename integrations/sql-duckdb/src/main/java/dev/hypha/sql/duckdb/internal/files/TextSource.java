package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.duckdb.internal.child.FileColumn;
import dev.hypha.sql.duckdb.internal.child.FileContent;
import java.nio.file.Path;
import java.util.List;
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
