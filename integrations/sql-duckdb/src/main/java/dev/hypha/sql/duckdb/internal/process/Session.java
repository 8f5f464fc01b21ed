package dev.hypha.sql.duckdb.internal.process;

import dev.hypha.Progress;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.spi.internal.ObjectCopies;
import dev.hypha.sql.Column;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.RowReceiver;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.child.Budget;
import dev.hypha.sql.duckdb.internal.child.FileContent;
import dev.hypha.sql.duckdb.internal.child.Frames.Frame;
import dev.hypha.sql.duckdb.internal.child.Frames.Kind;
import dev.hypha.sql.internal.Deadline;
import dev.hypha.sql.internal.SqlSettings;
import dev.hypha.sql.internal.Values;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A child with a new database, lent to one query. While it waits for the child, it watches the deadline and the
/// disk. Not thread safe.
///
/// A child that is still working when its session closes is killed. DuckDB could be asked to stop, but some of its
/// functions run on for seconds.
public final class Session implements AutoCloseable {
    private static final Duration LOOK_PERIOD = Duration.ofMillis(20);
    private static final long DISK_PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Sessions pool;
    private final EngineProcess child;
    private final SqlSettings settings;
    private final Deadline deadline;
    private final Consumer<Progress> progress;

    private long diskCheckedNanos = System.nanoTime();
    private boolean working;
    private Progress latest = Progress.NONE;

    /// A statement with its parameters.
    ///
    /// @param place shows an offset in the statement to the user, if the user has written it
    public record Statement(String sql, List<@Nullable Object> parameters, LongFunction<String> place) {
        public static Statement of(String sql, List<@Nullable Object> parameters) {
            return new Statement(sql, parameters, _ -> "");
        }
    }

    Session(Sessions pool, EngineProcess child, SqlSettings settings, Deadline deadline, Consumer<Progress> progress) {
        this.pool = pool;
        this.child = child;
        this.settings = settings;
        this.deadline = deadline;
        this.progress = progress;
    }

    /// A folder that the database may read and write, and that is emptied when the session closes.
    public Path folder() {
        return child.queryFolder();
    }

    /// Whether the child is still busy with a request that has failed here, and so takes no other.
    public boolean isWorking() {
        return working;
    }

    public long diskBytes() {
        return settings.diskBytes();
    }

    public Deadline deadline() {
        return deadline;
    }

    public void report(Progress step) {
        latest = step;
        progress.accept(step);
    }

    /// Takes from the database all access to the outside but to some files and its folder, for good. Must precede
    /// any statement that a user has written.
    public void restrictTo(Collection<Path> files) throws InterruptedException {
        List<String> paths = files.stream()
                .flatMap(file ->
                        Stream.of(file.toString(), SqlText.pattern(file)).distinct())
                .toList();
        run("SET allowed_paths = " + SqlText.list(paths) + "; SET allowed_directories = "
                + SqlText.list(List.of(folder()))
                + "; SET enable_external_access = false; SET lock_configuration = true");
    }

    /// Runs a statement of Hypha's own, and returns its rows.
    public List<List<@Nullable Object>> run(String sql, @Nullable Object... parameters) throws InterruptedException {
        return run(Statement.of(sql, Arrays.asList(parameters)));
    }

    public List<List<@Nullable Object>> run(Statement statement) throws InterruptedException {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        boolean unusedTruncated = stream(statement, Long.MAX_VALUE, rows::add);
        return rows;
    }

    /// Returns the columns of a query without running it.
    public List<Column> describe(Statement query) throws InterruptedException {
        String prefix = "DESCRIBE ";
        return run(new Statement(
                        prefix + query.sql, query.parameters, offset -> query.place.apply(offset - prefix.length())))
                .stream()
                .map(row -> new Column(String.valueOf(row.get(0)), String.valueOf(row.get(1))))
                .toList();
    }

    /// Runs a statement, and hands over its rows.
    ///
    /// @return whether there are more rows than the limit
    public boolean stream(Statement statement, long rowsMax, RowReceiver receiver) throws InterruptedException {
        return exchange(Kind.RUN, List.of(statement.sql, statement.parameters, rowsMax), statement.place, receiver);
    }

    /// Appends rows with their numbers to a table, whose first column stays NULL.
    public void append(String table, byte[] counted) throws InterruptedException {
        boolean unusedTruncated = exchange(Kind.APPEND, List.of(table, counted), _ -> "", _ -> {});
    }

    /// Copies the text files of a table to one file of clean rows, and returns the columns of each.
    public List<FileContent> clean(FileTable table, List<Path> files, Path target) throws InterruptedException {
        return read(Kind.CLEAN, table, files, target.toString());
    }

    /// Finds the columns of a text file, if DuckDB can read it as it is.
    ///
    /// @param content the file, or a copy of it
    /// @param extract receives the texts of the named columns, if there is room
    public Optional<FileContent> scan(FileTable table, Path file, Path content, Path extract, List<String> named)
            throws InterruptedException {
        return read(Kind.SCAN, table, List.of(file), content.toString(), extract.toString(), named).stream()
                .findAny();
    }

    /// The most memory that the child may use.
    public long memoryBytes() {
        return settings.memoryBytes();
    }

    private List<FileContent> read(Kind kind, FileTable table, List<Path> files, Object... more)
            throws InterruptedException {
        List<FileContent> columns = new ArrayList<>();
        List<Object> request = new ArrayList<>(List.of(
                files.stream().map(Path::toString).toList(),
                table.options().entrySet().stream()
                        .flatMap(each -> Stream.of(each.getKey(), each.getValue()))
                        .toList(),
                table.columns().stream()
                        .flatMap(each -> Stream.of(each.name(), each.type()))
                        .toList()));
        request.addAll(List.of(more));
        boolean unusedTruncated = exchange(kind, request, _ -> "", row -> columns.add(FileContent.of(row)));
        return columns;
    }

    private boolean exchange(Kind kind, List<Object> request, LongFunction<String> place, RowReceiver receiver)
            throws InterruptedException {
        working = true;
        child.send(kind, request);
        while (true) {
            Frame frame = next();
            switch (frame.kind()) {
                case COLUMNS -> {
                    List<String> names = frame.texts(0);
                    List<String> types = frame.texts(1);
                    receiver.begin(IntStream.range(0, names.size())
                            .mapToObj(each -> new Column(names.get(each), types.get(each)))
                            .toList());
                }
                case ROWS -> {
                    for (ByteBuffer rows = ByteBuffer.wrap(frame.bytes(0)); rows.hasRemaining(); ) {
                        receiver.accept(Values.readList(rows));
                    }
                }
                case PROGRESS ->
                    progress.accept(
                            kind == Kind.CLEAN || kind == Kind.SCAN
                                    ? latest
                                    : new Progress(frame.number(0), 100, "computing"));
                case DONE -> {
                    working = false;
                    return Objects.equals(frame.parts().getFirst(), true);
                }
                case ERROR -> {
                    working = false;
                    throw SqlException.Kind.valueOf(frame.text(0))
                            .because(ObjectCopies.withObjects(frame.text(1)) + place.apply(frame.number(2)));
                }
                default -> throw new IllegalStateException(frame.kind() + " is no reply");
            }
        }
    }

    private Frame next() throws InterruptedException {
        while (true) {
            Duration unusedTime = deadline.remaining();
            checkDisk();
            Optional<Frame> frame = child.receive(LOOK_PERIOD);
            if (frame.isPresent()) {
                return frame.get();
            }
        }
    }

    private void checkDisk() {
        long now = System.nanoTime();

        if (now - diskCheckedNanos >= DISK_PERIOD_NANOS) {
            diskCheckedNanos = now;
            requireDisk(0);
        }
    }

    /// Throws unless the query may write some more bytes to its folder.
    public void requireDisk(long more) {
        try (Stream<Path> files = Files.walk(folder())) {
            if (files.mapToLong(file -> file.toFile().length()).sum() + more > settings.diskBytes()) {
                throw Budget.DISK.exceeded(settings.diskBytes());
            }
        } catch (IOException | UncheckedIOException e) {
            // DuckDB has just deleted a file; the next check counts again.
        }
    }

    @Override
    public void close() {
        boolean usable = false;
        try {
            // What an allocator keeps would count against the next query.
            if (!working && child.measure() < settings.memoryBytes() / 4 * 3) {
                NodeFolder.deleteTree(folder());
                Files.createDirectory(folder());
                child.send(Kind.RESET, List.of());
                usable = true;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | SqlException e) {
            // It has ended, and is replaced.
        } finally {
            pool.giveBack(child, usable);
        }
    }
}
