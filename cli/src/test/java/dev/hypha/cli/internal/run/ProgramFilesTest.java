package dev.hypha.cli.internal.run;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cli.internal.run.program.MainMethod;
import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Which files belong to a program, and its copies of them.
class ProgramFilesTest extends ProgramFixture {
    private static final String MANIFEST = "META-INF/MANIFEST.MF";

    @Test
    @Tag("large")
    void sourcesAreFoundBesideTheFileAndInPackagesAlsoByTheirGeneratedCalls() throws Exception {
        Path job = write("shop/Job.java", """
                package shop;
                import java.util.List;
                import tax.*;
                class Job { // Broken
                    void main() { List.of("Broken", PricesCalls.price(), 1 / Rates.TAX); }
                }""");
        write(
                "shop/Prices.java",
                "package shop; class Prices { @dev.hypha.annotations.DistributedFunction static int price() { return 1; } }");
        write("tax/Rates.java", "package tax; public class Rates { public static int TAX = law.Law.TAX; }");
        write("law/Law.java", "package law; public class Law { public static int TAX = 7; }");
        write("shop/Broken.java", "no Java");
        write("shop/List.java", "no Java");
        assertTrue(MainMethod.of(read(job)).run(List.of()));

        write("law/Law.java", "package law; public class Law { public static int TAX = 0; }");
        assertEquals(
                0, read(job).classes().loadClass("tax.Rates").getField("TAX").get(null));
    }

    @Test
    void aNeighbourDoesNotBreakAProgramThatIsWholeAndSourcesLinesAddFiles() throws IOException {
        write("Path.java", "no Java");
        write("more/One.java", "//SOURCES ../Job.java\nclass One {}");
        write("more/deep/Two.java", "class Two {}");
        assertEquals(
                "Job",
                read(write("Job.java", "//SOURCES more/**/*.java Gone.java\nPath p; One a; Two b; void main() {}"))
                        .mainClass());
    }

    @Test
    void aFolderOfSourcesHasResourcesButNoKeysAndNoLargeData() throws IOException {
        Path sources = write("app/Job.java", "void main() {}").getParent();
        List<String> leftOut = List.of("deploy.key", "tls/key.pem", "tax/.env", "data/small.csv");
        for (String each : leftOut) {
            write("app/" + each, "private");
        }
        write("app/data/large.csv", "x".repeat(11_000_000));
        write("app/tax/rates.txt", "19");
        assertEquals("19", resource(read(sources), "tax/rates.txt"));
        write("app/tax/rates.txt", "7");

        Program program = read(sources);

        assertEquals("7", resource(program, "tax/rates.txt"));
        assertHas(said, "they lack " + sources.resolve("data"));
        for (String each : leftOut) {
            assertEquals("missing", resource(program, each));
        }
    }

    private Program readEdition(String tax) throws IOException {
        return read(jar(
                "shop.jar", MANIFEST, "Main-Class: com.shop.Job\n", "tax", tax, "org/log/Log.class", "getCodeSource"));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS) // it deletes no open files
    void aRebuiltJarReplacesItsCopyOnlyWhenNoRunUsesThat() throws IOException {
        Program first = readEdition("19");
        assertEquals(first.jars(), read(folder.resolve("shop.jar")).jars());
        Program second = readEdition("7");
        assertEquals("19 7 shop.jar", resource(first, "tax") + " " + resource(second, "tax") + " " + jarNames(second));

        try (var runs = Files.newDirectoryStream(folder.resolve("cache/hypha/run/made"), "hypha-run*")) {
            for (Path each : runs) {
                NodeFolder.deleteTree(each); // as at the end of a run
            }
        }
        Program third = readEdition("0");
        try (Stream<Path> all = Files.walk(folder.resolve("cache"))) {
            assertEquals(
                    third.jars(), all.filter(file -> file.endsWith("shop.jar")).toList());
        }
    }

    @Test
    void theClassesOfACopyReportThePlaceOfTheOriginal() throws Exception {
        write("src/shop/cli/Job.java", "package shop.cli; public class Job { void main() {} }");
        write("src/shop/util/Home.java", """
                package shop.util;
                public class Home { static Object place() { return Home.class.getProtectionDomain().getCodeSource(); } }""");
        Path jar = Files.copy(read(folder.resolve("src")).jars().getFirst(), folder.resolve("shop.jar"));

        Program program = read(jar);

        assertNotEquals(jar, program.jars().getFirst());
        for (String each : List.of("shop.cli.Job", "shop.util.Home")) {
            URL place = program.classes()
                    .loadClass(each)
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation();
            assertEquals(jar.toRealPath(), Path.of(place.toURI()));
        }
    }

    @Test
    void theClassesOfACopyLoadWhenJarsAreNotCached() throws Exception {
        write("src/shop/cli/Job.java", "package shop.cli; public class Job { void main() {} }");
        write("src/shop/util/Home.java", "package shop.util; public class Home { String asks = \"getCodeSource\"; }");
        Program program = read(Files.copy(read(folder.resolve("src")).jars().getFirst(), folder.resolve("shop.jar")));

        URLConnection.setDefaultUseCaches("jar", false); // as servlet containers do
        try {
            assertEquals(
                    "shop.util", program.classes().loadClass("shop.util.Home").getPackageName());
        } finally {
            URLConnection.setDefaultUseCaches("jar", true);
        }
    }

    @Test
    @Tag("process")
    @DisabledOnOs(OS.WINDOWS)
    void aNamedPipeAmongTheSourcesIsNotOpened() throws Exception {
        Path sources = write("app/Job.java", "void main() {}").getParent();
        assertEquals(
                0,
                new ProcessBuilder("mkfifo", sources.resolve("pipe").toString())
                        .start()
                        .waitFor());

        assertEquals("missing", resource(read(sources), "pipe"));
    }

    @Test
    void aProgramFindsFilesBesideItsOwnJar() throws Exception {
        Program compiled = read(write("Job.java", """
                void main() throws Exception {
                    Path jar = Path.of(getClass().getProtectionDomain().getCodeSource().getLocation().toURI());
                    Files.size(jar.resolveSibling("rates.txt"));
                }"""));
        Path jar = Files.copy(
                compiled.jars().getFirst(), write("app/rates.txt", "7").resolveSibling("shop.jar"));

        assertTrue(MainMethod.of(read(jar)).run(List.of()));
        assertHas(said, "shop.jar asks for its own location");
    }

    @Test
    void anArchiveOfSpringBootBecomesPlainJarsInItsOrder() throws IOException {
        Path archive = jar(
                "shop.jar",
                MANIFEST,
                "Manifest-Version: 1.0\nMain-Class: Launcher\nStart-Class: shop.Shop\n",
                "BOOT-INF/classes/tax",
                "7",
                "META-INF/services/shop.Till",
                "shop.Card",
                "Launcher.class",
                "the launcher");
        try (FileSystem content = FileSystems.newFileSystem(archive)) {
            Path lib = Files.createDirectories(content.getPath("BOOT-INF/lib"));
            Files.copy(jar("a.jar", "who", "first"), lib.resolve("spring-boot-starter-1.jar"));
            Files.copy(jar("a.jar", "who", "second"), lib.resolve("annotations-13.jar"));
            Files.copy(jar("a.jar", "META-INF/maven/dev.hypha/codec/pom.properties", ""), lib.resolve("codec-0.1.jar"));
        }

        Program program = read(archive);

        assertEquals("shop.Shop", program.mainClass());
        assertEquals("shop.jar spring-boot-starter-1.jar annotations-13.jar", jarNames(program));
        assertEquals("7", resource(program, "tax"));
        assertEquals("shop.Card", resource(program, "META-INF/services/shop.Till"));
        assertEquals("missing", resource(program, "Launcher.class"));
        assertEquals("missing", resource(program, "dev/hypha/durable/Durable.class"));
        Fixtures.unpack(archive, folder.resolve("unpacked"));
        assertEquals("7", resource(read(folder.resolve("unpacked")), "tax"));
    }

    @Test
    @Tag("large")
    void whatABatchWritesBesideItsSourcesRunsNoCallAgain() throws Exception {
        Path sources = write("job/Job.java", """
                class Job {
                    @dev.hypha.annotations.DistributedFunction(idempotent = true) static String name() { return "log.txt"; }
                    void main(String[] given) throws Exception {
                        Thread.currentThread().setContextClassLoader(Job.class.getClassLoader());
                        try (var runtime = dev.hypha.local.LocalRuntime.start();
                                var scope = runtime.<String>scope().remember(java.nio.file.Path.of(given[0]))) {
                            scope.spawn(JobCalls.name()).join();
                            if (scope.remembered() != Long.parseLong(given[1])) throw new AssertionError();
                        }
                    }
                }""").getParent();
        for (String remembered : List.of("0", "1")) {
            assertTrue(MainMethod.of(read(sources))
                    .run(List.of(sources.resolve("done").toString(), remembered)));
            write("job/log.txt", "done");
        }
    }
}
