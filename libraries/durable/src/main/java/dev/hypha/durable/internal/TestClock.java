package dev.hypha.durable.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.durable.internal.data.Millis;
import dev.hypha.durable.internal.store.Database;
import dev.hypha.durable.internal.store.DurableStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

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

    /// How long it is until a call or a schedule has something to do.
    ///
    /// @param runtime a node that has the store itself
    /// @return empty if one has work now; zero if all wait, but none for a time
    public static Optional<Duration> idleTime(DistributedRuntime runtime) {
        DurableStore store = DurableService.of(runtime).ownStore();
        OptionalLong end = store.parking().idleUntil();
        if (end.isEmpty()) {
            return Optional.empty();
        } else if (end.getAsLong() >= Millis.MAX) {
            return Optional.of(Duration.ZERO);
        }
        return Optional.of(Duration.between(store.timelines().now(), Instant.ofEpochMilli(end.getAsLong())))
                .filter(Duration::isPositive);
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
