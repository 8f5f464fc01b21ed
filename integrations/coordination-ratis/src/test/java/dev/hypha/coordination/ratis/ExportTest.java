package dev.hypha.coordination.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.coordination.internal.backup.Backups;
import dev.hypha.testkit.ReleasedCheckpoints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The registers in the folder of a released member, read without starting it.
class ExportTest {
    @TempDir
    Path folder;

    private Path member(String name) throws IOException {
        ReleasedCheckpoints.unpack(getClass(), "cf31f80/member.zip", folder.resolve(name));
        return folder.resolve(name).resolve("a");
    }

    private Backups.Summary export(Path... members) {
        return Backups.export(List.of(members), folder.resolve("backup"));
    }

    @Test
    void snapshotAndLogAreBothRead() throws IOException {
        assertEquals(
                new Backups.Summary(new TreeMap<>(Map.of("shop", 3, "depot", 1, "office", 1, "yard", 1)), List.of()),
                export(member("one")));
    }

    @Test
    void damageIsNamedAndTheBetterFolderCounts() throws IOException {
        Path damaged = member("damaged");
        List<Path> groups = PowerCut.groupsOf(damaged);
        FileUtils.deleteFully(groups.getFirst());
        Path log = SegmentFile.listIn(groups.getLast()).getLast();
        byte[] bytes = Files.readAllBytes(log);
        bytes[new SegmentFile(log).wholeBytes() / 2]++;
        Files.write(log, bytes);

        String problems = export(damaged).problems().toString();
        assertTrue(
                problems.contains("group 0 lacks its latest writes") && problems.contains("group 1 are missing"),
                problems);
        Path intact = member("intact");
        assertEquals(export(intact), export(damaged, intact));
    }

    @Test
    void otherFolderIsRefused() {
        assertTrue(assertThrows(IllegalStateException.class, () -> export(folder))
                .getMessage()
                .contains("has no file 'member'"));
    }
}
