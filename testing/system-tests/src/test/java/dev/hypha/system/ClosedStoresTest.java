package dev.hypha.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.FileCheckpointStore;
import dev.hypha.cluster.NodeMain;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.units.DeployKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The modes of the stores that a node creates. It needs a process for each `umask`.
@Timeout(300)
@ExtendWith(SampleJvms.class) // for its archive of classes
@Tag("process")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs the links, permissions or sockets of Unix")
class ClosedStoresTest {
    @TempDir
    private Path folder;

    /// Saves a small and a large checkpoint, which are written in different ways, and runs a node.
    public static final class Node {
        private Node() {}

        public static void main(String[] arguments) {
            try (FileCheckpointStore store = FileCheckpointStore.open(Path.of(arguments[0], "existing"))) {
                store.save(new CheckpointKey("job", 1, "small"), ByteBuffer.allocate(1));
                store.save(new CheckpointKey("job", 1, "large"), ByteBuffer.allocate(8 << 20));
            }
            NodeMain.main(new String[] {"--config", arguments[0] + "/node.yaml"});
        }
    }

    @ParameterizedTest
    @CsvSource({
        "022, rwxr-x---, rw-r-----, rw-r-----, rwxr-xr-x",
        "002, rwxrwx---, rw-rw----, rw-r-----, rwxrwxr-x",
        "000, rwxrwxrwx, rw-rw-rw-, rw-r--r--, rwxrwxrwx"
    })
    void newStoresAreClosedUnlessTheUmaskLetsAllWrite(
            String umask, String folders, String files, String database, String parents) throws Exception {
        Path existing = Files.createDirectory(folder.resolve("existing"));
        Files.setPosixFilePermissions(existing, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path ofUser = Files.createDirectory(existing.resolve("pictures"));
        Files.setPosixFilePermissions(ofUser, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(folder.resolve("node.yaml"), """
                node: a
                listen: tcp://127.0.0.1:0
                checkpoint: {store: file, path: '%s/new/checkpoints'}
                durable: {path: '%<s/existing/durable.db'}
                coordination: {algorithm: raft, members: [a], replicas: 1, folder: '%<s/new/coordination'}
                units: {folder: '%<s/new/units', trusted-keys: ['%s']}
                """.formatted(
                        folder, DeployKey.generate().publicKey()));
        ProcessBuilder command = JvmCommand.of(Node.class, folder.toString()).builder();
        command.command().addAll(0, List.of("sh", "-c", "umask " + umask + "; exec \"$@\"", "sh"));

        try (ChildJvm node = ChildJvm.start(command.redirectErrorStream(true))) {
            node.await("listens at");
            for (String store : List.of("checkpoints", "coordination", "units")) {
                assertEquals(folders, mode(folder.resolve("new").resolve(store)), store);
            }
            for (String file : List.of("durable.db", "durable.db-wal", "durable.db-shm")) {
                Await.until(() -> Files.exists(existing.resolve(file)));
                assertEquals(database, mode(existing.resolve(file)), file);
            }
        }
        List<Path> pieces;
        try (Stream<Path> all = Files.walk(existing)) {
            pieces = all.filter(each -> Files.isRegularFile(each) && !existing.equals(each.getParent()))
                    .toList();
        }
        assertEquals(2, pieces.size(), pieces::toString);
        for (Path piece : pieces) {
            assertEquals(files, mode(piece));
            assertEquals(folders, mode(piece.getParent()));
        }
        assertEquals(parents, mode(folder.resolve("new")));
        assertEquals("rwxr-xr-x", mode(existing));
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
