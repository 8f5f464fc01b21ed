package dev.hypha.durable.internal.worker;

import dev.hypha.durable.internal.data.Millis;
import java.time.Duration;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Warns when no slot becomes free although workflows wait for one, for themselves or for their steps. Lending further
/// slots would break `durable.concurrency`, because a call that is blocked on a lock looks like one that works. Used by
/// the worker's thread.
final class StuckSlots {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /// So that a jump of the store's clock is not enough.
    private static final int LOOKS_MIN = 4;

    private final Runs runs;
    private long since = Millis.MAX;
    private int looks;

    StuckSlots(Runs runs) {
        this.runs = runs;
    }

    /// @param now the store's time
    void look(long now) {
        if (runs.takeSlotWasFreed() || runs.hasFreeSlot() || now < since) {
            since = now;
            looks = 0;
        } else if (++looks >= LOOKS_MIN && now - since >= PATIENCE.toMillis()) {
            since = now;
            if (runs.isSlotAwaited()
                    || runs.all().stream().anyMatch(each -> each.waits().hasWaitForCall())) {
                runs.warnings()
                        .slotsAreStuck(
                                runs.all().stream()
                                        .filter(each -> each.waits().hasSlot())
                                        .map(each -> each.claim().call().kind().function())
                                        .collect(Collectors.toCollection(TreeSet::new)),
                                PATIENCE);
            }
        }
    }
}
