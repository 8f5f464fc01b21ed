package dev.hypha.sql.duckdb.internal.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.core.internal.children.ChildProcess;
import dev.hypha.core.internal.children.Dismissal;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.internal.NativeLibraries;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.child.Budget;
import dev.hypha.sql.duckdb.internal.child.Frames;
import dev.hypha.sql.duckdb.internal.child.Frames.Frame;
import dev.hypha.sql.duckdb.internal.child.Frames.Kind;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A child with DuckDB. One thread at a time sends and receives; any may kill it.
final class EngineProcess extends ChildProcess {
    /// Of a JVM with `ExitOnOutOfMemoryError`.
    private static final int OUT_OF_HEAP = 3;

    /// Holds few frames, so that a slow receiver slows the child.
    private final BlockingQueue<Frame> frames = new ArrayBlockingQueue<>(2);

    private final Thread reader;

    EngineProcess(ChildCommand command, Path folder, long memoryBytes) throws IOException {
        Files.createDirectory(folder.resolve("query"));
        super(
                command.in(folder)
                        .redirectError(folder.resolve("errors").toFile())
                        .start(),
                folder,
                memoryBytes);
        // A read of a pipe cannot be interrupted, and would hold the carrier of a virtual thread.
        reader = Thread.ofPlatform()
                .daemon()
                .name("hypha-sql-" + process().pid())
                .unstarted(this::read);
        reader.start();
    }

    private void read() {
        try (DataInputStream in = new DataInputStream(process().getInputStream())) {
            while (true) {
                frames.put(Frames.read(in));
            }
        } catch (IOException | InterruptedException e) {
            // The receiver finds that this thread has ended.
        }
    }

    /// The files of the current query, which may be deleted after it.
    Path queryFolder() {
        return folder().resolve("query");
    }

    void send(Kind kind, List<? extends @Nullable Object> parts) throws InterruptedException {
        try {
            Frames.write(process().getOutputStream(), kind, parts);
        } catch (IOException e) {
            throw failure();
        }
    }

    /// Waits for the next frame.
    ///
    /// @return empty if no frame has come in time
    Optional<Frame> receive(Duration time) throws InterruptedException {
        boolean hadEnded = !reader.isAlive();
        @Nullable Frame frame = frames.poll(time.toNanos(), TimeUnit.NANOSECONDS);
        if (frame == null && hadEnded) {
            throw failure();
        }
        return Optional.ofNullable(frame);
    }

    private SqlException failure() throws InterruptedException {
        if (ceilingBytes().isPresent()) {
            return SqlException.Kind.TOO_LARGE.because(
                    "the query was stopped at " + MemorySizes.text(residentBytes()) + " of memory, because the "
                            + MemorySizes.text(ceilingBytes().getAsLong())
                            + " of its container or machine were full; lower sql.memory-bytes, so that queries use the disk sooner, or sql.engines, or add memory");
        }
        if (exceededMemory()) {
            return Budget.MEMORY.exceeded(memoryBytes());
        }
        if (process().waitFor(Duration.ofSeconds(1)) && process().exitValue() == OUT_OF_HEAP) {
            return SqlException.Kind.TOO_LARGE.because(
                    "a value of the query needs more memory than its budget; select a part of it, or raise sql.memory-bytes");
        }
        String said;
        try (InputStream errors = Files.newInputStream(folder().resolve("errors"))) {
            said = new String(errors.readNBytes(500), UTF_8).lines().limit(2).collect(Collectors.joining(" "));
        } catch (IOException e) {
            said = "";
        }
        if (said.matches(".*(UnsatisfiedLinkError|DuckDBNative|ExceptionInInitializerError).*")) {
            return SqlException.Kind.ENGINE.because(
                    NativeLibraries.problem("DuckDB", folder(), "sql.folder or -Djava.io.tmpdir", said));
        }
        return SqlException.Kind.ENGINE.because("the process " + process().pid() + " of the query has ended"
                + (process().isAlive() ? "" : " with " + process().exitValue())
                + (said.isEmpty() ? "; the next query starts another" : ": " + said));
    }

    @Override
    public boolean isAlive() {
        return super.isAlive() && reader.isAlive();
    }

    @Override
    protected void ended(Dismissal why) {
        reader.interrupt();
    }
}
