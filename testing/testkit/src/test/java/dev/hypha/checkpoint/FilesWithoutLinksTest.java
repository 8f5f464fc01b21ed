package dev.hypha.checkpoint;

import dev.hypha.testkit.CheckpointStoreContract;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.io.TempDir;

/// The same store on a file system that has no hard links, such as an SMB share.
class FilesWithoutLinksTest extends CheckpointStoreContract {
    @TempDir
    Path directory;

    @Override
    protected CheckpointStore open() {
        return FileCheckpointStore.open(directory, new FileOperations() {
            @Override
            void link(Path link, Path existing) throws IOException {
                throw new FileSystemException(link.toString(), existing.toString(), "Operation not supported");
            }
        });
    }

    @Override
    protected boolean isDurable() {
        return true;
    }

    @Override
    protected void damage(CheckpointKey key, UnaryOperator<byte[]> change) throws IOException {
        Path file = directory.resolve(key.scope() + "/@" + key.number() + "." + key.part());
        Files.write(file, change.apply(Files.readAllBytes(file)));
    }
}
