package dev.hypha.system;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.SourceFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `.ci/changed` in a repository that has only Hypha's POMs.
@Tag("process")
class ChangedScriptTest {
    @TempDir
    Path checkout;

    @BeforeEach
    void createCheckout() throws Exception {
        for (Path file : SourceFiles.below(Checkout.root())
                .filter(it -> it.endsWith("pom.xml") || it.endsWith(".ci/changed"))
                .toList()) {
            Path copy = checkout.resolve(Checkout.root().relativize(file));
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy);
        }
        shell(0, "git init -q && git add -A && git write-tree >.git/base");
    }

    private String shell(int exit, String script) throws Exception {
        return ChildJvm.start(new ProcessBuilder("bash", "-c", script)
                        .directory(checkout.toFile())
                        .redirectErrorStream(true))
                .endsWith(exit);
    }

    private String afterChanging(int exit, String file) throws Exception {
        return shell(exit, "echo >>" + file + " && bash .ci/changed --list $(<.git/base)");
    }

    @Test
    void aLibraryIsTestedWithItsDirectUsers() throws Exception {
        assertEquals(
                "changed: libraries/alerts\ntheir users: cli bench", afterChanging(0, "libraries/alerts/New.java"));
    }

    @Test
    void aFileBelongsToTheInnermostModule() throws Exception {
        assertHas(afterChanging(0, "samples/quickstart/pom.xml"), "changed: samples/quickstart\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pom.xml", "components/codec/pom.xml", "runtime-cluster/pom.xml"})
    void whatAllDependOnNeedsTheWholeBuild(String file) throws Exception {
        assertHas(afterChanging(2, file), "run .ci/run");
    }
}
