package dev.hypha.cli.internal.run;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// With a script in the place of Maven. `ApplicationsTest` has the real one.
@Tag("process")
@DisabledOnOs(OS.WINDOWS)
class MavenProjectTest extends ProgramFixture {
    @Test
    void aModuleIsBuiltFromTheTopAndGetsTheClassPathOfItsBuild() throws IOException {
        Fixtures.unpack(
                read(write("Job.java", "class Job { void main() {} } class Tool { void main() {} }"))
                        .jars()
                        .getFirst(),
                folder.resolve("shop/app/out"));
        jar("shop/tax-1.jar");
        write("shop/base/out/rate", "7");
        write("shop/pom.xml", "<module>base</module><module>app</module>");
        write("shop/mvnw", """
                echo "$@" >arguments
                echo >base/out.hypha-class-path
                echo "$PWD/base/out:$PWD/tax-1.jar:$PWD/pom.xml" >app/out.hypha-class-path
                for each in base app; do echo "[INFO] Wrote classpath file '$PWD/$each/out.hypha-class-path'."; done
                """);

        Program program =
                read(write("shop/app/pom.xml", "<mainClass>Tool</mainClass>").getParent());

        assertEquals("Tool", program.mainClass());
        assertEquals("classes.jar classes.jar tax-1.jar", jarNames(program));
        assertEquals("7", resource(program, "rate"));
        assertHas(Files.readString(folder.resolve("shop/arguments")), "-pl app -am");
        assertHas(refusal(folder.resolve("shop")), "Job, Tool; choose one with --main");
    }

    @Test
    void withoutAWorkingBuildAProjectRunsIfItsSourcesCompile() throws IOException {
        Path project = write("shop/pom.xml", "").getParent();
        write("shop/src/main/java/Job.java", "void main() {}");
        write("shop/src/main/resources/rate", "7");
        write("shop/src/test/java/JobTest.java", "import org.testng.*;");
        write("shop/target/classes/Job.class", "");
        assertEquals("7", resource(read(project), "rate"));
        assertHas(said, "runs without its pom.xml", "install Maven");

        write("shop/mvnw", "echo '[ERROR] dev.hypha:bom is missing'; exit 1");
        write("shop/src/main/java/Job.java", "Library library; void main() {}");
        assertHas(refusal(project), "Maven cannot build", "hypha install");
        assertHas(said, "dev.hypha:bom is missing");
    }
}
