package dev.hypha.text;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.text.internal.ChosenFiles;
import dev.hypha.text.internal.FileSet;
import dev.hypha.text.internal.ListedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChosenFilesTest {
    @TempDir
    Path folder;

    private void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text.replace('\'', '"'));
    }

    private ChosenFiles list(String path) throws IOException {
        return new ChosenFiles(FileSet.of(folder + "/" + path), true, _ -> true);
    }

    private void assertRefused(String path, String... words) {
        assertHas(
                assertThrows(FileSet.Refusal.class, () -> list(path).checkLogs(_ -> true))
                        .getMessage(),
                words);
    }

    private void assertNoted(String path, String... words) throws IOException {
        list(path).checkLogs(_ -> true);
        assertHas(list(path).notesOnLogs().toString(), words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''          | a.csv d=1/b.csv d=1/x/c.csv | a.csv._COPYING_ is named
            *.csv       | a.csv                       | []
            d=*/*.csv   | d=1/b.csv                   | []
            **/*.csv    | d=1/b.csv d=1/x/c.csv       | a.csv are left out
            {**/,}*.csv | a.csv d=1/b.csv d=1/x/c.csv | []
            *._COPYING_ | a.csv._COPYING_             | []
            """)
    void aTableNamesWhatItLeavesOut(String pattern, String chosen, String note) throws IOException {
        for (String each : List.of("a.csv", "a.csv._COPYING_", "d=1/b.csv", "d=1/x/c.csv", "_temporary/d.csv")) {
            write(each, "1");
        }
        assertEquals(
                chosen, list(pattern).files().stream().map(ListedFile::below).collect(Collectors.joining(" ")));
        assertHas(list(pattern).notes().toString(), note);
    }

    @Test
    void deltaIsRefusedWhileARemovedFileIsThere() throws IOException {
        write("d=a b/0.parquet", "1");
        write("d=c/0.parquet", "1");
        write("_delta_log/0.json", "{'add':{'path':'d=a%20b/0.parquet'}}\n{'add':{'path':'d=c/0.parquet'}}");
        assertNoted("", "Delta");
        write("_delta_log/1.json", "{'remove':{'path':'d=a%20b/0.parquet'}}");
        List.of("", "d=a b", "d=*/*.parquet").forEach(path -> assertRefused(path, "Delta", "d=a b/0.parquet"));
        list("").checkLogs("d=c"::equals);
        Files.delete(folder.resolve("d=a b/0.parquet"));
        assertNoted("", "Delta");
        write("_delta_log/2.json", "{'add':{'path':'d=c/0.parquet','deletionVector':{'cardinality':1}}}");
        assertRefused("", "d=c/0.parquet");
    }

    @Test
    void icebergIsRefusedWithMoreFilesThanItsSnapshotHas() throws IOException {
        String metadata =
                "{'current-snapshot-id':7,'snapshots':[{'snapshot-id':7,'summary':{'total-data-files':'%d'}}]}";
        write("data/0.parquet", "1");
        write("data/1.parquet", "1");
        write("metadata/v9.metadata.json", metadata.formatted(2));
        assertEquals(2, list("").files().size());
        assertNoted("", "Iceberg");
        write("metadata/v10.metadata.json", metadata.formatted(1));
        assertRefused("data", "Iceberg");
    }

    @Test
    void icebergWithoutManifestsIsCleanOnceTheCompactedFilesAreGone() throws IOException {
        write("data/d=1/new.parquet", "1");
        write("data/d=2/new.parquet", "1");
        write(
                "metadata/v1.metadata.json",
                "{'current-snapshot-id':7,'snapshots':[{'snapshot-id':7,'summary':{'deleted-data-files':'2','total-data-files':'2'}}]}");
        assertNoted("data/d=1", "Iceberg");
        assertNoted("data/d=1/*.parquet", "Iceberg");
        write("data/d=1/old.parquet", "1");
        assertRefused("data/d=1", "Iceberg");
    }

    /// Iceberg 1.6.1 has written this log: `d=1` is compacted, `d=2` is unchanged, and `d=3` has a file of deletes.
    @Test
    void theManifestsOfIcebergSayWhichPartitionsHaveRemovedRows() throws Exception {
        Path metadata = Files.createDirectory(folder.resolve("metadata"));
        try (Stream<Path> log =
                Files.list(Path.of(getClass().getResource("/iceberg").toURI()))) {
            for (Path each : log.toList()) {
                Files.copy(each, metadata.resolve(each.getFileName().toString()));
            }
        }
        for (String each : List.of("d=1/old", "d=1/new", "d=2/old", "d=3/old")) {
            write("data/" + each + ".parquet", "1");
        }
        assertNoted("data/d=2", "Iceberg");
        assertRefused("data/d=1", "d=1/old.parquet");
        assertRefused("data/d=3", "has removed rows in the partition of data/d=3");
        Files.delete(folder.resolve("data/d=1/old.parquet"));
        list("").checkLogs(each -> !each.endsWith("d=3"));
    }

    @Test
    void theLogOfSparkGivesOnlyANote() throws IOException {
        write("d=1/part-0.csv", "1");
        write("d=1/part-1.csv", "1");
        write("_spark_metadata/0", "v1\n{'path':'file:/t/d=1/part-0.csv','action':'add'}");
        assertEquals(2, list("").files().size());
        for (String path : List.of("", "d=1", "d=*/part-*")) {
            assertNoted(path, "_spark_metadata", "not committed");
        }
    }

    @Test
    void hudiIsRefusedWithTwoVersionsOfAFile() throws IOException {
        write(".hoodie/hoodie.properties", "hoodie.table.name=t");
        write("f-0_0-1-2_20260301.parquet", "1");
        assertNoted("", "Hudi");
        write("f-0_0-3-4_20260302.parquet", "1");
        assertRefused("", "Hudi", "f-0");
    }

    @Test
    void aFolderThatIsOnlyNamedLikeALogIsRead() throws IOException {
        write("metadata/a.csv", "1");
        assertEquals(1, list("").files().size());
        assertEquals(List.of(), list("").notesOnLogs());
    }
}
