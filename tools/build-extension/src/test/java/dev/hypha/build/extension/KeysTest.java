package dev.hypha.build.extension;

import static dev.hypha.build.extension.Checkouts.SHOP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeysTest {
    @TempDir
    private Path root;

    private Keys before;

    @BeforeEach
    void createCheckout() throws IOException {
        before = Checkouts.keys(Checkouts.create(root));
    }

    private static Map<String, String> ofShop(Keys keys) {
        return new TreeMap<>(Map.of(
                "tests", keys.ofTests(SHOP, "default-test"),
                "lint", keys.ofLint(SHOP, classes -> "unchanged"),
                "own", keys.ofOwnCode(SHOP),
                "docs", keys.ofPaths(List.of("docs")),
                "built", keys.ofPaths(List.of("shop/target/archive")),
                "all", keys.ofPaths(List.of("."))));
    }

    private String changedIn(Keys after) {
        Map<String, String> old = ofShop(before);
        return ofShop(after).entrySet().stream()
                .filter(key -> !key.getValue().equals(old.get(key.getKey())))
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(" "));
    }

    @Test
    void aModuleOnDemandCountsOnlyForCompilingAndForTheClassesThatAskForIt() throws IOException {
        SourceModule shop = new SourceModule("shop", List.of(), Set.of("core"), Set.of(), Set.of(), Set.of("core"));
        Checkouts.edit(root, "core/src/main/java/Core.java");
        Keys edited = Checkouts.keys(root);

        assertEquals(before.ofTests(shop, "default-test"), edited.ofTests(shop, "default-test"));
        assertNotEquals(before.ofClasses(shop), edited.ofClasses(shop));
        assertNotEquals(before.ofPaths(List.of("core/target")), edited.ofPaths(List.of("core/target")));

        Checkouts.edit(root, "core/pom.xml");
        assertNotEquals(
                before.ofTests(shop, "default-test"), Checkouts.keys(root).ofTests(shop, "default-test"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shop/src/test/java/ShopTest.java        | all lint own tests
            shop/src/test/resources/released/1.zip  | all lint own tests
            shop/src/main/resources/prices.txt      | all built lint own tests
            pictures/logo.png                       | all built lint own tests
            core/src/main/java/Core.java            | all built own tests
            core/pom.xml                            | all built lint own tests
            core/src/test/java/Fakes.java           | all tests
            processor/src/main/java/Generator.java  | all built lint tests
            processor/src/test/java/Test.java       | all
            shop/tool/src/main/java/Tool.java       | all
            shop-2/pom.xml                          | all
            docs/guide.md                           | all docs
            docs/new.md                             | all docs
            docs.md                                 | all
            pom.xml                                 | all lint tests
            .mvn/jvm.config                         | all lint tests
            .ci/run                                 | all lint tests
            mvnw                                    | all lint tests
            hypha                                   | all lint tests
            shop/target/classes/Shop.class          | ''
            shop/src/test/browser/node_modules/a.js | ''
            .git                                    | ''
            """)
    void anEditChangesTheKeysOfWhatDependsOnIt(String file, String keys) throws IOException {
        Checkouts.edit(root, file);

        assertEquals(keys, changedIn(Checkouts.keys(root)));
    }

    @Test
    void anEditThatIsUndoneCountsOnlyForTheRunningBuild() throws IOException {
        assertEquals("", changedIn(before.withEdits()));

        Files.setLastModifiedTime(root.resolve("docs/guide.md"), FileTime.fromMillis(0));

        assertEquals("all docs", changedIn(before.withEdits()));
        assertEquals("", changedIn(Checkouts.keys(root)));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS) // which would fill the file
    void aHeapDumpIsNotRead() throws IOException {
        try (RandomAccessFile dump =
                new RandomAccessFile(root.resolve("java.hprof").toFile(), "rw")) {
            dump.setLength(3L << 30);
        }

        assertEquals("all", changedIn(Checkouts.keys(root)));
    }

    @Test
    void aRenamedFileIsAChange() throws IOException {
        Files.move(root.resolve("docs/guide.md"), root.resolve("docs/manual.md"));

        assertEquals("all docs", changedIn(Checkouts.keys(root)));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void soIsTheRightToRunOne() throws IOException {
        root.resolve("docs/guide.md").toFile().setExecutable(true);

        assertEquals("all docs", changedIn(Checkouts.keys(root)));
    }

    @Test
    void anotherCloneHasTheSameKeys(@TempDir Path other) throws IOException {
        assertEquals("", changedIn(Checkouts.keys(Checkouts.create(other))));
    }

    @Test
    void otherToolsOrOptionsHaveOtherKeys() throws IOException {
        assertEquals("lint tests", changedIn(Checkouts.keys(root, "another JDK")));
        assertNotEquals(before.ofTests(SHOP, "default-test"), before.ofTests(SHOP, "low-thresholds"));
    }

    @ParameterizedTest
    @CsvSource({"core/target/classes", "core/target/test-classes"})
    void theLintDependsOnTheSignaturesBelow(String folder) {
        assertNotEquals(
                before.ofLint(SHOP, classes -> "old"),
                before.ofLint(SHOP, classes -> classes.equals(folder) ? "new" : "old"));
    }
}
