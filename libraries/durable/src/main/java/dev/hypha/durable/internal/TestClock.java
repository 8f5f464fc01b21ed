package dev.hypha.durable.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.durable.internal.store.Database;
import dev.hypha.durable.internal.store.DurableStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/// Moves the clock of a store forward, for tests. Delays, sleeps, signals' timeouts, schedules, rates and retention
/// follow it; leases do not. The change is stored, and so holds for all processes and after restarts.
public final class TestClock {
    private TestClock() {}

    /// Advances the clock, and wakes the workers.
    ///
    /// @param runtime a node that has the store itself
    /// @return the new time of the store
    public static Instant advance(DistributedRuntime runtime, Duration by) {
        DurableService service = DurableService.of(runtime);
        Instant now = service.ownStore().advanceClock(by);
        service.wakeEveryone(Messages.of(Messages.WAKE_FOR_TIME));
        return now;
    }

    /// Advances the clock of a SQLite file. Workers notice it within half a second.
    ///
    /// @return the new time of the store
    public static Instant advance(Path file, Duration by) {
        try (DurableStore store = DurableStore.open(Database.sqlite(file))) {
            return store.advanceClock(by);
        }
    }
}
