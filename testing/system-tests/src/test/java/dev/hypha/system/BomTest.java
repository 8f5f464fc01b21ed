package dev.hypha.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Whoever imports the BOM finds every artifact in it that a program can use.
class BomTest {
    /// Programs and gates of this build, which nobody depends on.
    private static final Set<String> NOT_FOR_USE = Set.of(
            "build-compiler",
            "build-extension",
            "build-junit",
            "fuzz",
            "simulation",
            "quickstart",
            "samples",
            "system-tests",
            "distribution",
            "bench",
            "peers",
            "spark",
            "compatibility",
            "bom");

    @Test
    void listsEveryModuleThatProgramsCanUse() throws IOException {
        Set<String> modules = all(Checkout.file("pom.xml"), "<module>(?!dependencies/)(?:[^<]*/)?([^</]+)</module>");
        modules.removeAll(NOT_FOR_USE);
        Set<String> listed =
                all(Checkout.file("tools/bom/pom.xml"), "<dependency>(?s:.*?)<artifactId>([^<]+)</artifactId>");
        assertEquals(modules, listed);
    }

    private static Set<String> all(Path pom, String pattern) throws IOException {
        Set<String> found = new TreeSet<>();
        Matcher matcher = Pattern.compile(pattern).matcher(Files.readString(pom));
        while (matcher.find()) {
            found.add(matcher.group(1));
        }
        return found;
    }
}
