package dev.hypha.testkit.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.DistributedRuntime;
import dev.hypha.Outcome.Failed;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The load and the audit of the soak tool, for a cluster that a test has started.
public final class Books implements AutoCloseable {
    private final ExecutionLog ledger;
    private final Load load;

    public Books(DistributedRuntime client, Path folder) throws IOException {
        ledger = ExecutionLog.inFiles(Files.createTempDirectory(folder, "ledger"));
        load = Load.start(client, ledger.name(), Trial.SEED);
    }

    /// Ends the load, and requires that the books balance and that every call has succeeded.
    @Override
    public void close() throws IOException {
        try {
            List<CallAudit.Line> lines = load.stop();
            CallAudit audit = new CallAudit();
            assertEquals(List.of(), audit.balance(lines, ledger.take()));
            System.out.println("trial: " + audit);
            assertFalse(lines.isEmpty());
            assertEquals(
                    List.of(),
                    lines.stream()
                            .filter(line -> line.outcome().orElseThrow() instanceof Failed)
                            .toList());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
