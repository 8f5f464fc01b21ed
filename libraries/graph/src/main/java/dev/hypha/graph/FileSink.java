package dev.hypha.graph;

import static dev.hypha.graph.internal.ResultLines.COMPLETE;
import static dev.hypha.graph.internal.ResultLines.NAME;
import static dev.hypha.graph.internal.ResultLines.STAGING;
import static dev.hypha.graph.internal.ResultLines.name;

import dev.hypha.graph.internal.LineWriter;
import dev.hypha.graph.internal.ResultLines;
import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.spi.internal.NodeLog;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Writes results as text, `id value` on each line: a file `part-00000` for each partition, and an empty file
/// `_SUCCESS` when all partitions are there. Doubles are written so that reading them gives the same value;
/// unreachable vertices have `9223372036854775807` or `Infinity`, as LDBC Graphalytics requires.
///
/// With a [TextIdSource], each file is CSV with the header `id,value`.
///
/// Partitions are written below `.staging`, and moved to their final places when the last one is complete. So a job
/// that fails leaves the results of the previous job unchanged. The move also deletes the results of other jobs,
/// including partitions that this job does not have. If `_SUCCESS` exists, all parts belong to one job; while it is
/// missing, they may not. If two jobs write into one directory, the results of the one that ends last remain. The
/// file system must support locks, and workers on several nodes must see the same directory.
///
/// Files of other programs that have such names are moved to a folder `_replaced-...`.
///
/// All results are on the disk before `_SUCCESS` is written: this order holds after a power loss too.
///
/// Old files below `.staging` belong to jobs that were abandoned while they wrote, and may be deleted.
///
/// @param directory the directory of the files; created if it is missing
public record FileSink(Path directory) implements GraphSink {

    /// Says that no job has published here yet.
    private static final String UNUSED = "unused";

    /// Needed because a lock on a file belongs to the process, not to a thread.
    private static final Object PUBLISHING = new Object();

    /// A sink that writes into a directory.
    ///
    /// @param directory the directory of the files; created if it is missing
    /// @return the sink
    public static FileSink into(Path directory) {
        return new FileSink(directory);
    }

    @Override
    public boolean takesTextIds() {
        return true;
    }

    @Override
    public Writer open(Part part) throws IOException {
        Path staged = staged(part);
        AtomicFiles.createFolders(staged);
        if (Files.notExists(directory.resolve(ResultLines.LOCK))) {
            Files.write(directory.resolve(STAGING).resolve(UNUSED), new byte[0]);
        }
        Path unfinished = staged.resolve(".part-" + UUID.randomUUID() + ".tmp"); // with the rights of any new file
        return new TextWriter(
                FileChannel.open(unfinished, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                unfinished,
                part);
    }

    private Path ofJob(Part part) {
        return directory.resolve(STAGING).resolve(part.job());
    }

    private Path staged(Part part) {
        return ofJob(part).resolve(part.run().replace('/', '-'));
    }

    private static void move(Path from, Path to) throws IOException {
        try {
            AtomicFiles.rename(from, to);
        } catch (AtomicMoveNotSupportedException e) {
            Files.move(from, to, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /// Whether all partitions are complete, and no worker has begun to move them.
    private boolean isStaged(Part part) {
        for (int partition = 0; partition < part.partitions(); partition++) {
            if (!Files.exists(staged(part).resolve(name(partition)))) {
                return false;
            }
        }
        return true;
    }

    /// Moves the partitions to their final places. Workers that complete their last partitions at the same moment
    /// both call this; the second one finds nothing left to do, and returns false.
    private boolean publish(Part part) throws IOException {
        synchronized (PUBLISHING) {
            try (FileChannel file = FileChannel.open(
                            directory.resolve(ResultLines.LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock _ = file.lock()) {
                boolean isStaged = isStaged(part);
                if (isStaged) {
                    setOthersAside();
                    Files.deleteIfExists(directory.resolve(COMPLETE));
                    AtomicFiles.flushFolderOrWarn(directory);
                    for (int partition = 0; partition < part.partitions(); partition++) {
                        move(staged(part).resolve(name(partition)), directory.resolve(name(partition)));
                    }
                    deleteFrom(part.partitions());
                    AtomicFiles.flushFolderOrWarn(directory);
                    Files.createFile(directory.resolve(COMPLETE));
                    AtomicFiles.flushFolderOrWarn(directory);
                    NodeFolder.deleteTree(ofJob(part));
                }
                return isStaged;
            }
        }
    }

    /// Hadoop and Spark give their files the same names. Those of an earlier job are numbered without a gap.
    private void setOthersAside() throws IOException {
        Path unused = directory.resolve(STAGING).resolve(UNUSED);
        Set<String> others;
        try (Stream<Path> found = Files.list(directory)) {
            others = found.map(each -> each.getFileName().toString())
                    .filter(NAME.asMatchPredicate().or(COMPLETE::equals))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
        if (Files.notExists(unused)) {
            others.remove(COMPLETE);
            IntStream.range(0, countParts()).forEach(each -> others.remove(name(each)));
        }
        if (!others.isEmpty()) {
            Path aside = Files.createDirectory(directory.resolve("_replaced-" + UUID.randomUUID()));
            for (String each : others) {
                Files.move(directory.resolve(each), aside.resolve(each));
            }
            NodeLog.of(FileSink.class)
                    .warn("{} files that no graph job has written are now in {}", others.size(), aside);
        }
        Files.deleteIfExists(unused);
    }

    private int countParts() {
        int count = 0;
        while (Files.exists(directory.resolve(name(count)))) {
            count++;
        }
        return count;
    }

    /// Deletes the partitions of a previous job, down to the number `partitions`.
    private void deleteFrom(int partitions) throws IOException {
        for (int each = countParts() - 1; each >= partitions; each--) {
            Files.deleteIfExists(directory.resolve(name(each)));
        }
    }

    private final class TextWriter extends LineWriter {
        private final FileChannel file;
        private final Path unfinished;
        private final Part part;

        TextWriter(FileChannel file, Path unfinished, Part part) {
            super(new BufferedWriter(Channels.newWriter(file, StandardCharsets.UTF_8)));
            this.file = file;
            this.unfinished = unfinished;
            this.part = part;
        }

        @Override
        protected boolean stage() throws IOException {
            file.force(true);
            file.close();
            move(unfinished, staged(part).resolve(name(part.partition())));
            AtomicFiles.flushFolderOrWarn(staged(part));
            return isStaged(part) && publish(part);
        }

        @Override
        public void close() throws IOException {
            file.close();
            Files.deleteIfExists(unfinished);
        }
    }
}
