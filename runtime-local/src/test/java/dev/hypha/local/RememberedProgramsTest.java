package dev.hypha.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.Call;
import dev.hypha.JoinScope;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("process")
@DisabledOnOs(OS.WINDOWS)
class RememberedProgramsTest {
    /// Relative, because a program among the temporary files counts as one that a call has made.
    private Path installed;

    @TempDir
    Path folder;

    @DistributedFunction(idempotent = true)
    static String output(String program) throws IOException {
        Process started = TaskContext.current().start(new ProcessBuilder(program));
        return started.inputReader().readLine();
    }

    @DistributedFunction(idempotent = true)
    static String outputOfChild(String program) throws InterruptedException {
        Call<String> child = RememberedProgramsTestCalls.output(program).on(Placement.onNode(Placing.B));
        return TaskContext.current().runtime().spawn(child).join();
    }

    @BeforeEach
    void makeFolder() throws IOException {
        installed = Files.createTempDirectory(Path.of("target"), "programs-");
    }

    @AfterEach
    void deleteFolder() throws IOException {
        NodeFolder.deleteTree(installed);
    }

    private static String install(Path bin, String text) throws IOException {
        Path program = Files.writeString(bin.resolve("tool"), "#!/bin/sh\necho " + text + "\n");
        assertEquals(true, program.toFile().setExecutable(true));
        return program.toString();
    }

    /// Returns the result, and how many were remembered.
    private String run(Call<String> call, UnaryOperator<JoinScope<String>> options) throws InterruptedException {
        try (LocalRuntime runtime = Placing.client().node("a").node("b").start();
                JoinScope<String> scope = options.apply(runtime.<String>scope().remember(folder.resolve("done")))) {
            return scope.spawn(call.on(Placement.onNode(Placing.A))).join() + " " + scope.remembered();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aResultBelongsToTheProgramThatHasMadeIt(boolean isNested) throws Exception {
        String program = install(installed, "old");
        Call<String> call = isNested
                ? RememberedProgramsTestCalls.outputOfChild(program)
                : RememberedProgramsTestCalls.output(program);
        assertEquals(List.of("old 0", "old 1"), List.of(run(call, it -> it), run(call, it -> it)));

        install(installed, "newer");
        assertEquals("old 1", run(call, JoinScope::keepResults));
        assertEquals(List.of("newer 0", "newer 1"), List.of(run(call, it -> it), run(call, it -> it)));

        install(installed, "old");
        assertEquals("old 1", run(call, it -> it));
        Files.delete(Path.of(program));
        assertEquals("newer 1", run(call, it -> it));
    }

    @Test
    void aTemporaryProgramDoesNotCount() throws Exception {
        Call<String> call = RememberedProgramsTestCalls.output(install(folder, "old"));
        assertEquals("old 0", run(call, it -> it));

        install(folder, "newer");

        assertEquals("old 1", run(call, it -> it));
    }
}
