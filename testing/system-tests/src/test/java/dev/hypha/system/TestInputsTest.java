package dev.hypha.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.SourceFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests reach other folders only through [Checkout], so that `.ci/run` knows when they must run again.
class TestInputsTest {
    private static final Pattern UNRECORDED = Pattern.compile("(Path\\.of|Paths\\.get|new File)\\(\\s*\"\\.\\.[/\"]"
            + "|(Path\\.of\\(\"\\.?\"\\)\\s*\\.toAbsolutePath\\(\\)|Checkout\\.file\\([^()]*\\))"
            + "\\s*\\.(getParent\\(|resolveSibling\\(|resolve\\(\"\\.\\.)"
            + "|(HOME|LAUNCHER)\\.resolve\\(\"(docs|CHANGELOG)");

    @Test
    void noTestLeavesItsModuleInAnotherWay() throws IOException {
        List<Path> tests = SourceFiles.below(Checkout.root())
                .filter(file -> file.toString().replace('\\', '/').matches(".*/src/test/java/.*\\.java"))
                .filter(file -> !file.endsWith("TestInputsTest.java"))
                .toList();
        List<String> found = new ArrayList<>();
        for (Path test : tests) {
            UNRECORDED.matcher(Files.readString(test)).results().forEach(use -> found.add(test + ": " + use.group()));
        }

        assertTrue(tests.size() > 500, tests::toString);
        assertEquals(
                List.of(), found, "take these paths from Checkout.file, and the archive's pages from Programs.page");
    }

    /// `SampleJvms` only trains its archive of classes with that module.
    @Test
    void theseTestsReachCliOnlyThroughCommands() throws IOException {
        Set<String> naming = new TreeSet<>();
        for (Path test : SourceFiles.below(Path.of("src/test/java")).toList()) {
            if (Files.readString(test).matches("(?s).*dev\\.hypha\\.cli\\..*")) {
                naming.add(test.getFileName().toString());
            }
        }

        assertEquals(Set.of("Commands.java", "SampleJvms.java"), naming, "start commands with Commands.hypha");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Path.of(\"../docs\")",
                "Path.of(\"..\", \"docs\")",
                "Path.of(\"\").toAbsolutePath().getParent()",
                "Checkout.file(\"docs\").resolveSibling(\"deploy\")",
                "HOME.resolve(\"docs/run.md\")"
            })
    void theseWaysAreFound(String code) {
        assertTrue(UNRECORDED.matcher(code).find());
    }

    @ParameterizedTest
    @ValueSource(strings = {"..", "docs/../deploy"})
    void checkoutRefusesToGoUp(String path) {
        assertThrows(IllegalArgumentException.class, () -> Checkout.file(path));
    }
}
