package dev.hypha.durable.internal.worker;

import dev.hypha.core.internal.bridge.CodeHashes;
import dev.hypha.durable.internal.data.CodeStamp;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.Parking;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;

/// Reads through the store, page by page, for what workers and clients of the first release with durable calls leave
/// undone: they wake no parked parent, and begin no compensation. Its first pass also gives blocked calls a try, as
/// this worker may have other code. Each pass also stamps the parked histories that have no [CodeStamp]. Used by the
/// thread of the upkeep.
final class Sweeper {
    private static final long PAUSE_NANOS = Duration.ofMinutes(5).toNanos();

    private final LongFunction<Optional<CodeStamp>> stampOf;

    private OptionalLong unstamped = OptionalLong.of(0);
    private OptionalLong parked = OptionalLong.of(0);
    private OptionalLong compensations = OptionalLong.of(0);
    private boolean isFirstPass = true;
    private boolean sawEarlierRelease;
    private long passedNanos;

    /// @param codeOf gives the code of a function on this worker's class path
    Sweeper(LongFunction<Optional<CodeHashes>> codeOf) {
        stampOf = function -> codeOf.apply(function).map(it -> CodeStamp.of(CodeStamp.Basis.INHERITED, it));
    }

    /// Returns whether there is new work for workers.
    boolean turn(DurableStore store) {
        boolean hasEarlierRelease = store.upkeep().hasEarlierRelease();
        sawEarlierRelease |= hasEarlierRelease;
        if (unstamped.isEmpty() && parked.isEmpty() && compensations.isEmpty()) {
            if (!sawEarlierRelease && System.nanoTime() - passedNanos < PAUSE_NANOS) {
                return false;
            }
            sawEarlierRelease = hasEarlierRelease; // one whole pass must follow its end
            isFirstPass = false;
            unstamped = OptionalLong.of(0);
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
        if (unstamped.isPresent()) {
            unstamped = store.history().codeStamps().stampParked(unstamped.getAsLong(), stampOf);
        }
        passedNanos = System.nanoTime();
        return found;
    }
}
