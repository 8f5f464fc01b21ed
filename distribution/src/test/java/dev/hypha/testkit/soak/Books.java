package dev.hypha.testkit.soak;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeInfo;
import dev.hypha.testkit.internal.mix.Circumstances.Trouble;
import dev.hypha.testkit.internal.mix.Feature;
import dev.hypha.testkit.internal.mix.Mix;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The load and the audit of the soak tool, for a cluster that a test has started.
public final class Books implements AutoCloseable {
    private final Ledger ledger;
    private final Mix mix;
    private final Set<String> workers;
    private final Load load;

    /// Starts the load.
    ///
    /// @param events the folder that the workers have in [EventFiles#VARIABLE]
    public Books(DistributedRuntime client, Path events, long seed) {
        ledger = Ledger.inFiles(events);
        // Pods have no resource, and the other features end calls without a result.
        mix = ledger.open(
                seed,
                Feature.RESOURCES,
                Feature.DEADLINES,
                Feature.CANCELS,
                Feature.SCOPES,
                Feature.DETACHED,
                Feature.FEW_ATTEMPTS,
                Feature.TIME_LIMITS,
                Feature.STUBBORN);
        workers = client.nodes().stream()
                .filter(NodeInfo::runsCalls)
                .map(each -> each.id().name())
                .collect(Collectors.toSet());
        load = Load.start(client, mix);
    }

    /// Ends the load, and requires that the books balance and that every call has succeeded.
    @Override
    public void close() throws IOException {
        try (ledger) {
            List<String> faults = new ArrayList<>(load.stop());
            faults.addAll(ledger.balance(mix, Set.of(Trouble.CHANGED_WORKERS), workers, Leaks.UNCHECKED));
            System.out.println("trial: " + ledger.counts());
            if (!faults.isEmpty() || !ledger.counts().allSucceeded()) {
                throw new AssertionError(ledger.counts() + "\n" + String.join("\n", faults));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
