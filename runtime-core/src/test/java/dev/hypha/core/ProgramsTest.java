package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.CallFailedException;
import dev.hypha.JoinHandle;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.internal.callee.ProcessTrees;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Programs whose node leaves, or whose parent has ended.
@Timeout(60)
@EnabledOnOs({OS.LINUX, OS.MAC})
class ProgramsTest {
    private static final CompletableFuture<Process> STARTED = new CompletableFuture<>();

    @DistributedFunction
    static int reads() throws IOException {
        STARTED.complete(TaskContext.current().start(new ProcessBuilder("sleep", "100")));
        return STARTED.join().getInputStream().read();
    }

    @Test
    void aProgramHasEndedWhenItsNodeHasLeft() throws Exception {
        try (Node node =
                TestNodes.node("worker", new FakeTransport(new FakeTransport.Network()), NodeOptions.DEFAULT)) {
            JoinHandle<Integer> call = node.spawn(ProgramsTestCalls.reads());
            Process program = STARTED.get();
            var _ = node.leave(Duration.ZERO);
            assertFalse(program.isAlive());
            assertThrows(CallFailedException.class, call::join);
        }
    }

    @Test
    void aChildThatWasSeenIsKilledAfterItsParentHasEnded() throws Exception {
        ProcessTrees trees = new ProcessTrees();
        Process shell = trees.start(new ProcessBuilder("sh", "-c", "sleep 100 & echo $!; read line"));
        ProcessHandle child =
                ProcessHandle.of(Long.parseLong(shell.inputReader().readLine())).orElseThrow();
        assertTrue(trees.look());
        shell.getOutputStream().close();
        shell.waitFor();

        trees.kill();

        Await.until(() -> child.info().command().isEmpty());
        assertThrows(CancellationException.class, () -> trees.start(new ProcessBuilder("true")));
    }
}
