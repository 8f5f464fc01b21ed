package dev.hypha.graph.internal.edges;

import dev.hypha.graph.GraphSource;
import dev.hypha.graph.internal.Descriptions;
import dev.hypha.spi.internal.Thresholds;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The edges of a source that concern one worker, in a temporary file, so that they take no memory until they are
/// counted. Not thread safe.
final class EdgeShare implements GraphSource, Closeable {
    /// A multiple of the two and the three numbers of an edge.
    private static final int BLOCK_NUMBERS = Thresholds.of(6 << 12, 12);

    private final GraphSource whole;
    private final ByteBuffer block =
            ByteBuffer.allocateDirect(BLOCK_NUMBERS * Long.BYTES).order(ByteOrder.nativeOrder());
    private @Nullable FileChannel file;

    /// @param bytes about how large it will be
    EdgeShare(GraphSource whole, long bytes) {
        this.whole = whole;
        Path folder = Path.of(System.getProperty("java.io.tmpdir"));
        try {
            FileStore disk = Files.getFileStore(folder);
            // Files in memory count against the limit of a container.
            if (bytes
                    < (disk.type().equals("tmpfs")
                            ? Runtime.getRuntime().maxMemory() / 8
                            : disk.getUsableSpace() / 2)) {
                file = FileChannel.open(
                        Files.createTempFile(folder, "hypha-edges", ""),
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
            }
        } catch (IOException e) {
            // It is not usable.
        }
    }

    /// False if there is no room for it.
    boolean isUsable() {
        return file != null;
    }

    /// Adds edges: the ids of their ends, and the bits of their weights if there are any.
    void add(long[] numbers, int count) throws IOException {
        try {
            for (int at = 0; at < count && file != null; at += BLOCK_NUMBERS) {
                int some = Math.min(BLOCK_NUMBERS, count - at);
                block.clear().asLongBuffer().put(numbers, at, some);
                for (block.limit(some * Long.BYTES); block.hasRemaining(); ) {
                    file.write(block);
                }
            }
        } catch (IOException e) {
            close();
        }
    }

    void clear() throws IOException {
        if (file != null) {
            file.truncate(0);
        }
    }

    @Override
    public void scanEdges(EdgeConsumer edges) throws IOException {
        FileChannel in = Objects.requireNonNull(file).position(0);
        long[] numbers = new long[BLOCK_NUMBERS];
        boolean weighted = weighted();
        do {
            block.clear();
            while (block.hasRemaining() && in.read(block) >= 0) {
                Interruption.check();
            }
            int count = block.flip().limit() / Long.BYTES;
            block.asLongBuffer().get(numbers, 0, count);
            for (int at = 0; at < count; at += weighted ? 3 : 2) {
                edges.edge(numbers[at], numbers[at + 1], weighted ? Double.longBitsToDouble(numbers[at + 2]) : 1);
            }
        } while (block.limit() == block.capacity());
    }

    @Override
    public void scanVertices(VertexConsumer vertices) throws IOException {
        whole.scanVertices(vertices);
    }

    @Override
    public boolean directed() {
        return whole.directed();
    }

    @Override
    public boolean weighted() {
        return whole.weighted();
    }

    @Override
    public boolean edgesNameVertices() {
        return whole.edgesNameVertices();
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
            file = null;
        }
    }

    @Override
    public String toString() {
        return Descriptions.of(whole);
    }
}
