package dev.hypha.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The test plays Slurm, which sends SIGTERM to a call's program and to its node.
@Tag("process")
@EnabledOnOs(OS.LINUX)
class JobSignalTest {
    /// It prints its first half, and the second when the file `go` exists.
    private static final String HALVES =
            "printf first; echo $$ >\"$0/pid\"; until [ -e \"$0/go\" ]; do sleep 0.05; done; printf ' second'";

    private final LocalRuntime runtime = LocalRuntime.start();
    private final Runnable signalNode = NodeBridge.of(runtime).expectJobSignal();

    @TempDir
    Path folder;

    @DistributedFunction
    static String once(String trap, String folder) throws IOException, InterruptedException {
        String script = "trap '" + trap + "' TERM; " + HALVES;
        return Files.readString(
                TaskContext.current().run("sh", "-c", script, folder).path());
    }

    @DistributedFunction(idempotent = true, checkpoint = String.class)
    static String repeatable(String trap, String folder) throws IOException, InterruptedException {
        TaskContext task = TaskContext.current();
        if (task.restored(String.class).isPresent()) {
            return task.restored(String.class).orElseThrow();
        }
        String output = once(trap, folder);
        task.checkpoint(output);
        return output;
    }

    @DistributedFunction(idempotent = true)
    static String attempt(String trap, String folder) throws IOException, InterruptedException {
        var _ = once(trap, folder);
        return Integer.toString(TaskContext.current().attempt());
    }

    @AfterEach
    void close() {
        runtime.close();
    }

    /// The node's own signal comes after the end of the program.
    private JoinHandle<String> signalled(Call<String> call, boolean programEnds) throws Exception {
        JoinHandle<String> handle = runtime.spawn(call);
        String pid = Await.value(
                () -> Files.exists(folder.resolve("pid")) ? Files.readString(folder.resolve("pid")) : "",
                text -> text.endsWith("\n"));
        ProcessHandle program = ProcessHandle.of(Long.parseLong(pid.strip())).orElseThrow();
        program.destroy();
        while (programEnds && program.isAlive()) {
            Thread.onSpinWait();
        }
        signalNode.run();
        Files.createFile(folder.resolve("go"));
        return handle;
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit 0", "exit 143"})
    void neitherTheOutputNorTheCheckpointOfASignalledProgramCounts(String trap) throws Exception {
        Call<String> call = JobSignalTestCalls.repeatable(trap, folder.toString());

        assertEquals("first second", signalled(call, true).join());
    }

    @Test
    void aCallThatCannotRunAgainIsEvicted() throws Exception {
        Call<String> call = JobSignalTestCalls.once("exit 143", folder.toString());

        assertInstanceOf(Failure.Evicted.class, Placing.failure(signalled(call, true)));
    }

    @Test
    void aCallThatCannotRunAgainKeepsTheResultOfAProgramThatCatchesTheSignal() throws Exception {
        Call<String> call = JobSignalTestCalls.once(":", folder.toString());

        assertEquals("first second", signalled(call, false).join());
    }

    @Test
    void aProgramThatIgnoresTheSignalKeepsItsAttempt() throws Exception {
        Call<String> call = JobSignalTestCalls.attempt("", folder.toString());

        assertEquals("1", signalled(call, false).join());
    }

    @Test
    void aProgramThatStartsAfterTheSignalKeepsItsAttempt() throws Exception {
        signalNode.run();
        Files.createFile(folder.resolve("go"));

        assertEquals(
                "1",
                runtime.spawn(JobSignalTestCalls.attempt("exit 0", folder.toString()))
                        .join());
    }
}
