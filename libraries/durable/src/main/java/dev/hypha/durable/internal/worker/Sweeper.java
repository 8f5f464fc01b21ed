package dev.hypha.durable.internal.worker;

import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.Parking;
import java.time.Duration;
import java.util.OptionalLong;

/// Reads through the store, page by page, for what workers and clients of the first release with durable calls leave
/// undone: they wake no parked parent, and begin no compensation. Its first pass also gives blocked calls a try, as
/// this worker may have other code. Used by the thread of the upkeep.
final class Sweeper {
    private static final long PAUSE_NANOS = Duration.ofMinutes(5).toNanos();

    private OptionalLong parked = OptionalLong.of(0);
    private OptionalLong compensations = OptionalLong.of(0);
    private boolean isFirstPass = true;
    private boolean sawEarlierRelease;
    private long passedNanos;

    /// Returns whether there is new work for workers.
    boolean turn(DurableStore store) {
        boolean hasEarlierRelease = store.upkeep().hasEarlierRelease();
        sawEarlierRelease |= hasEarlierRelease;
        if (parked.isEmpty() && compensations.isEmpty()) {
            if (!sawEarlierRelease && System.nanoTime() - passedNanos < PAUSE_NANOS) {
                return false;
            }
            sawEarlierRelease = hasEarlierRelease; // one whole pass must follow its end
            isFirstPass = false;
            parked = OptionalLong.of(0);
            compensations = OptionalLong.of(0);
        }
        boolean found = false;
        if (parked.isPresent()) {
            Parking.Swept page = store.parking().sweep(parked.getAsLong(), isFirstPass);
            parked = page.next();
            found = page.found();
        }
        if (compensations.isPresent()) {
            Parking.Swept page = store.undoing().sweep(compensations.getAsLong());
            compensations = page.next();
            found |= page.found();
        }
        passedNanos = System.nanoTime();
        return found;
    }
}
