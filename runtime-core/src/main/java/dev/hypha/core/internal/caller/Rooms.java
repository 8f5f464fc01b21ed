package dev.hypha.core.internal.caller;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// For which calls a node is full, by their resources. It has room until it queues such a call, and again after it
/// has reported room. Thread-safe.
public final class Rooms {
    private static final int REQUIREMENTS_MAX = 256;

    /// A node that does not report its room is tried again after a pause, which doubles as long as it is full.
    private static final long PAUSE_FIRST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long PAUSE_MAX_NANOS = TimeUnit.SECONDS.toNanos(32);

    private final boolean reported;
    private final Map<Map<String, Long>, Pause> full = new ConcurrentHashMap<>();

    private record Pause(long untilNanos, long nanos) {}

    /// @param reported whether the node reports when it has room again
    public Rooms(boolean reported) {
        this.reported = reported;
    }

    public boolean isFull(Map<String, Long> resources) {
        @Nullable Pause pause = full.get(resources);
        return !full.isEmpty() && pause != null && (reported || System.nanoTime() - pause.untilNanos < 0);
    }

    /// Records that a call has to wait at the node.
    public void filled(Map<String, Long> resources) {
        if (isFull(resources)) {
            return;
        }
        if (full.size() > REQUIREMENTS_MAX) {
            full.keySet().removeIf(each -> !each.isEmpty()); // calls with forgotten requirements are tried again
        }
        long now = System.nanoTime();
        @Nullable Pause last = full.get(resources);
        long nanos = last != null && now - last.untilNanos < PAUSE_FIRST_NANOS
                ? Math.min(2 * last.nanos, PAUSE_MAX_NANOS)
                : PAUSE_FIRST_NANOS;
        full.put(resources, new Pause(now + nanos, nanos));
    }

    public void freed(Map<String, Long> resources) {
        full.remove(resources);
    }
}
