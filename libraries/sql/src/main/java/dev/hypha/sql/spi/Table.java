package dev.hypha.sql.spi;

import java.util.Optional;
import java.util.function.Consumer;

/// A table whose rows are records.
///
/// Each component is a column, named in `snake_case`. It may be a text, an enum, an id of a node or task, a number, a
/// boolean, an `Instant`, a `Duration` (seconds, so name it `...Seconds`), a list of texts, or an `Optional` of one.
///
/// @param name in lower case
/// @param description one sentence: what a row is
/// @param row the type of the rows
/// @param reader reads rows in the process in which the query began. If the table has a `nodeReader`, it is only
///     asked for workers that cannot run that: those that drain, and those that lack the table
/// @param nodeReader reads the rows of one worker there, for users with the permission `read-state`
/// @param <R> a row
public record Table<R extends Record>(
        String name,
        String description,
        Class<R> row,
        Reader<ClusterScan, R> reader,
        Optional<Reader<Scan, R>> nodeReader) {

    /// Produces rows. It may leave out those that fail the scan's comparisons, but need not.
    ///
    /// @param <S> what it knows of the query
    /// @param <R> a row
    @FunctionalInterface
    public interface Reader<S extends Scan, R> {
        /// Reads the rows. If it throws another exception than those of [ClusterScan#require], all its rows count as
        /// missing.
        ///
        /// @param scan what the query needs
        /// @param rows receives them, on this thread
        /// @throws InterruptedException if the query is cancelled
        void read(S scan, Consumer<R> rows) throws InterruptedException;
    }

    /// Returns a table that is read where the query began. Its reader checks the rights of the user.
    public static <R extends Record> Table<R> of(
            String name, String description, Class<R> row, Reader<ClusterScan, R> reader) {
        return new Table<>(name, description, row, reader, Optional.empty());
    }

    /// Returns a table of which each worker has its own rows. A worker sends only the needed columns of the rows that
    /// pass the comparisons, and equal rows once with their number.
    public static <R extends Record> Table<R> onEachWorker(
            String name, String description, Class<R> row, Reader<Scan, R> reader) {
        Reader<ClusterScan, R> none = (scan, _) -> scan.workers()
                .forEach(worker -> scan.missing(worker, "it drains, or its version does not have this table"));
        return new Table<>(name, description, row, none, Optional.of(reader));
    }
}
