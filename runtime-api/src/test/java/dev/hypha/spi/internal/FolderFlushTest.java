package dev.hypha.spi.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

@ResourceLock(Resources.SYSTEM_ERR)
class FolderFlushTest {
    @TempDir
    private Path folder;

    private static String logOfFlushing(Path flushed) {
        ByteArrayOutputStream logged = new ByteArrayOutputStream();
        PrintStream before = System.err;
        System.setErr(new PrintStream(logged, true, StandardCharsets.UTF_8));
        try {
            AtomicFiles.flushFolderOrWarn(flushed);
        } finally {
            System.setErr(before);
        }
        return logged.toString(StandardCharsets.UTF_8);
    }

    /// The folders of processes give the same error as those of SMB shares.
    @Test
    void aFileSystemThatCannotFlushFoldersCausesNoWarning() {
        Path processes = Path.of("/proc/self");
        assumeTrue(Files.isDirectory(processes), "needs the /proc of Linux");
        assertEquals("", logOfFlushing(processes));
    }

    @Test
    void anyOtherErrorCausesAWarning() {
        assumeTrue(File.separatorChar == '/', "needs the folders of Unix");
        String log = logOfFlushing(folder.resolve("missing"));
        assertTrue(log.contains("may be lost if the power fails now"), log);
    }
}
