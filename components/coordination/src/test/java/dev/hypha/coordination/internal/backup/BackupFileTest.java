package dev.hypha.coordination.internal.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.coordination.internal.state.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFileTest {
    private static final Path FIXTURE = Path.of("src/test/resources/backup-1.jsonl");

    @TempDir
    Path folder;

    @Test
    void versionOneIsUnchanged() throws IOException {
        Path file = folder.resolve("backup");
        try (BackupFile.Writer writer = new BackupFile.Writer(file)) {
            writer.add(
                    "shop",
                    List.of(
                            new Result.Cell("a\n🔑", Optional.of("{\"ä\":-0.0}"), 9),
                            new Result.Cell("b", Optional.of("1e3"), 4)));
            writer.finish();
        }
        assertEquals(Files.readString(FIXTURE), Files.readString(file));
        assertEquals(
                Map.of(
                        "shop",
                        List.of(
                                new BackupFile.Register("shop", "b", 4, "1e3"),
                                new BackupFile.Register("shop", "a\n🔑", 9, "{\"ä\":-0.0}"))),
                BackupFile.read(FIXTURE, _ -> true));
    }

    @Test
    void fileThatIsCutOrChangedAnywhereIsRefused() throws IOException {
        byte[] whole = Files.readAllBytes(FIXTURE);
        Path file = folder.resolve("backup");
        for (int point = 0; point < whole.length - 1; point++) {
            byte[] changed = whole.clone();
            changed[point]++;
            for (byte[] content : List.of(Arrays.copyOf(whole, point), changed)) {
                Files.write(file, content);
                assertThrows(IOException.class, () -> BackupFile.read(file, _ -> true), "at byte " + point);
            }
        }
    }

    @Test
    void unfinishedBackupLeavesTheEarlierOne() throws IOException {
        Path file = Files.writeString(folder.resolve("backup"), "earlier");
        new BackupFile.Writer(file).close();
        assertEquals("earlier", Files.readString(file));
        assertEquals(1, folder.toFile().list().length);
    }
}
