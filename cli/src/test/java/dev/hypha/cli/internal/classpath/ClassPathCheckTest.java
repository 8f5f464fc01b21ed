package dev.hypha.cli.internal.classpath;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class ClassPathCheckTest {
    private final Properties properties = new Properties();

    @TempDir
    Path folder;

    private Path own;

    @BeforeEach
    void makeOwnJar() throws IOException {
        own = jar("lib/io-2.jar", "org/io/Files.class", "org/io/input/Reader.class", "module-info.class");
    }

    @Test
    void functionsGetTheirOwnVersionOfALibraryAndWhatTheyLackFromHypha() throws IOException {
        Path mine = jar("functions/io-3.jar", "org/io/Newer.class", "org/io/input/Reader.class", "org/other/A.class");
        for (ClassPathCheck check : List.of(check(null, folder + "/functions/*"), check(mine.toString(), null))) {
            assertEquals(List.of(), check.warnings());
            try (FunctionsLoader loader = check.isolation().orElseThrow()) {
                assertTrue(loader.getResource("org/io/input/Reader.class")
                        .toString()
                        .contains("io-3.jar"));
                assertTrue(loader.getResource("org/io/Files.class").toString().contains("io-2.jar"));
            }
        }
    }

    @Test
    void aPackageThatFunctionsShareWithHyphaNamesBothJarsAndTheWinner() throws IOException {
        own = jar("lib/slf4j-2.jar", "org/slf4j/Logger.class", "org/slf4j/spi/A.class");
        Path mine = jar("slf4j-1.jar", "org/slf4j/Logger.class", "org/slf4j/spi/A.class");
        assertOneWarning(
                check(mine.toString(), null),
                "HYP-PATH-002 " + mine + " and Hypha's slf4j-2.jar both contain the package org.slf4j and 1 more;"
                        + " Hypha's wins");
    }

    @Test
    void aDriverThatHyphasConnectorsDoNotGetIsNamed() throws IOException {
        own = jar("lib/postgresql-1.jar", "org/postgresql/Driver.class");
        Path mine = jar("postgresql-2.jar", "org/postgresql/Driver.class", "org/postgresql/Newer.class");

        assertOneWarning(
                check(mine.toString(), null),
                "HYP-PATH-002 " + mine + " and Hypha's postgresql-1.jar are versions of one client");
        assertEquals(List.of(), check(null, mine.toString()).warnings());
    }

    @Test
    void neighbouringPackagesAndCommonFilesAreNoConflict() throws IOException {
        Path mine = jar("shop.jar", "org/Shop.class", "org/io/more/A.class", "org/io/a.txt", "module-info.class");

        assertFalse(isolates(check(mine.toString(), folder + "/empty/*")));
    }

    @Test
    void foldersAndJarsThatAManifestNamesAreCheckedToo() throws IOException {
        Files.createFile(
                Files.createDirectories(folder.resolve("classes/org/io")).resolve("Files.class"));
        assertTrue(isolates(check(folder + "/classes", null)));
        jar("libs/io-1.jar", "org/io/Files.class");
        Path application =
                write("app.jar", Map.of("META-INF/MANIFEST.MF", bytes("Class-Path: app.jar gone.jar libs/io-1.jar\n")));
        assertTrue(isolates(check(application.toString(), null)));
    }

    @Test
    void aCopyOfHyphasJarChangesNothing() throws IOException {
        Path copy = Files.copy(own, folder.resolve("copy.jar"));

        assertFalse(isolates(check(copy.toString(), null)));
    }

    @Test
    void whatJavaIgnoresGetsAWarning() throws IOException {
        Path good = jar("good.jar", "shop/Shop.class");
        Path page = Files.writeString(folder.resolve("page.jar"), "<html>404</html>");
        for (Map.Entry<String, String> each : Map.of(
                        folder + "/gone.jar",
                        "does not exist",
                        folder + "/gone/*",
                        "is in no folder",
                        page.toString(),
                        "is no jar")
                .entrySet()) {
            String bad = each.getKey();
            String warning = "HYP-PATH-001 " + bad + " of the class path " + each.getValue();
            assertOneWarning(check(bad, null), warning);
            assertOneWarning(check(good + ":" + bad, null), warning);
        }
    }

    @Test
    void anEmptyFolderAndAFolderOfJarsAreOnlyWarnedOf() throws IOException {
        Path jars = Files.createDirectory(folder.resolve("jars"));
        assertOneWarning(check(jars + "/*", null), "HYP-PATH-001 " + jars + "/* of the class path matches no jar");

        jar("jars/shop.jar", "shop/Shop.class");
        assertOneWarning(check(jars.toString(), null), "HYP-PATH-001 the class path has the folder " + jars);
    }

    @Test
    void onlyNodesAndConsolesCanBeRefused() {
        assertTrue(ClassPathCheck.serves(List.of("node")));
        assertTrue(ClassPathCheck.serves(List.of("console", "--peer", "x")));
        assertFalse(ClassPathCheck.serves(List.of("node", "ls")));
        assertFalse(ClassPathCheck.serves(List.of("node", "--help")));
        assertFalse(ClassPathCheck.serves(List.of("top", "--once")));
    }

    @Test
    void springBootJarsAreUnpackedAndGetTheirOwnLibraries() throws IOException {
        String services = "BOOT-INF/classes/META-INF/services/Catalogue";
        Path shop = write(
                "shop.jar",
                Map.of(
                        services,
                        bytes("shop.A"),
                        "BOOT-INF/lib/io-2.jar",
                        Files.readAllBytes(own),
                        "BOOT-INF/lib/io-1.jar",
                        Files.readAllBytes(jar("io-1.jar", "org/io/Files.class"))));
        Path unpacked = folder.resolve("unpacked");

        BootJars.unpack(List.of(shop, own, write("bank.jar", Map.of(services, bytes("bank.B")))), unpacked);

        assertEquals("shop.A\nbank.B", Files.readString(unpacked.resolve("classes/META-INF/services/Catalogue")));
        properties.setProperty(ClassPathCheck.UNPACKED, unpacked.toString());
        assertTrue(isolates(check(shop.toString(), unpacked + "/classes:" + unpacked + "/lib/*")));
    }

    @Test
    void aCheckOfWorkflowsNamesTheWayForBeansInsteadOfTheLibrariesOfASpringBootJar() throws IOException {
        own = jar("lib/slf4j-2.jar", "org/slf4j/Logger.class");
        Path unpacked = folder.resolve("unpacked");
        jar("unpacked/lib/slf4j-1.jar", "org/slf4j/Logger.class");
        properties.setProperty(ClassPathCheck.UNPACKED, unpacked.toString());
        String shop = jar("shop.jar", "BOOT-INF/lib/slf4j-1.jar").toString();

        List<String> ofCheck = check(shop, unpacked + "/lib/*").warningsFor(List.of("durable", "check"));

        assertEquals(1, ofCheck.size(), ofCheck::toString);
        assertTrue(ofCheck.getFirst().contains("@AutoConfigureWorkflowCheck"), ofCheck::toString);
        assertOneWarning(check(shop, unpacked + "/lib/*"), "HYP-PATH-002 slf4j-1.jar");
    }

    @Test
    void nothingIsUnpackedOutsideTheFolder() throws IOException {
        Path jar = jar("odd.jar", "BOOT-INF/lib/../../outside");

        assertThrows(ZipException.class, () -> BootJars.unpack(List.of(jar), folder.resolve("unpacked")));
        assertFalse(Files.exists(folder.resolve("outside")));
    }

    private static boolean isolates(ClassPathCheck check) throws IOException {
        assertEquals(List.of(), check.warnings());
        return check.isolation().isPresent();
    }

    private static void assertOneWarning(ClassPathCheck check, String beginning) throws IOException {
        List<String> warnings = check.warnings();
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.getFirst().startsWith(beginning), warnings::toString);
    }

    /// Sets the properties as the script and Java do.
    private ClassPathCheck check(String given, String after) {
        Properties all = new Properties(properties);
        if (given != null) {
            all.setProperty(ClassPathCheck.GIVEN, given);
        }
        if (after != null) {
            all.setProperty(ClassPathCheck.AFTER, after);
        }
        all.setProperty(
                "java.class.path",
                Stream.of(own.toString(), given, after)
                        .flatMap(Stream::ofNullable)
                        .flatMap(part -> ClassPathEntry.of(part).stream())
                        .map(ClassPathEntry::toString)
                        .collect(Collectors.joining(":")));
        return new ClassPathCheck(all);
    }

    private Path jar(String name, String... entries) throws IOException {
        return write(name, Stream.of(entries).collect(Collectors.toMap(each -> each, _ -> bytes(name))));
    }

    private Path write(String name, Map<String, byte[]> entries) throws IOException {
        ByteArrayOutputStream jar = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(jar)) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        }
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.write(folder.resolve(name), jar.toByteArray());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
