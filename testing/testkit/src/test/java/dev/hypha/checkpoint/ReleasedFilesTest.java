package dev.hypha.checkpoint;

import dev.hypha.testkit.ReleasedCheckpoints;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleasedFilesTest {
    @Test
    void whatAReleaseHasStoredOpensWhole(@TempDir Path directory) throws IOException {
        ReleasedCheckpoints.unpack(ReleasedFilesTest.class, "02c6289/checkpoints.zip", directory);
        try (CheckpointStore store = FileCheckpointStore.open(directory)) {
            ReleasedCheckpoints.assertWhole(store, 300_000);
        }
    }
}
