package dev.hypha.blobs.internal.files;

import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.spi.internal.Digest;
import dev.hypha.spi.internal.FileTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Writes a tree as a peer sends it. The peer can name nothing outside of it, make no link, and take no more room than
/// it has announced. For one thread at a time.
final class IncomingTree {
    private final Path top;
    private final Digest digest = Digest.onlyChecksum();
    private long room;
    private @Nullable FileChannel file;
    private long missingBytes;
    private boolean hasTop;

    /// @param top does not exist yet
    IncomingTree(Path top, long room) {
        this.top = top;
        this.room = room;
    }

    void begin(FileMessage.Entry entry) throws IOException {
        endFile();
        if (entry.bytes() < 0 || FileTree.roomOf(entry.bytes()) > room) {
            throw new IOException("its sender has announced fewer bytes");
        }
        room -= FileTree.roomOf(entry.bytes());
        Path path = pathOf(entry.name());
        hasTop = true;
        if (entry.kind() == FileTree.Kind.FOLDER) {
            Files.createDirectory(path);
            return;
        }
        file = create(path, entry.kind());
        missingBytes = entry.bytes();
    }

    /// Makes a file with the mode that the user's mask leaves.
    static FileChannel create(Path path, FileTree.Kind kind) throws IOException {
        return FileChannel.open(
                path,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                AtomicFiles.attributes(path, kind == FileTree.Kind.PROGRAM ? "rwxrwxrwx" : AtomicFiles.USUAL));
    }

    private Path pathOf(String name) throws IOException {
        Path path = top;
        if (!name.isEmpty()) {
            for (String part : name.split("/", -1)) {
                path = FileTree.within(path, part);
            }
        }
        return path;
    }

    void write(byte[] piece) throws IOException {
        if (file == null || piece.length > missingBytes) {
            throw new IOException("its sender has announced fewer bytes");
        }
        missingBytes -= piece.length;
        ByteBuffer rest = ByteBuffer.wrap(piece);
        digest.add(rest);
        while (rest.hasRemaining()) {
            file.write(rest);
        }
    }

    void end(int checksum) throws IOException {
        endFile();
        if (!hasTop || checksum != (int) digest.checksum()) {
            throw new IOException("it was damaged on its way");
        }
    }

    private void endFile() throws IOException {
        close();
        if (missingBytes > 0) {
            throw new IOException("its sender has left out " + missingBytes + " bytes");
        }
    }

    void close() throws IOException {
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
