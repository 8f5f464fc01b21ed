package dev.hypha.sql;

import dev.hypha.Progress;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.spi.Catalogue;
import dev.hypha.spi.internal.Services;
import dev.hypha.sql.spi.Requester;
import dev.hypha.sql.spi.Table;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs SQL queries over the state of a cluster and the files of its nodes.
///
/// ```java
/// record Waiting(String function, long tasks) {}
///
/// List<Waiting> waiting = Sql.of(runtime)
///         .query("select function, count(*) as tasks from tasks where state = ? group by function", "QUEUED")
///         .as(Waiting.class);
/// ```
///
/// A query is one `SELECT` in DuckDB's dialect, and changes nothing. It runs in a child process, which the first
/// query starts. If a node does not answer, the result has the rows of the others and says who is missing, unless the
/// query is [#strict]. Interrupting the thread cancels the query on all nodes.
///
/// Immutable and thread safe; methods block.
public interface Sql {
    /// Returns the queries of a cluster, with the rights of this runtime.
    ///
    /// @param runtime a client or a worker; its section `sql` sets the budget of queries
    /// @return queries that may take 10 minutes, and wait 5 s for each node
    /// @throws SqlException if `dev.hypha:sql-duckdb` is not on the class path
    static Sql of(ClusterRuntime runtime) {
        return provider().of(runtime);
    }

    /// Starts an engine that belongs to no runtime: for files of this machine, or for a program that wants the engine
    /// to start while it connects.
    ///
    /// @return the engine, which its caller closes
    /// @throws SqlException if `dev.hypha:sql-duckdb` is not on the class path
    static Engine startEngine() {
        return provider().startEngine(OptionalLong.empty());
    }

    /// Starts such an engine with another budget than 2 GB, or a third of a smaller machine.
    ///
    /// @param memoryBytes how much the process of a query may use; at least 300 MB
    /// @return the engine, which its caller closes
    static Engine startEngine(long memoryBytes) {
        return provider().startEngine(OptionalLong.of(memoryBytes));
    }

    /// Starts such an engine with other budgets.
    ///
    /// @param memoryBytes as for [#startEngine(long)]; empty for the default
    /// @param diskBytes how much the temporary files of a query may take; empty for 20 GB
    /// @return the engine, which its caller closes
    static Engine startEngine(OptionalLong memoryBytes, OptionalLong diskBytes) {
        return provider().startEngine(memoryBytes, diskBytes);
    }

    private static Provider provider() {
        return Services.load(Provider.class).stream()
                .findFirst()
                .orElseThrow(() -> SqlException.Kind.ENGINE.because(
                        "there is no engine on the class path; add dev.hypha:sql-duckdb"));
    }

    /// Runs a query, and keeps its rows in memory.
    ///
    /// @param text one `SELECT`, in which each `?` stands for a parameter
    /// @param parameters texts, numbers, booleans, enums, ids, bytes, times, durations as seconds, or lists
    ///     of these, and null for NULL. They are always data, and never a part of the text
    /// @return the result
    /// @throws SqlException if the query is wrong, refused or fails, or if its rows take more than about 256 MB
    /// @throws InterruptedException if interrupted; the query is cancelled
    SqlResult query(String text, @Nullable Object... parameters) throws InterruptedException;

    /// Runs a query, and hands over its rows one by one, so that their number is not limited.
    ///
    /// @param text as for [#query]
    /// @param parameters as for [#query]
    /// @param receiver is called on this thread; a query can still fail after its first rows
    /// @return how the result came about
    /// @throws SqlException if the query is wrong, refused or fails
    /// @throws InterruptedException if interrupted; the query is cancelled
    SqlReport stream(String text, List<? extends @Nullable Object> parameters, RowReceiver receiver)
            throws InterruptedException;

    /// Returns queries that fail, before their first row, if a node or a part of a table is missing.
    Sql strict();

    /// Returns queries with another deadline.
    ///
    /// @param time for a whole query, more than zero
    Sql within(Duration time);

    /// Returns queries that wait for another time until a node counts as missing. A node that has answered may then
    /// work on its files until shortly before the deadline.
    ///
    /// @param time more than zero
    Sql waiting(Duration time);

    /// Returns queries that end after some rows, and say so by [SqlReport#truncated].
    ///
    /// @param rows at least 1
    Sql limitedTo(long rows);

    /// Returns queries that need the rights of a user too.
    Sql onBehalfOf(Requester user);

    /// Returns queries that also have files of this machine as a table. It hides any other table of its name.
    Sql with(FileTable files);

    /// Returns queries that have one more table, which is read in this process.
    Sql with(Table<?> table);

    /// Returns queries that say what they are doing, a few times a second and on the query's thread.
    Sql reporting(Consumer<Progress> listener);

    /// The child processes in which queries run. Thread safe.
    interface Engine extends AutoCloseable {
        /// Returns queries without a cluster, which have only the tables that they are given.
        Sql local();

        /// Returns the queries of a cluster, like [Sql#of].
        Sql of(ClusterRuntime runtime);

        /// The functions that queries call, for a client that lists its catalogues. Others find them without it.
        List<Catalogue> catalogues();

        /// Ends the processes, and deletes their files. Queries that still run fail.
        @Override
        void close();
    }

    /// An implementation, listed in `META-INF/services`. Not for applications.
    interface Provider {
        /// See [Sql#of].
        Sql of(ClusterRuntime runtime);

        /// See [Sql#startEngine].
        Engine startEngine(OptionalLong memoryBytes);

        /// See [Sql#startEngine(OptionalLong, OptionalLong)].
        default Engine startEngine(OptionalLong memoryBytes, OptionalLong diskBytes) {
            if (diskBytes.isPresent()) {
                throw SqlException.Kind.ENGINE.because(
                        getClass().getName() + " cannot limit temporary files; leave that limit out");
            }
            return startEngine(memoryBytes);
        }
    }
}
