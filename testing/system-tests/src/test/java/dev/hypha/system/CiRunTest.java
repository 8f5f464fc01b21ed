package dev.hypha.system;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The scripts of `.ci/run`, and its record on a small project.
@Tag("process")
@Timeout(400)
class CiRunTest {
    @TempDir
    private Path folder;

    @TempDir
    private Path cache;

    private SmallProject project;

    /// Adds a class that notes when it runs.
    private void addClass(String name, String tests) throws IOException {
        project.addTests("shop", name, """
                @BeforeAll static void note() throws Exception {
                    try (var out = new java.io.FileWriter("target/ran", true)) { out.write("%s "); }
                }
                %s
                """.formatted(name, tests));
    }

    /// Returns the classes that have run, in their order.
    private List<String> gate(int exit, String... options) throws Exception {
        Path ran = Files.createDirectories(folder.resolve("shop/target")).resolve("ran");
        Files.writeString(ran, "");
        project.verify(
                exit,
                Stream.concat(
                                Stream.of(
                                        "-Dsurefire.runOrder=reversealphabetical",
                                        "-Dhypha.gate.cache=" + cache,
                                        "-Dhypha.gate.skips=does not apply"),
                                Stream.of(options))
                        .toArray(String[]::new));
        return Stream.of(Files.readString(ran).split(" ", -1))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private String summary() throws IOException {
        return Files.readString(folder.resolve("target/gate-summary"));
    }

    @Test
    void onlyWhatMayFailRunsAgainAndFailuresRunFirst() throws Exception {
        project = new SmallProject(folder);
        project.addModule("shop");
        project.write("docs/guide.md", "right");
        addClass("PlainTest", """
                @Test void skips() { Assumptions.abort("it does not apply"); }
                @Nested class Inner { @Test void passes() {} }
                """);
        addClass("PrinterTest", "@Test void skips() { Assumptions.abort(\"needs a printer\"); }");
        addClass("GuideTest", """
                @Test void isRight() throws Exception {
                    Object page = Class.forName("dev.hypha.testkit.internal.Checkout")
                            .getMethod("file", String.class).invoke(null, "docs/guide.md");
                    Assertions.assertEquals("right", java.nio.file.Files.readString((java.nio.file.Path) page));
                }
                """);

        assertEquals(List.of(), gate(0, "-Dhypha.gate.seconds=0"));
        assertHas(summary(), "Left for the next run: the tests of shop", "Compiling alone takes longer");

        assertEquals(3, gate(0).size());
        assertHas(summary(), "Tests: 4 ran, 0 remembered");

        project.write("docs/guide.md", "wrong");
        assertEquals(List.of("PrinterTest", "GuideTest"), gate(1));
        assertHas(summary(), "Tests: 2 ran, 2 remembered");

        project.write("docs/guide.md", "right");
        assertEquals(List.of("GuideTest", "PrinterTest"), gate(0));

        assertEquals(3, gate(0, "-Dhypha.gate.all").size());
        assertHas(summary(), "Tests: 4 ran, 0 remembered");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | --for soon     | --for needs a time such as 15m or 1h, got: soon
            false | --for 1h --all | with --all every check runs
            true  | --for 15m      | with CI=true every check runs
            """)
    void aRunThatDecidesHasNoTimeLimit(String isCi, String options, String message) throws Exception {
        assertHas(script(2, "CI=" + isCi + " \"$0/run\" " + options), message);
    }

    @Test
    void aRunOfOverFiftyMinutesNamesTheDearestModules() throws Exception {
        Files.writeString(folder.resolve("test-times"), "yaml A 90 1 0\ncli B 9 20 30\ncli C 9 10 0\n");
        Files.writeString(folder.resolve("gate-summary"), "Tests: 7 ran, 0 remembered\n");

        assertHas(
                script(0, "\"$0/summary\" . 3001 0"),
                "Warning: this run has taken over 50 minutes",
                "cli (60 s), yaml (1 s)",
                "After 50:01 minutes, the gate has passed.\nTests: 7 ran");
        assertFalse(script(0, "\"$0/summary\" . 3000 0").contains("Warning"));
    }

    @Test
    void aRunThatHasLeftChecksHasNotPassed() throws Exception {
        Files.writeString(folder.resolve("gate-summary"), "Left for the next run: the tests of cli\n");

        assertHas(script(3, "\"$0/summary\" . 900 0"), "is not complete", "the tests of cli");
        assertHas(script(1, "\"$0/summary\" . 900 1"), "has FAILED");
    }

    private String script(int exit, String command) throws Exception {
        ProcessBuilder bash =
                new ProcessBuilder("bash", "-c", command, Checkout.file(".ci").toString());
        return ChildJvm.start(bash.directory(folder.toFile()).redirectErrorStream(true))
                .endsWith(exit);
    }
}
