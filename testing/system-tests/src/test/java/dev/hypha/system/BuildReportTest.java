package dev.hypha.system;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `mvnw verify` with its extension, on two small modules of which the second depends on the first.
@Tag("process")
@Timeout(300)
class BuildReportTest {
    @TempDir
    Path project;

    private void module(String name, String dependencies, String tests) throws IOException {
        Path folder = project.resolve(name);
        Files.writeString(
                Files.createDirectories(folder.resolve("src/test/java")).resolve(name + "Test.java"),
                "import org.junit.jupiter.api.*; class " + name + "Test {" + tests + "}");
        Path parent = folder.toRealPath().relativize(Checkout.file("pom.xml"));
        Files.writeString(
                folder.resolve("pom.xml"), """
                <project><modelVersion>4.0.0</modelVersion>
                  <parent>%s<relativePath>%s</relativePath></parent>
                  <artifactId>%s</artifactId>
                  <dependencies>%s</dependencies>
                </project>
                """.formatted(coordinates("hypha-parent"), parent, name, dependencies));
    }

    private static String coordinates(String artifact) throws IOException {
        String version =
                Files.readString(Checkout.file("pom.xml")).replaceFirst("(?s).*?(<version>.*?</version>).*", "$1");
        return "<groupId>dev.hypha</groupId><artifactId>" + artifact + "</artifactId>" + version;
    }

    @Test
    void allFailuresFailTheBuildWithTheirOwnLogsAndSkipsHaveTheirReasons() throws Exception {
        module("Lower", "", """
                @Test void fails() { System.out.println("log of the failure"); Assertions.fail("first"); }
                @Test void passes() { System.out.println("log of a success"); }
                @Test void skips() { Assumptions.assumeTrue(false, "needs a printer"); }
                @Test @Tag("process") void startsProcesses() {}
                """);
        module(
                "Upper",
                "<dependency>" + coordinates("Lower") + "</dependency>",
                "@Test void failsToo() { Assertions.fail(\"second\"); }");
        Files.writeString(
                project.resolve("pom.xml"),
                "<project><modelVersion>4.0.0</modelVersion>" + coordinates("both")
                        + "<packaging>pom</packaging><modules><module>Lower</module><module>Upper</module></modules></project>");
        ProcessBuilder maven =
                new ProcessBuilder(Checkout.file("mvnw").toString(), "-B", "-Dquick", "-P!has-tests", "verify");
        maven.environment().put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1");

        String output = ChildJvm.start(maven.directory(project.toFile()).redirectErrorStream(true))
                .endsWith(1);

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
