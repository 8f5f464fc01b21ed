package dev.hypha.testkit.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeInfo;
import dev.hypha.testkit.internal.Trial;
import dev.hypha.testkit.internal.mix.Circumstances.Trouble;
import dev.hypha.testkit.internal.mix.Feature;
import dev.hypha.testkit.internal.mix.Mix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The load and the audit of the soak tool, for a cluster that a test has started.
public final class Books implements AutoCloseable {
    private final Ledger ledger;
    private final Mix mix;
    private final Set<String> workers;
    private final Load load;

    public Books(DistributedRuntime client, Path folder) throws IOException {
        ledger = Ledger.inFiles(Files.createDirectories(eventsIn(folder)));
        // Pods have no resource, and the other features end calls without a result.
        mix = ledger.open(
                Trial.SEED, Feature.RESOURCES, Feature.DEADLINES, Feature.CANCELS, Feature.SCOPES, Feature.DETACHED);
        workers = client.nodes().stream()
                .filter(NodeInfo::runsCalls)
                .map(each -> each.id().name())
                .collect(Collectors.toSet());
        load = Load.start(client, mix);
    }

    /// What the workers of a test need in [EventFiles#VARIABLE].
    public static Path eventsIn(Path folder) {
        return folder.resolve("call-events");
    }

    /// Ends the load, and requires that the books balance and that every call has succeeded.
    @Override
    public void close() throws IOException {
        try (ledger) {
            assertEquals(List.of(), load.stop());
            assertEquals(List.of(), ledger.balance(mix, Set.of(Trouble.CHANGED_WORKERS), workers, Leaks.UNCHECKED));
            System.out.println("trial: " + ledger.counts());
            assertTrue(ledger.counts().allSucceeded(), ledger.counts()::toString);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
