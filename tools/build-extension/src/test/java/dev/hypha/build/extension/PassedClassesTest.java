package dev.hypha.build.extension;

import static dev.hypha.build.extension.Checkouts.SHOP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PassedClassesTest {
    private static final String PASSES = "began A; ended A 2";
    private static final String READS_DOCS = "began B; used B docs; ended B 3";

    @TempDir
    private Path root;

    @TempDir
    private Path cache;

    private Keys keys;

    @BeforeEach
    void createCheckout() throws IOException {
        keys = Checkouts.keys(Checkouts.create(root));
    }

    private PassedClasses with(Keys some) {
        return new PassedClasses(new GateRecord(cache), some, SHOP, "default-test");
    }

    /// Records the journals of some JVMs, whose lines are written with semicolons and spaces.
    private void run(String... jvms) throws IOException {
        Path folder = Files.createTempDirectory(cache, "journals");
        for (String lines : jvms) {
            Files.write(
                    Files.createTempFile(folder, "", ""),
                    List.of(lines.split("; ", -1)).stream()
                            .map(line -> line.matches("\\w+ \\w+") ? line + " " : line)
                            .map(line -> line.replace(' ', '\t'))
                            .toList());
        }
        with(keys).add(Journal.read(folder), keys.withEdits(), "everywhere"::equals);
    }

    private Map<String, Integer> remembered() throws IOException {
        return with(Checkouts.keys(root)).remembered();
    }

    @Test
    void aClassIsRememberedUntilOneOfItsInputsChanges() throws IOException {
        run(PASSES + "; " + READS_DOCS + "; exit");
        assertEquals(Map.of("A", 2, "B", 3), remembered());

        Checkouts.edit(root, "docs/guide.md");
        assertEquals(Map.of("A", 2), remembered());

        Checkouts.edit(root, "core/src/main/java/Core.java");
        assertEquals(Map.of(), remembered());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            began B; skipped B everywhere; ended B 1; exit | A B C
            began B; skipped B here; ended B 1; exit       | A C
            began B; failed B; ended B 1; exit             | A C
            began B; essential B; ended B 1; exit          | A C
            late B time; ended B 1; exit                   | A C
            began B; exit                                  | A C
            began B; bug; failed B; ended B 1; exit        | C
            began B; ended B 1                             | C
            """)
    void onlyWhatHasPassedInASoundJvmIsRemembered(String afterA, String classes) throws IOException {
        run(PASSES + "; " + afterA, "began C; ended C 1; exit");

        assertEquals(classes, String.join(" ", remembered().keySet()));
    }

    @Test
    void aFailureWithTheSameInputsEndsTheMemory() throws IOException {
        run(PASSES + "; exit");
        run("began A; failed A; ended A 2; exit");

        assertEquals(Map.of(), remembered());
    }

    @ParameterizedTest
    @CsvSource({"docs/guide.md, A", "core/src/main/java/Core.java, ''"})
    void aRunDuringWhichAnInputWasEditedCountsForNeitherState(String file, String classes) throws IOException {
        Checkouts.edit(root, file);
        run(PASSES + "; " + READS_DOCS + "; exit");

        assertEquals(classes, String.join(" ", with(keys).remembered().keySet()));
        assertEquals(classes, String.join(" ", remembered().keySet()));
    }

    @Test
    void noJvmIsNeededOnceAllClassesAreKnownAndDone() {
        assertFalse(with(keys).areAll(Set.of("A", "B")));

        with(keys).setAll(Set.of("A", "B"), keys);

        assertTrue(with(keys).areAll(Set.of("A", "B")));
        assertFalse(with(keys).areAll(Set.of("A")));
    }

    @Test
    void theFirstFormatIsRead() throws IOException {
        Files.writeString(
                Files.createDirectory(cache.resolve("gate-1")).resolve(keys.ofTests(SHOP, "default-test")),
                "*=A\\tB\nA=2\\t%s\nB=3\\t%s\\tdocs\n"
                        .formatted(keys.ofPaths(List.of()), keys.ofPaths(List.of("docs"))));

        assertEquals(Map.of("A", 2, "B", 3), remembered());
        assertTrue(with(keys).areAll(Set.of("A", "B")));
    }

    @Test
    void aRecordThatCannotBeWrittenOnlyForgets() throws IOException {
        Files.createFile(cache.resolve("gate-1"));

        run(PASSES + "; exit");

        assertEquals(Map.of(), remembered());
    }

    @Test
    void onlyItsOwnUnusedFilesAreDeleted() throws IOException {
        GateRecord record = new GateRecord(cache);
        List<String> names = List.of("a".repeat(64), "b".repeat(64), "notes.txt");
        for (String name : names) {
            record.passed(name);
            Files.setLastModifiedTime(cache.resolve("gate-1").resolve(name), FileTime.fromMillis(0));
        }
        assertTrue(record.hasPassed(names.get(1)));

        record.prune();

        assertEquals(
                names.subList(1, 3), names.stream().filter(record::hasPassed).toList());
    }
}
