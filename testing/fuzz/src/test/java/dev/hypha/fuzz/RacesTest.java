package dev.hypha.fuzz;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.core.IdRingRaces;
import dev.hypha.core.SlotsRaces;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.Trial;
import dev.hypha.transport.internal.WriteQueueRaces;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openjdk.jcstress.Main;
import org.openjdk.jcstress.infra.processors.JCStressTestProcessor;

/// Runs the races of lock-free classes with jcstress, in code of the optimizing compiler. They show faults of memory
/// order, which a simulation on one thread cannot see. Any outcome that a race does not list fails it.
@Tag("long")
class RacesTest {
    @TempDir
    Path folder;

    @Test
    void memoryOrderOfSlots() throws Exception {
        run(SlotsRaces.class);
    }

    @Test
    void memoryOrderOfIdRing() throws Exception {
        run(IdRingRaces.class);
    }

    @Test
    void memoryOrderOfWriteQueue() throws Exception {
        run(WriteQueueRaces.class);
    }

    private void run(Class<?> races) throws IOException, InterruptedException {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "a race needs two processors");
        generateHarness(races);
        List<String> command = new ArrayList<>(
                List.of(JvmCommand.java(), "-XX:TieredStopAtLevel=1", "-cp", classPath(), Main.class.getName()));
        // One JVM for each race, and few states at a time, as each has a buffer.
        command.addAll(
                List.of("-v -c 2 -f 1 -fsm 1 -sc false -af NONE -pth false -strideSize 8 -strideCount 16 -time 1000"
                        .split(" ", -1)));
        command.addAll(List.of("-iters", Integer.toString(Trial.size(3, 30)), "-jvmArgs", "-XX:TieredStopAtLevel=4"));

        try (ChildJvm jcstress = ChildJvm.start(
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true))) {
            jcstress.process().waitFor();
            String output = jcstress.endsWith(0);
            // It also ends with 0 if it has run nothing.
            for (Class<?> race : races.getClasses()) {
                assertHas(output, "[OK] " + race.getCanonicalName());
            }
        }
    }

    /// Here and not in the build, which would spend time on it, and fails on the warnings of generated code.
    private void generateHarness(Class<?> races) {
        String source = "src/test/java/" + races.getName().replace('.', '/') + ".java";
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-cp",
                                classPath(),
                                "-processor",
                                JCStressTestProcessor.class.getName(),
                                "-d",
                                folder.toString(),
                                source));
    }

    private String classPath() {
        return Stream.concat(Stream.of(folder), JvmCommand.ownClassPath().stream())
                .map(each -> each.toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
