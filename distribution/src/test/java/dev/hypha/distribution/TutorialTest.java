package dev.hypha.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Fixtures;
import dev.hypha.testkit.internal.PortClaims;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Follows the archive's `docs/tutorial.md` in one shell: creates its files, runs its commands, and compares their
/// output.
@Tag("process")
@DisabledOnOs(OS.WINDOWS)
@Timeout(600)
@ExtendWith(CachedArchive.class)
class TutorialTest {
    private static final Pattern BLOCK = Pattern.compile("(?s)(?:`([^`\\s]+)`:\n\n)?```(\\w+)\n(.*?)```");

    @TempDir
    Path folder;

    @Test
    void eachStepGivesTheOutputThatItShows() throws Exception {
        Path home = unpackBundle();
        String page = Programs.page("docs/tutorial.md");
        for (String port : List.of(":7100", ":7101", ":7102")) {
            page = page.replace(port, ":" + PortClaims.next());
        }
        // The first command has no cache of classes. A reader has one by the time of these.
        page = page.replaceAll(
                "bin/hypha(?= node| console)", Matcher.quoteReplacement("'" + CachedArchive.LAUNCHER + "'"));
        int compared = 0;
        try (ChildJvm shell = startShell(home)) {
            String output = "";
            for (MatchResult block : BLOCK.matcher(page).results().toList()) {
                String text = block.group(3);
                switch (block.group(2)) {
                    case "sh" -> output = run(shell, text, "end of block " + block.start());
                    case "java" -> Files.writeString(home.resolve(block.group(1)), text);
                    case "xml" -> addDependency(home.resolve(block.group(1)), text);
                    default -> {
                        assertShows(text, output);
                        compared++;
                    }
                }
            }
        }
        assertEquals(7, compared);
    }

    private static String run(ChildJvm shell, String commands, String mark) throws IOException {
        int before = shell.output().length();
        // In braces, so that no command reads the following ones as its input.
        shell.process()
                .outputWriter(UTF_8)
                .append("{\n" + commands + "} </dev/null; echo " + mark + "\n")
                .flush();
        shell.await(mark);
        return shell.output().substring(before);
    }

    private static void addDependency(Path pom, String dependency) throws IOException {
        Files.writeString(
                pom,
                Files.readString(pom).replaceFirst("runtime-cluster</artifactId>\\s*</dependency>", "$0" + dependency));
    }

    private static void assertShows(String expected, String output) {
        String pattern = expected.lines()
                .map(line -> Pattern.quote(line).replace("...", "\\E.*\\Q"))
                .collect(Collectors.joining("(?s:.*)"));
        assertTrue(Pattern.compile(pattern).matcher(output).find(), () -> expected + "is not in:\n" + output);
    }

    private ChildJvm startShell(Path home) throws IOException {
        ProcessBuilder bash = MavenBundle.command(folder.resolve("repository"), home, "bash", "-e");
        bash.environment().put("XDG_STATE_HOME", folder.toString());
        // The first of the seven builds archives its classes for the others.
        String archive = " -XX:+AutoCreateSharedArchive -Xlog:cds*=off,aot*=off -XX:SharedArchiveFile=";
        bash.environment().merge("MAVEN_OPTS", archive + folder.resolve("maven.jsa"), String::concat);
        return ChildJvm.start(bash);
    }

    /// Lays out the archive and its Maven repository, from the files of this build.
    private Path unpackBundle() throws IOException {
        Path home = folder.resolve("hypha");
        Fixtures.copy(Programs.HOME.resolve("bin"), home.resolve("bin"));
        for (String part : List.of("lib", "samples")) {
            Files.createSymbolicLink(home.resolve(part), Programs.HOME.resolve(part));
        }
        MavenBundle.publish(folder.resolve("hypha-" + MavenBundle.VERSION + "-maven"));
        return home;
    }
}
