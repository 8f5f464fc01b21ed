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
                assertThrows(FileSet.Refusal.class, () -> list(path).checkLogs())
                        .getMessage(),
                words);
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
        assertHas(list("").checkLogs().toString(), "Delta");
        write("_delta_log/1.json", "{'remove':{'path':'d=a%20b/0.parquet'}}");
        List.of("", "d=a b", "d=*/*.parquet").forEach(path -> assertRefused(path, "Delta", "d=a b/0.parquet"));
        Files.delete(folder.resolve("d=a b/0.parquet"));
        assertHas(list("").checkLogs().toString(), "Delta");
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
        assertHas(list("").checkLogs().toString(), "Iceberg");
        write("metadata/v10.metadata.json", metadata.formatted(1));
        assertRefused("data", "Iceberg");
    }

    @Test
    void hudiIsRefusedWithTwoVersionsOfAFile() throws IOException {
        write(".hoodie/hoodie.properties", "hoodie.table.name=t");
        write("f-0_0-1-2_20260301.parquet", "1");
        assertHas(list("").checkLogs().toString(), "Hudi");
        write("f-0_0-3-4_20260302.parquet", "1");
        assertRefused("", "Hudi", "f-0");
    }

    @Test
    void aFolderThatIsOnlyNamedLikeALogIsRead() throws IOException {
        write("metadata/a.csv", "1");
        assertEquals(1, list("").files().size());
        assertEquals(List.of(), list("").checkLogs());
    }
}
