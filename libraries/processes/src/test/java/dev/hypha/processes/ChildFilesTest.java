package dev.hypha.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.DataFile;
import dev.hypha.JoinHandle;
import dev.hypha.Progress;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.OwnProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The files of a call outlast its child.
@Tag("process")
@EnabledOnOs(OS.LINUX)
class ChildFilesTest {
    @OwnProcess(memory = "160MB", calls = 1, javaOptions = Nodes.QUICK)
    static final class Copier {
        private Copier() {}

        @DistributedFunction
        static List<DataFile> copy(DataFile text) throws IOException, InterruptedException {
            TaskContext task = TaskContext.current();
            task.run("cp", text, "copy");
            return List.of(DataFile.of(task.folder().resolve("copy")), task.run("sed", "s/t/p/", text));
        }

        @DistributedFunction
        static void hang() throws IOException, InterruptedException {
            TaskContext task = TaskContext.current();
            Path scratch = Files.writeString(task.folder().resolve("scratch"), "");
            task.report(new Progress(0, 1, ProcessHandle.current().pid() + " " + scratch));
            task.run("sleep", 600);
        }
    }

    @OwnProcess(memory = "160MB", children = 1, javaOptions = Nodes.QUICK)
    static final class Consumer {
        private static boolean isUsed;

        private Consumer() {}

        @DistributedFunction(idempotent = true)
        static String consume(DataFile text) throws IOException {
            String content = Files.readString(text.path());
            Files.delete(text.path());
            if (isUsed) {
                throw new OutOfMemoryError("the earlier call has taken it");
            }
            isUsed = true;
            return content;
        }
    }

    @Test
    void aCallThatRunsAgainInAFreshChildHasItsFileAgain(@TempDir Path folder) throws Exception {
        try (Nodes nodes = Nodes.start(folder)) {
            for (String each : List.of("first", "second")) {
                DataFile text = DataFile.of(Files.writeString(folder.resolve(each), each));
                assertEquals(each, nodes.run(ChildFilesTest_ConsumerCalls.consume(text)));
            }
        }
    }

    @Test
    void aResultArrivesAfterItsChildHasEndedAndAKilledChildLeavesNoFolder(@TempDir Path folder) throws Exception {
        try (Nodes nodes = Nodes.start(folder)) {
            List<DataFile> results = nodes.run(
                    ChildFilesTest_CopierCalls.copy(DataFile.of(Files.writeString(folder.resolve("in"), "tea\n"))));
            assertEquals("tea\n", Files.readString(results.get(0).path()));
            assertEquals("pea\n", Files.readString(results.get(1).path()));

            JoinHandle<Void> hanging = nodes.spawn(ChildFilesTest_CopierCalls.hang());
            String[] pidAndFile = Nodes.awaitProgress(hanging).split(" ", 2);
            ProcessHandle.of(Long.parseLong(pidAndFile[0])).orElseThrow().destroyForcibly();
            assertThrows(ProcessEndedException.class, () -> hanging.joinRethrowing(ProcessEndedException.class));
            assertFalse(Files.exists(Path.of(pidAndFile[1]).getParent()));
        }
    }
}
