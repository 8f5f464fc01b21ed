package dev.hypha.blobs.internal.files;

import dev.hypha.spi.internal.FileSnapshot;
import dev.hypha.spi.internal.FileTree;
import dev.hypha.spi.internal.TemporaryFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/// A file of a result that a worker has written to its caller's folder.
///
/// @param folder contains only that file
/// @param mark its [TreeMark]
record ResultCopy(Path folder, String mark) {
    private static final long PIECE_BYTES = 16 << 20;

    /// Leaves nothing behind if it fails.
    static ResultCopy write(Path allResults, String name, FileSnapshot source, BooleanSupplier isStopped)
            throws IOException {
        Path folder = Files.createDirectory(allResults.resolve(UUID.randomUUID().toString()));
        try {
            if (!Files.getOwner(folder).equals(Files.getOwner(allResults))) {
                throw new IOException("it runs as another user than its caller, who could not move the files");
            }
            Path top = FileTree.within(folder, name);
            source.tree().copyTo(top, (from, to) -> copy(from, to, isStopped));
            if (source.changedFile().isPresent()) {
                throw new IOException("the result has changed");
            }
            return new ResultCopy(folder, TreeMark.ofResult(FileTree.of(top)));
        } catch (IOException | RuntimeException e) {
            TemporaryFolder.delete(folder);
            throw e;
        }
    }

    /// Flushes the file, which its caller cannot do for this machine. `remember` checks only its size and its time.
    private static void copy(FileTree.Entry from, Path to, BooleanSupplier isStopped) throws IOException {
        if (!from.isAsListed()) { // it may be a pipe by now, which would block for ever
            throw new IOException("the result has changed");
        }
        try (FileChannel in = FileChannel.open(from.path());
                FileChannel out = IncomingTree.create(to, from.kind())) {
            for (long done = 0; done < from.bytes(); ) {
                long copied = isStopped.getAsBoolean() ? 0 : in.transferTo(done, PIECE_BYTES, out);
                if (copied == 0) {
                    throw new IOException(from.path() + " has ended early");
                }
                done += copied;
            }
            if (in.read(ByteBuffer.allocate(1), from.bytes()) >= 0) { // as the files of /proc have
                throw new IOException(from.path() + " has more than its " + from.bytes() + " bytes");
            }
            out.force(false);
        }
    }
}
