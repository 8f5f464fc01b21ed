package dev.hypha.blobs.internal.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.FileCarrier;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.FileReference;
import dev.hypha.spi.internal.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a worker takes for its caller's file. The test plays that caller, whose disk may be another one.
class CommonRequestsTest implements FileCarrier.Wire {
    private static final FileTime TIME = FileTime.from(Instant.parse("2026-01-01T00:00:00Z"));
    private static final int BYTES = 20_000;

    @TempDir
    Path folder;

    private final Questions questions = new Questions(this);
    private long transfer;
    private CommonRequests requests;
    private Path file;
    private String mark;

    @BeforeEach
    void start() throws IOException {
        Path common = Files.createDirectory(folder.resolve("common"));
        requests = new CommonRequests(
                this, new CommonFolders(List.of(common)), questions, new TravelWarnings(new NodeId("callee")));
        file = common.resolve("x");
        mark = TreeMark.ofArgument(FileTree.of(write(folder.resolve("x"), "a".repeat(BYTES))));
    }

    private static Path write(Path path, String content) throws IOException {
        return Files.setLastModifiedTime(Files.writeString(path, content), TIME);
    }

    @Override
    public NodeId peer() {
        return new NodeId("caller");
    }

    @Override
    public boolean peerKnowsCommonFolders() {
        return true;
    }

    @Override
    public boolean peerKnowsAddresses() {
        return true;
    }

    @Override
    public void signal(Consumer<WireWriter> message) {}

    @Override
    public void send(Consumer<WireWriter> message, Runnable whenGone) {}

    private boolean finds(Path named) {
        var found = requests.find(1, new FileReference("key", BYTES, "x"));
        transfer++;
        questions.answered(transfer, new FileMessage.Location(transfer, named.toString(), mark, false));
        return found.join().isPresent();
    }

    @Test
    void onlyTheSameSizeTimeBeginningAndEndWillDo() throws IOException {
        assertFalse(finds(file));
        assertFalse(finds(write(file, "a".repeat(BYTES + 1))));
        assertFalse(finds(write(file, "b" + "a".repeat(BYTES - 1))));
        assertFalse(finds(write(file, "a".repeat(BYTES - 1) + "b")));
        assertFalse(finds(Files.writeString(file, "a".repeat(BYTES))));
        assertTrue(finds(write(file, "a".repeat(BYTES))));
    }

    @Test
    void aCallerCannotNameAFileOutsideOfTheCommonFolders() throws IOException {
        Files.createSymbolicLink(file, folder.resolve("x"));

        assertFalse(finds(folder.resolve("x")));
        assertFalse(finds(folder.resolve("common/../x")));
        assertFalse(finds(file));
    }

    @Test
    void theEndOfTheConnectionEndsItsQuestions() {
        var found = requests.find(1, new FileReference("key", BYTES, "x"));

        questions.close();

        assertEquals(Optional.empty(), found.join());
    }
}
