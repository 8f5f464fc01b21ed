package dev.hypha.stream.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.stream.StateContract;
import dev.hypha.stream.spi.StateStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("large")
class RocksStateTest extends StateContract {
    @TempDir
    Path folder;

    @Override
    protected StateStore.Factory state() {
        return RocksState.in(folder);
    }

    @Override
    protected int seeds() {
        return 1;
    }

    @Test
    void theFoldersOfEndedAndKilledWorkersAreDeleted() throws IOException {
        Files.writeString(
                Files.createDirectory(folder.resolve("hypha-stream-state-killed"))
                        .resolve("in-use"),
                "x");
        try (StateStore _ = state().open();
                StateStore _ = state().open()) {
            assertEquals(2, folder.toFile().list().length);
        }
        assertEquals(0, folder.toFile().list().length);
    }

    @Test
    void aSnapshotOfAClosedStoreFails() throws IOException {
        StateStore store = state().open();
        StateStore.Snapshot snapshot = store.snapshot();
        store.close();
        assertThrows(UncheckedIOException.class, () -> snapshot.forEach((_, _) -> {}));
    }
}
