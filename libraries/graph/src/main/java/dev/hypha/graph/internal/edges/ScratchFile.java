package dev.hypha.graph.internal.edges;

import static dev.hypha.graph.internal.EngineAccess.access;

import dev.hypha.graph.GraphException;
import dev.hypha.graph.internal.Links;
import dev.hypha.spi.internal.LocalDisk;
import dev.hypha.spi.internal.Thresholds;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/// A temporary file that is mapped into memory, so that it takes no heap. One thread writes it; afterwards any may
/// read.
final class ScratchFile implements AutoCloseable {
    private static final long FIRST_BYTES = Thresholds.of(1 << 16, 16);
    private static final long GROWTH_MAX = 1L << 30;
    private static final int ROUND_NUMBERS = Thresholds.of(1 << 17, 7);

    private final Path folder = LocalDisk.defaultFolder();
    private @Nullable FileChannel file;
    private Arena arena = Arena.ofShared();
    private MemorySegment memory = MemorySegment.NULL;
    private long size;

    /// Valid until the file grows.
    MemorySegment memory() {
        return memory;
    }

    /// The number of `long`s in it.
    long count() {
        return size / Long.BYTES;
    }

    long get(long index) {
        return memory.getAtIndex(ValueLayout.JAVA_LONG, index);
    }

    void set(long index, long value) {
        memory.setAtIndex(ValueLayout.JAVA_LONG, index, value);
    }

    void add(long value) {
        set(grow(1), value);
    }

    /// Appends zeros, and returns the index of the first.
    long grow(long count) {
        long first = count();
        size += count * Long.BYTES;
        if (size > memory.byteSize()) {
            map(Math.max(size, memory.byteSize() + Math.clamp(memory.byteSize(), FIRST_BYTES, GROWTH_MAX)));
        }
        return first;
    }

    @SuppressWarnings("MustBeClosedChecker") // the next mapping closes the arena, or else close() does
    private void map(long bytes) {
        try {
            // A write to a mapped file on a full disk would be an error of the JVM.
            if (LocalDisk.freeBytes(folder) < 2 * (bytes - memory.byteSize())) {
                throw new IOException("its disk is nearly full");
            }
            if (file == null) {
                file = FileChannel.open(
                        Files.createTempFile(Files.createDirectories(folder), "hypha-graph", ""),
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
            }
            arena.close();
            arena = Arena.ofShared();
            memory = file.map(FileChannel.MapMode.READ_WRITE, 0, bytes, arena);
        } catch (IOException e) {
            throw new GraphException(
                    GraphException.Kind.FAILED,
                    "the copy of the graph cannot be written to " + folder + "; make room, or set java.io.tmpdir",
                    e);
        }
    }

    /// Gives the other workers the content that the first one has. Needs all workers.
    void takeFromFirstWorker(Links links, Assignment assignment) throws IOException, InterruptedException {
        boolean isFirst = assignment.worker() == 0;
        long total = NumberMail.gather(links, assignment, count()).getFirst()[0];
        var _ = grow(total - count());
        long[] block = new long[(int) Math.min(ROUND_NUMBERS, total)];
        for (long at = 0; at < total; at += block.length) {
            int some = (int) Math.min(block.length, total - at);
            if (isFirst) {
                MemorySegment.copy(memory, ValueLayout.JAVA_LONG, at * Long.BYTES, block, 0, some);
            }
            // All answer, so that the first one is never more than a round ahead.
            links.exchange(
                    (_, out) -> {
                        out.writeInt(isFirst ? some : 0);
                        access().write(out, block, 0, isFirst ? some : 0);
                        access().flush(out);
                    },
                    (_, in) -> access().read(in, block, 0, in.readCount(some)));
            if (!isFirst) {
                MemorySegment.copy(block, 0, memory, ValueLayout.JAVA_LONG, at * Long.BYTES, some);
            }
        }
    }

    /// Deletes the file. May be repeated.
    @Override
    public void close() {
        if (arena.scope().isAlive()) {
            arena.close();
        }
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            // Its content is not needed any more.
        }
    }
}
