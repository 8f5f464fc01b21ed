package dev.hypha.cli.internal.run.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.report.WorkerOutput;
import dev.hypha.cli.internal.run.worker.WorkerList;
import dev.hypha.cli.internal.run.worker.WorkerMain;
import dev.hypha.core.internal.bridge.FullHeapExit;
import java.io.OutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// A shell plays the worker.
@DisabledOnOs(OS.WINDOWS)
class PipedWorkerTest {
    private static String endOfSilentWorkerThatPrinted(String line) throws Exception {
        Process shell = new ProcessBuilder(
                        "sh", "-c", "echo \"$0\"; echo \"$1\"; read never", line, WorkerMain.READY + 1)
                .start();
        Messages messages = new Messages(new PrintStream(OutputStream.nullOutputStream()));
        PipedWorker worker = new PipedWorker(shell, new WorkerOutput("one", messages), new WorkerList());
        assertEquals(1, worker.port.get());

        worker.killSilent();
        return worker.awaitEnd();
    }

    @Test
    void aWorkerThatIsKilledBetweenItsLastLineAndItsEndKeepsItsReason() throws Exception {
        assertEquals("its heap stayed full", endOfSilentWorkerThatPrinted("its heap " + FullHeapExit.STAYS_FULL));
    }

    @Test
    void aWorkerThatGaveNoReasonHasStoppedAnswering() throws Exception {
        String end = endOfSilentWorkerThatPrinted("working");

        assertTrue(end.startsWith("it has stopped answering"), end);
    }
}
