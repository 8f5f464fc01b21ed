package dev.hypha.core;

import dev.hypha.core.internal.frames.IdRing;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Finds the calls of one connection that have something to report to their caller: a start, progress or a checkpoint.
/// The work of a tick does not grow with the number of calls that wait.
final class CallNews {
    /// A larger table is searched for started calls less often than every tick.
    private static final int PLACES_PER_TICK = 32 * 1024;

    /// A call that waits has left the processor's cache, so it costs as much as this many empty places.
    private static final int PLACES_PER_CALL = 256;

    private static final int SKIPPED_TICKS_MAX = 5;

    private final Queue<RemoteExecution> changed = new ConcurrentLinkedQueue<>();
    /// Used only by the thread of the timers.
    private int placesDue;

    /// Adds a call that has new progress or a new checkpoint.
    void add(RemoteExecution execution) {
        if (!execution.hasNews) { // two threads may both add it, which does no harm
            execution.hasNews = true;
            changed.add(execution);
        }
    }

    /// Sends the news. Called every tick.
    void tell(IdRing<RemoteExecution> all) {
        for (int left = changed.size(); left > 0; left--) {
            RemoteExecution each = changed.remove();
            each.hasNews = false; // first, so that later news add it again
            each.tellNews();
        }
        placesDue += PLACES_PER_TICK;
        if (placesDue >= all.capacity()) {
            placesDue = 0;
            boolean unusedAll = all.look(each -> {
                StartConsent.tellRunning(each);
                placesDue = Math.max(placesDue - PLACES_PER_CALL, -SKIPPED_TICKS_MAX * PLACES_PER_TICK);
                return true;
            });
        }
    }
}
