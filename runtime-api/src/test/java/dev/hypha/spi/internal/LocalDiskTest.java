package dev.hypha.spi.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalDiskTest {
    @Test
    void theOtherFolderIsChosenIfOnlyItIsOnADisk(@TempDir Path other) {
        Path temporary = Path.of("temporary");

        assertEquals(other, LocalDisk.choose(temporary, other, temporary::equals));
        assertEquals(temporary, LocalDisk.choose(temporary, other, _ -> false));
        assertEquals(temporary, LocalDisk.choose(temporary, other, _ -> true));
        assertEquals(temporary, LocalDisk.choose(temporary, other.resolve("missing"), temporary::equals));
    }

    @Test
    void aFolderThatWillBeCreatedInATmpfsIsMemory() throws IOException {
        Path mounts = Path.of("/proc/mounts");
        assumeTrue(
                Files.exists(mounts) && Files.readString(mounts).contains(" /dev/shm tmpfs "),
                "needs the /dev/shm of Linux");

        assertTrue(LocalDisk.isMemory(Path.of("/dev/shm/not/there")));
    }
}
