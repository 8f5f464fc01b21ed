package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A program has the same output, files and exit code under `java`, on local workers, and on a host with another zone
/// and locale.
class SameAsJavaTest extends RunFixture {
    private static final String CORE =
            "dev\\.hypha\\.(annotations|blobs|checkpoint|codec|discovery|membership|netty-shaded"
                    + "|placement|runtime-\\w+|security|transport)-\\d|fory|slf4j-api";
    private static final String STAGE = "it's\n$HOME";

    @TempDir
    static Path classes;

    /// @param files by name; `out` is standard output
    private record Result(int exitCode, Map<String, String> files) {}

    @BeforeAll
    static void compile() throws IOException {
        tool(
                "javac",
                "-proc:full",
                "-d",
                classes,
                "-cp",
                classPath(lib("")),
                program("same/Invoice.java"),
                program("same/OwnLibraries.java"),
                program("same/Total.java"));
    }

    @Test
    void theProgramAndItsFunctionsHaveTheSameSurroundings() throws Exception {
        String line = "2026-01-01 1,50 tax=7 stage=" + STAGE + " asserts=true opens=true resource=true plug-ins=1";
        String overSsh = assertEverywhere(
                new Result(
                        3,
                        Map.of(
                                "out",
                                "main: " + line + "\nfunction: " + line + "\n",
                                "hook.txt",
                                line,
                                "shop.log",
                                "paid\n")),
                "Invoice",
                List.of());

        assertHas(overSsh, "HYP-LAUNCH-007", "/work here have changed", ": shop.log");
    }

    @Test
    void itsOwnLibrariesWinAndFindNoPlugInsOfHypha() throws Exception {
        List<Path> libraries = new ArrayList<>(lib("jackson\\.core"));
        Files.writeString(
                Files.createDirectories(folder.resolve("log/META-INF/services"))
                        .resolve("org.slf4j.spi.SLF4JServiceProvider"),
                "org.slf4j.helpers.NOP_FallbackServiceProvider");
        tool("jar", "cf", folder.resolve("log.jar"), "-C", folder.resolve("log"), ".");
        libraries.add(folder.resolve("log.jar"));
        for (int i = 0; i < libraries.size(); i++) {
            libraries.set(i, Files.copy(libraries.get(i), folder.resolve("library-" + i + ".jar")));
        }

        assertEverywhere(
                new Result(1, Map.of("out", "modules=0 log=NOPLogger, modules=0 log=NOPLogger\n")),
                "OwnLibraries",
                libraries);
    }

    @Test
    void ctrlCFailsNoCall() throws Exception {
        assertEverywhere(
                new Result(130, Map.of("total.txt", "the former total", "hook.txt", "counted 1")), "Total", List.of());
    }

    /// Returns the messages of the run over SSH.
    private String assertEverywhere(Result expected, String main, List<Path> libraries) throws Exception {
        SshServer host = host("far", "export TZ=America/Lima JAVA_TOOL_OPTIONS='-Duser.language=en -Duser.country=US'");
        List<Path> withHypha = Stream.concat(
                        libraries.stream(), lib(libraries.isEmpty() ? CORE + "|logback" : CORE).stream())
                .toList();
        Object[] run = join(new Object[] {"-Dshop.tax=7"}, join(workerOptions(), CachedArchive.LAUNCHER, "run"));
        Path jar = jar("shop.jar", main, libraries);

        assertResult(
                expected,
                Path.of(System.getProperty("java.home"), "bin/java"),
                "-Dshop.tax=7",
                "-jar",
                jar("plain.jar", main, withHypha));
        assertResult(expected, join(new Object[] {"--workers=1", jar}, run));
        String messages = assertResult(
                expected,
                join(
                        new Object[] {
                            "--ssh-config=../ssh_config", "--ssh=far", "--env=SHOP_STAGE", "--workdir=~/work here", jar
                        },
                        run));
        Await.value(host::processes, List::isEmpty);
        return messages;
    }

    /// Runs a command in a new folder and a group of its own, and returns its standard error.
    private String assertResult(Result expected, Object... command) throws Exception {
        Path own = Files.createTempDirectory(folder, "run");
        ProcessBuilder builder = Programs.builder(
                List.of(join(command, "setsid", "env", "--default-signal=INT", "sh", "-c", "exec \"$@\" >out", "sh")));
        builder.environment()
                .putAll(Map.of(
                        "TZ",
                        "Europe/Berlin",
                        "SHOP_STAGE",
                        STAGE,
                        "XDG_CACHE_HOME",
                        CACHE.toString(),
                        "JDK_JAVA_OPTIONS",
                        CachedArchive.OPTIONS + " -ea:Invoice -Duser.language=de -Duser.country=DE"));
        try (ChildJvm process = ChildJvm.start(builder.directory(own.toFile()))) {
            String errors = process.endsWith(expected.exitCode());
            Map<String, String> files = new HashMap<>();
            try (DirectoryStream<Path> all = Files.newDirectoryStream(own, file -> Files.size(file) > 0)) {
                for (Path each : all) {
                    files.put(each.getFileName().toString(), Files.readString(each));
                }
            }
            assertEquals(expected.files(), files, List.of(command) + "\n" + errors);
            return errors;
        }
    }

    private Path jar(String name, String main, List<Path> libraries) throws IOException {
        String named = libraries.stream().map(each -> "\n  " + each.toUri()).collect(Collectors.joining());
        Path manifest = Files.writeString(
                folder.resolve("manifest"), "Add-Opens: java.base/java.nio\nClass-Path: " + named + "\n");
        tool("jar", "cfme", folder.resolve(name), manifest, main, "-C", classes, ".", "-C", program("same"), ".");
        return folder.resolve(name);
    }

    private static List<Path> lib(String names) throws IOException {
        try (Stream<Path> all = Files.list(Programs.HOME.resolve("lib"))) {
            return all.filter(each -> each.getFileName().toString().matches(".*(" + names + ").*\\.jar"))
                    .toList();
        }
    }

    private static String classPath(List<Path> jars) {
        return jars.stream().map(Path::toString).collect(Collectors.joining(":"));
    }

    private static void tool(String name, Object... arguments) {
        assertEquals(
                0,
                ToolProvider.findFirst(name)
                        .orElseThrow()
                        .run(
                                System.out,
                                System.err,
                                Stream.of(arguments).map(String::valueOf).toArray(String[]::new)));
    }
}
