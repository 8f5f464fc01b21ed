package dev.hypha.sql.duckdb.internal.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.internal.NativeLibraries;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.sql.SqlException;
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

/// One child with its folder. One thread at a time sends and receives; any may kill it.
final class ChildProcess {
    /// Of a JVM with `ExitOnOutOfMemoryError`.
    private static final int OUT_OF_HEAP = 3;

    private final Process process;
    private final Path folder;

    /// Holds few frames, so that a slow receiver slows the child.
    private final BlockingQueue<Frame> frames = new ArrayBlockingQueue<>(2);

    private final Thread reader;

    ChildProcess(ChildCommand command, Path parent) throws IOException {
        folder = Files.createTempDirectory(parent, "engine");
        Files.createDirectory(queryFolder());
        process = command.in(folder)
                .redirectError(folder.resolve("errors").toFile())
                .start();
        // A read of a pipe cannot be interrupted, and would hold the carrier of a virtual thread.
        reader = Thread.ofPlatform().daemon().name("hypha-sql-" + process.pid()).unstarted(this::read);
        reader.start();
    }

    private void read() {
        try (DataInputStream in = new DataInputStream(process.getInputStream())) {
            while (true) {
                frames.put(Frames.read(in));
            }
        } catch (IOException | InterruptedException e) {
            // The receiver finds that this thread has ended.
        }
    }

    /// The files of the current query, which may be deleted after it.
    Path queryFolder() {
        return folder.resolve("query");
    }

    void send(Kind kind, List<? extends @Nullable Object> parts) throws InterruptedException {
        try {
            Frames.write(process.getOutputStream(), kind, parts);
        } catch (IOException e) {
            throw ended();
        }
    }

    /// Waits for the next frame.
    ///
    /// @return empty if no frame has come in time
    Optional<Frame> receive(Duration time) throws InterruptedException {
        boolean hadEnded = !reader.isAlive();
        @Nullable Frame frame = frames.poll(time.toNanos(), TimeUnit.NANOSECONDS);
        if (frame == null && hadEnded) {
            throw ended();
        }
        return Optional.ofNullable(frame);
    }

    private SqlException ended() throws InterruptedException {
        if (process.waitFor(Duration.ofSeconds(1)) && process.exitValue() == OUT_OF_HEAP) {
            return SqlException.Kind.TOO_LARGE.because(
                    "a value of the query needs more memory than its budget; select a part of it, or raise sql.memory-bytes");
        }
        String said;
        try (InputStream errors = Files.newInputStream(folder.resolve("errors"))) {
            said = new String(errors.readNBytes(500), UTF_8).lines().limit(2).collect(Collectors.joining(" "));
        } catch (IOException e) {
            said = "";
        }
        if (said.matches(".*(UnsatisfiedLinkError|DuckDBNative|ExceptionInInitializerError).*")) {
            return SqlException.Kind.ENGINE.because(
                    NativeLibraries.problem("DuckDB", folder, "sql.folder or -Djava.io.tmpdir", said));
        }
        return SqlException.Kind.ENGINE.because("the process " + process.pid() + " of the query has ended"
                + (process.isAlive() ? "" : " with " + process.exitValue())
                + (said.isEmpty() ? "; the next query starts another" : ": " + said));
    }

    boolean isAlive() {
        return process.isAlive() && reader.isAlive();
    }

    long residentBytes() throws InterruptedException {
        return ResidentMemory.of(process.pid());
    }

    /// Ends the process, and deletes its files.
    void kill() {
        process.destroyForcibly();
        reader.interrupt();
        process.onExit().join();
        try {
            NodeFolder.deleteTree(folder);
        } catch (IOException e) {
            // It goes with the folder of all children.
        }
    }
}
