package dev.hypha.cli.internal.run;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cli.internal.classpath.ClassJars;
import dev.hypha.cli.internal.run.program.MainMethod;
import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.cli.internal.run.program.ProgramReader;
import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.program.WorkerJars;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// From the files of a command line to a main method, without workers.
class ProgramTest {
    private final StringWriter compiler = new StringWriter();

    @TempDir
    Path folder;

    private RunCache cache() throws IOException {
        return cacheAt(Instant.now());
    }

    private RunCache cacheAt(Instant now) throws IOException {
        return RunCache.open(Map.of("XDG_CACHE_HOME", folder.resolve("cache").toString()), InstantSource.fixed(now));
    }

    private Program read(Path... files) throws IOException {
        return new ProgramReader(cache(), new PrintWriter(compiler), Map.of())
                .read(List.of(files), List.of(), List.of(), Optional.empty());
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private LaunchException refusal(Path file) {
        return assertThrows(LaunchException.class, () -> read(file));
    }

    @Test
    void aCompileErrorReadsLikeThatOfJavac() throws IOException {
        assertHas(refusal(write("Bad.java", "class Bad {\n  int a = \"\";\n}")), "does not compile");
        assertHas(compiler, "Bad.java:2: error: incompatible types", "  int a = \"\";", "          ^", "1 error");
    }

    @Test
    void aFunctionInACompactSourceFileIsToldToDeclareAClass() throws IOException {
        refusal(write(
                "Compact.java",
                "@dev.hypha.annotations.DistributedFunction static int one() { return 1; } void main() {}"));
        assertHas(compiler, "declare a class");
    }

    @Test
    void aProgramEndsWithItsLastThreadAndFailsIfItThrows() throws Exception {
        MainMethod main = MainMethod.of(read(write("Late.java", """
                void main(String[] arguments) {
                    Path file = Path.of(arguments[0]);
                    Thread main = Thread.currentThread();
                    Thread.ofPlatform().daemon(false).start(new FutureTask<>(() -> {
                        main.join();
                        return Files.createFile(file);
                    }));
                }""")));

        assertTrue(main.run(List.of(folder.resolve("late").toString())));
        assertTrue(Files.exists(folder.resolve("late")));
        assertFalse(main.run(List.of()));
    }

    @Test
    void theMainClassIsThatOfTheFirstSourceOrOfTheManifest() throws IOException {
        Path one = write("src/One.java", "package shop; class One { void main() {} }");
        Program sources = read(write("src/Two.java", "package shop; class Two { void main() {} }"), one);
        assertEquals("shop.Two", sources.mainClass());
        Fixtures.unpack(sources.jars().getFirst(), folder.resolve("classes"));
        assertHas(refusal(folder.resolve("classes")), "shop.One, shop.Two; choose one with --main");

        Path library = Files.copy(sources.jars().getFirst(), folder.resolve("library.jar"));
        write("thin/META-INF/MANIFEST.MF", "Manifest-Version: 1.0\nMain-Class: shop.One\nClass-Path: library.jar\n");
        Path jar = Path.of(ClassJars.pack(folder.resolve("thin"), folder.resolve("thin.jar")));
        List<Path> copies = read(jar).jars();
        assertEquals(
                List.of(jar.getFileName(), library.getFileName()),
                copies.stream().map(Path::getFileName).toList());
        assertEquals(-1, Files.mismatch(jar, copies.getFirst()));
        assertEquals(-1, Files.mismatch(library, copies.getLast()));
        assertEquals("shop.One", MainMethod.of(read(jar)).type().getName());
    }

    @Test
    void anEditedSourceWinsOverOlderClassesInItsFolder() throws IOException {
        Files.setLastModifiedTime(write("app/Old.class", ""), FileTime.fromMillis(0));
        assertEquals(
                "Edited",
                read(write("app/Edited.java", "void main() {}").getParent()).mainClass());
    }

    @Test
    void aResultIsNotRememberedAfterItsFieldWasRenamed() throws Exception {
        String source = """
                class Bills {
                    record Bill(long cents) {}
                    @dev.hypha.annotations.DistributedFunction(idempotent = true)
                    static Bill bill() { return new Bill(500); }
                    void main(String[] folder) throws Exception {
                        Thread.currentThread().setContextClassLoader(Bills.class.getClassLoader());
                        try (var runtime = dev.hypha.local.LocalRuntime.start();
                                var scope = runtime.<Bill>scope().remember(java.nio.file.Path.of(folder[0]))) {
                            if (scope.spawn(BillsCalls.bill()).join().cents() != 500) throw new AssertionError();
                        }
                    }
                }""";
        for (String field : List.of("cents", "amount")) {
            assertTrue(MainMethod.of(read(write("Bills.java", source.replace("cents", field))))
                    .run(List.of(folder.resolve("done").toString())));
        }
    }

    @Test
    void aFolderIsPackedWithoutHiddenFilesAndALargeOneGetsAWarning() throws IOException {
        write("app/.env", "secret");
        write("app/META-INF/MANIFEST.MF", "Manifest-Version: 1.0\nMain-Class: App\n");
        Program program = read(write("app/data.csv", "x".repeat(11_000_000)).getParent());

        assertNotNull(program.classes().getResource("data.csv"));
        assertNull(program.classes().getResource(".env"));
        assertHas(compiler, "workers get all 11 MB");
    }

    @Test
    void whatIsNoProgramIsRefused() throws IOException {
        assertHas(refusal(folder.resolve("Gone.java")), "Gone.java does not exist");
        assertHas(refusal(write("notes/a.txt", "text")), "a.txt is no jar");
        assertHas(refusal(folder.resolve("notes")), "has no main method");
    }

    @Test
    void hostsGetOnlyTheLibrariesThatTheProgramUses() throws IOException {
        Program program =
                read(write("Json.java", "void main() { new com.fasterxml.jackson.databind.ObjectMapper(); }"));
        String jars = WorkerJars.of(program, cache()).toString();

        assertHas(jars, "fory-core", "jackson-databind", "jackson-core", "jackson-annotations");
        assertFalse(jars.matches(".*(duckdb|rocksdb|awssdk|jetbrains|bcprov).*"), jars);
    }

    @Test
    void aProgramFindsAJdbcDriverFromAThreadWithoutItsClasses() throws Exception {
        Program program = read(
                write(
                        "Query.java",
                        "void main() throws Exception { Thread.currentThread().setContextClassLoader(null); java.sql.DriverManager.getDriver(\"jdbc:sqlite:\"); }"));
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try {
            program.install();
            assertTrue(MainMethod.of(program).run(List.of()));
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    @Test
    void theCacheMakesAFileOnceAndDeletesOnlyItsOwnOldOnes() throws IOException {
        Path old = cache().file("a".repeat(64), "file", Files::createFile);
        assertEquals(old, cache().file("a".repeat(64), "file", _ -> Assertions.fail("it exists")));
        Path fresh = cache().file("b".repeat(64), "file", Files::createFile);
        Path foreign = write("cache/hypha/run/made/notes", "mine");
        Files.setLastModifiedTime(foreign, FileTime.fromMillis(0));
        Files.setLastModifiedTime(old.getParent(), FileTime.fromMillis(0));

        cache();

        assertEquals(
                List.of(fresh, foreign),
                Stream.of(old, fresh, foreign).filter(Files::exists).toList());
    }

    /// javac copies a constant into its users.
    @Test
    void aSourceIsCompiledAgainForALibraryThatKeepsItsSizeAndTime() throws Exception {
        Path source = write("Bill.java", "class Bill { static final int TAX = Rates.TAX; void main() {} }");
        for (int tax : List.of(7, 8)) {
            Path rates =
                    write("rates/Rates.java", "class Rates { static final int TAX = " + tax + "; void main() {} }");
            Fixtures.unpack(read(rates).jars().getFirst(), folder.resolve("classes-" + tax));
            Path library = folder.resolve("rates.jar");
            try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(library))) {
                jar.setLevel(Deflater.NO_COMPRESSION);
                jar.putNextEntry(new ZipEntry("Rates.class"));
                Files.copy(folder.resolve("classes-" + tax + "/Rates.class"), jar);
            }
            Files.setLastModifiedTime(library, FileTime.fromMillis(0));

            Program program = new ProgramReader(cache(), new PrintWriter(compiler), Map.of())
                    .read(List.of(source), List.of(library.toString()), List.of(), Optional.empty());

            Field copied = MainMethod.of(program).type().getDeclaredField("TAX");
            copied.setAccessible(true);
            assertEquals(tax, copied.get(null));
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aJarIsReadOnceUntilItChangesEvenIfItKeepsItsSizeAndTime() throws IOException {
        Path jar = Files.setLastModifiedTime(write("shop.jar", "old"), FileTime.fromMillis(0));
        FileTime changed = (FileTime) Files.getAttribute(jar, "unix:ctime");
        RunCache later = cacheAt(changed.toInstant().plus(Duration.ofHours(1)));
        assertEquals(
                List.of("too new to keep"),
                cacheAt(changed.toInstant()).linesAbout(jar, "text", _ -> List.of("too new to keep")));
        assertEquals(List.of("old"), later.linesAbout(jar, "text", Files::readAllLines));
        assertEquals(List.of("old"), later.linesAbout(jar, "text", _ -> List.of("read again")));
        while (changed.equals(Files.getAttribute(jar, "unix:ctime"))) {
            Files.setLastModifiedTime(write("shop.jar", "new"), FileTime.fromMillis(0));
        }
        assertEquals(List.of("new"), later.linesAbout(jar, "text", Files::readAllLines));
    }
}
