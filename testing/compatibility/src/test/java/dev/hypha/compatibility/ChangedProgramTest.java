package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A program was upgraded together with Hypha, and its record has additional components.
@Timeout(300)
@Tag("process")
@Tag("long")
class ChangedProgramTest {
    @TempDir
    private Path folder;

    static List<ReleasedState> states() throws IOException {
        return ReleasedState.all();
    }

    @ParameterizedTest
    @MethodSource("states")
    void nodesOfBothStatesReadBothVersionsOfARecord(ReleasedState state) throws Exception {
        Program released = Program.build("released", "then", state.classPath());
        Program today = Program.build("today-now", "now", ClassPath.forPrograms());
        try (ChildJvm first = released.node(1);
                ChildJvm second = today.nodeBeside(first, 1);
                Client former = released.client("shop.Main", first, "count", "2");
                Client current = today.client("shop.Main", second, "count", "2")) {
            assertEquals("40 calls were right", former.await("calls were right"));
            assertEquals("40 calls were right", current.await("calls were right"));
        }
    }

    @ParameterizedTest
    @MethodSource("states")
    void aRunningTaskIsHandedOverToTheOtherState(ReleasedState state) throws Exception {
        Program released = Program.build("released", "then", state.classPath());
        Program today = Program.build("today-now", "now", ClassPath.forPrograms());
        assertEquals(
                "walked Steps[nodes=[released-1, today-now-1], sum=5050, next=101]", walk(released, today, released));
        assertEquals("walked Steps[nodes=[today-now-1, released-1], sum=5050, next=101]", walk(today, released, today));
    }

    /// Starts a task on a node, drains that node when the task is half done, and lets the task continue.
    private String walk(Program from, Program to, Program caller) throws Exception {
        Path signs = Files.createDirectories(folder.resolve("signs-" + from.name()));
        try (ChildJvm leaving = from.node(1);
                Client client = caller.client("shop.Main", leaving, "walk", signs.toString())) {
            Program.awaitFile(signs.resolve("half-way"));
            try (ChildJvm _ = to.nodeBeside(leaving, 1)) {
                client.await("sees [");
                leaving.terminateAndWait();
                Files.createFile(signs.resolve("go-on"));
                return client.await("walked");
            }
        }
    }
}
