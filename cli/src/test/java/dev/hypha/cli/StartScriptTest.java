package dev.hypha.cli;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The script `hypha` in a project with a Maven and a JDK that only say what they were asked.
@DisabledOnOs(OS.WINDOWS)
@Timeout(180)
@Tag("process")
class StartScriptTest {
    /// As in bash 3.2: a time-out looks like the end of the input, and takes whole seconds only.
    private static final String READ_OF_BASH_3 = """
            read() {
                case "$*" in *'-t 0.'*) echo 'invalid timeout specification' >&2; return 1 ;; esac
                builtin read "$@" || return 1
            }
            export -f read
            """;

    /// Makes Maven print nothing for longer than the script waits for a line.
    private static final String SILENT_BUILD = "export SILENCE=2.2\n";

    private static final Map<String, String> PROJECT = Map.of(
            "pom.xml", "",
            "samples/pom.xml", "",
            "samples/src/main/java/Main.java", "",
            "samples/target/classes/Main.class", "",
            "jdk/release", "JAVA_VERSION=\"25.0.1\"\nJAVA_RUNTIME_VERSION=\"25.0.1+8\"\n",
            "jdk/bin/javac", "#!/bin/sh\n",
            "jdk/classes.jar", "",
            "jdk/bin/java", """
            #!/bin/sh
            home="${0%/bin/java}"
            for option; do
                case "$option" in
                    -XX:AOTCacheOutput=*)
                        echo training >>"$home/trainings"
                        [ ! -e "$home/broken" ] || exit 1
                        echo cache >"${option#*=}" ;;
                    dev.hypha.cli.internal.classpath.ClassJars)
                        echo "$home/classes.jar"
                        exit ;;
                esac
            done
            echo "java $*"
            """,
            "mvnw", """
            #!/bin/sh
            echo "[INFO]   from samples/pom.xml"
            echo "[INFO] Building Hypha :: samples 0.1 [1/1]"
            sleep "${SILENCE:-0}"
            echo "[INFO] --- compiler:3 ---"
            touch samples/target/runtime.classpath
            echo "[INFO] BUILD SUCCESS"
            """);

    @TempDir
    private Path project;

    @BeforeEach
    void makeProject() throws IOException {
        for (Map.Entry<String, String> file : PROJECT.entrySet()) {
            Path path = project.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
        }
        Files.createDirectories(project.resolve("tools/launcher"));
        Files.copy(Checkout.file("hypha"), project.resolve("hypha"));
        Files.copy(Checkout.file("tools/commit"), project.resolve("tools/commit"));
        try (Stream<Path> parts = Files.list(Checkout.file("tools/launcher"))) {
            for (Path part : parts.toList()) {
                Files.copy(part, project.resolve("tools/launcher").resolve(part.getFileName()));
            }
        }
    }

    /// Attempts to make a cache end before their folder is deleted.
    @AfterEach
    void awaitAttempts() throws IOException, InterruptedException {
        for (Path attempt : attempts()) {
            while (runs(attempt)) {
                pause();
            }
        }
    }

    @Test
    void buildsWhereReadDoesNotTellATimeOutFromTheEnd() throws IOException, InterruptedException {
        assertBuildsAndStarts(hypha(SILENT_BUILD + READ_OF_BASH_3));
    }

    @Test
    void buildsAndStartsWhatWasAskedFor() throws IOException, InterruptedException {
        assertBuildsAndStarts(hypha(SILENT_BUILD));
    }

    @Test
    void theVersionHasTheReleaseAndNodesGetItsCommitIfGitKnowsOne() throws IOException, InterruptedException {
        Files.writeString(
                project.resolve("pom.xml"), "  <version>1.2</version>\n    <release.number>7</release.number>\n");
        shell("echo 'echo 8d41c07' >jdk/git; chmod +x jdk/git");
        String withGit = "PATH=\"$PWD/jdk:$PATH\"; ";
        assertEquals("hypha 1.2\nrelease 7\n", shell(withGit + "./hypha --version"));

        Files.createFile(project.resolve(".git"));
        assertEquals("hypha 1.2\nrelease 7\n", shell("./hypha --version"));
        assertEquals("hypha 1.2\nrelease 7 (8d41c07)\n", shell(withGit + "./hypha --version"));
        assertHas(hypha(withGit), "-Dhypha.commit=8d41c07");
    }

    private static void assertBuildsAndStarts(String said) {
        assertTrue(said.contains("[1/1] samples"), said);
        assertTrue(said.contains("dev.hypha.cli.Main ca show"), said);
    }

    @Test
    void aCacheIsMadeInTheBackgroundAndUsedFromThenOn() throws IOException, InterruptedException {
        assertStartsWithoutCache(hypha(""));
        awaitCache();
        String said = hypha("");
        assertTrue(said.contains("-XX:AOTCache=" + project.resolve("target/hypha")), said);
        assertTrue(said.contains("-cp " + project.resolve("jdk/classes.jar") + " dev.hypha.cli.Main ca show"), said);
        assertEquals(1, trainings());
    }

    @Test
    void aNewBuildHasANewCache() throws IOException, InterruptedException {
        hypha("");
        awaitCache();
        Files.writeString(project.resolve("samples/src/main/java/Main.java"), "changed");
        assertStartsWithoutCache(hypha(""));
        awaitCache();
        assertTrue(hypha("").contains("-XX:AOTCache="));
        assertEquals(2, trainings());
    }

    @Test
    void anotherJdkHasACacheOfItsOwn() throws IOException, InterruptedException {
        hypha("");
        awaitCache();
        String old = Files.readString(cache());
        Files.writeString(
                project.resolve("jdk/release"), "JAVA_VERSION=\"25.0.2\"\nJAVA_RUNTIME_VERSION=\"25.0.2+9\"\n");
        assertStartsWithoutCache(hypha(""));
        while (Files.readString(cache()).equals(old)) {
            pause();
        }
        awaitAttempts();
        assertTrue(hypha("").contains("-XX:AOTCache="));
    }

    @Test
    void missingJarsAndTheUsersOwnCachesTurnItOff() throws IOException, InterruptedException {
        hypha("");
        awaitCache();
        assertStartsWithoutCache(hypha("export JDK_JAVA_OPTIONS=-XX:SharedArchiveFile=own.jsa\n"));
        assertStartsWithoutCache(hypha("export JDK_JAVA_OPTIONS=-Xshare:off\n"));
        Files.delete(project.resolve("jdk/classes.jar"));
        assertStartsWithoutCache(hypha(""));
    }

    @Test
    void theUsersJarsComeLastAndAreNamedForTheCheck() throws IOException, InterruptedException {
        String said = shell("./hypha console --peer x --class-path shop.jar");

        assertTrue(said.contains(" -Dhypha.class-path.given=shop.jar "), said);
        assertTrue(said.contains(" -cp " + project), said);
        assertTrue(said.endsWith(":shop.jar dev.hypha.cli.Main console --peer x\n"), said);
    }

    @Test
    void commandsWorkWhenNoCacheCanBeMadeAndItIsTriedThreeTimes() throws IOException, InterruptedException {
        Files.createFile(project.resolve("jdk/broken"));
        for (int i = 0; i < 5; i++) {
            assertStartsWithoutCache(hypha(""));
            awaitAttempts();
        }
        assertEquals(3, trainings());
    }

    @Test
    void helpNeedsNoJvmUntilTheSourcesChange() throws IOException, InterruptedException {
        buildWithHelp();

        assertTrue(shell("./hypha node ls --help").startsWith("Usage: hypha node ls"));

        Files.writeString(project.resolve("samples/src/main/java/Main.java"), "changed");
        assertTrue(shell("./hypha node ls --help").contains("dev.hypha.cli.Main node ls --help"));
    }

    @Test
    void bashCompletesCommandsSubcommandsAndOptions() throws IOException, InterruptedException {
        assertEquals("quickstart", completed("qu"), "before any build");
        buildWithHelp();

        assertEquals("completion console coordination", completed("co"));
        assertEquals("label list ls", completed("node l"));
        assertEquals("--all --answer-timeout", completed("node ls --peer x --a"));
        assertEquals("--class-path", completed("dev --c"));
        assertEquals("--output", completed("top --ou"));
        assertEquals("", completed("job submit ''"), "the shell then offers files");
        assertEquals("", completed("nonsense --"));
    }

    @Test
    void aNewGroupHasHelpBeforeTheFirstBuildAndIsStarted() throws IOException, InterruptedException {
        Files.writeString(
                project.resolve("tools/launcher/commands.sh"),
                HelpPages.script(TestCommands.groupsWith(new StockGroup())));

        assertTrue(shell("./hypha --help").contains("  stock         Counts the shop's $HOME `articles`.\n"));
        assertTrue(shell("./hypha stock --help").contains("Counts one article."));
        assertEquals("stock", completed("st"));
        assertEquals("--class-path --class-path-first --cluster", completed("node --cl"));
        assertFalse(Files.exists(project.resolve("target")));

        String said = shell("./hypha stock count nails");
        assertTrue(said.endsWith("dev.hypha.cli.Main stock count nails\n"), said);
        assertFalse(said.contains("TieredStopAtLevel"), said);
    }

    @Test
    void onlyCommandsThatEndSoonGetALeanJvm() throws IOException, InterruptedException {
        for (String command : List.of("node ls", "ca show", "console token x", "top")) {
            assertTrue(shell("./hypha " + command).contains("TieredStopAtLevel"), command);
        }
        for (String command : List.of("node", "node @file", "console --peer x", "ca serve", "plan events x")) {
            assertFalse(shell("./hypha " + command).contains("TieredStopAtLevel"), command);
        }
    }

    private void buildWithHelp() throws IOException, InterruptedException {
        hypha("");
        awaitCache();
        HelpPages.main(
                new String[] {project.resolve("target/hypha/samples.help").toString()});
    }

    private String completed(String typed) throws IOException, InterruptedException {
        return shell("eval \"$(./hypha completion)\"; COMP_WORDS=(hypha " + typed
                        + "); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _hypha; echo \"${COMPREPLY[*]}\"")
                .strip();
    }

    private static void assertStartsWithoutCache(String said) {
        assertFalse(said.contains("AOT"), said);
        assertTrue(said.contains("/samples/target/classes:"), said);
        assertTrue(said.contains("dev.hypha.cli.Main ca show"), said);
    }

    private Path cache() {
        return project.resolve("target/hypha/samples.cache");
    }

    private void awaitCache() throws IOException, InterruptedException {
        while (!Files.exists(cache())) {
            pause();
        }
        awaitAttempts();
    }

    private long trainings() throws IOException {
        return Files.readAllLines(project.resolve("jdk/trainings")).size();
    }

    private List<Path> attempts() throws IOException {
        Path state = project.resolve("target/hypha");
        if (!Files.exists(state)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(state)) {
            return files.filter(file -> file.getFileName().toString().matches("samples\\.cache\\.[-0-9]+\\.[0-9]"))
                    .toList();
        }
    }

    /// Whether an attempt has not yet written its process id, or its process runs.
    private static boolean runs(Path attempt) throws IOException {
        return Files.readString(attempt)
                .lines()
                .findFirst()
                .map(process -> ProcessHandle.of(Long.parseLong(process)).isPresent())
                .orElse(true);
    }

    private static void pause() throws InterruptedException {
        Thread.sleep(5);
    }

    /// Runs `hypha ca show`.
    ///
    /// @param before lines of a shell script
    /// @return what it printed
    private String hypha(String before) throws IOException, InterruptedException {
        return shell(before + "./hypha ca show");
    }

    private String shell(String script) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", script)
                .directory(project.toFile())
                .redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", project.resolve("jdk").toString());
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), said);
        return said;
    }
}
