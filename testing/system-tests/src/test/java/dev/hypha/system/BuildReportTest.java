package dev.hypha.system;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `mvnw verify` with its extension, on two small modules of which the second depends on the first.
@Tag("process")
@Timeout(300)
class BuildReportTest {
    @Test
    void allFailuresFailTheBuildWithTheirOwnLogsAndSkipsHaveTheirReasons(@TempDir Path folder) throws Exception {
        SmallProject project = new SmallProject(folder);
        project.addModule("Lower");
        project.addTests("Lower", "LowerTest", """
                @Test void fails() { System.out.println("log of the failure"); Assertions.fail("first"); }
                @Test void passes() { System.out.println("log of a success"); }
                @Test void skips() { Assumptions.assumeTrue(false, "needs a printer"); }
                @Test @Tag("process") void startsProcesses() {}
                """);
        project.addModule("Upper");
        project.addTests("Upper", "UpperTest", "@Test void failsToo() { Assertions.fail(\"second\"); }");

        String output = project.verify(1);

        assertHas(
                output,
                "Failed: LowerTest#fails: first",
                "Failed: UpperTest#failsToo: second",
                "log of the failure",
                "Skipped 1 of LowerTest: needs a printer",
                "Tests run: 4, Failures: 2, Errors: 0, Skipped: 1",
                "BUILD FAILURE");
        assertFalse(output.contains("log of a success"), output);
    }
}
