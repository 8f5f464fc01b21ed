package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A program that was compiled with a released version, and with its annotation processor, runs with the current jars
/// without being compiled again. [JsonFieldsTest] also starts these class files with `hypha node`.
@Timeout(300)
@Tag("process")
class ReleasedProgramTest {
    @TempDir
    private Path folder;

    static List<ReleasedState> states() throws IOException {
        return ReleasedState.all();
    }

    @ParameterizedTest
    @MethodSource("states")
    void theSameClassFilesRunWithTheCurrentJars(ReleasedState state) throws Exception {
        Program program = Program.build("program", "then", state.classPath()).on(ClassPath.forPrograms());
        Files.createFile(folder.resolve("go-on"));
        try (EmbeddedNode first = program.embeddedNode(1);
                EmbeddedNode second = program.embeddedNodeBeside(first, 2);
                Client echo = program.client("shop.Main", first, "echo", "2");
                Client walk = program.client("shop.Main", second, "walk", folder.toString())) {
            assertEquals("160 calls were right", echo.await("calls were right"));
            walk.await("sum=5050, next=101]");
        }
    }
}
