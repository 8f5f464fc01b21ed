package dev.hypha.core.internal.caller;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The [Room]s of one node: one for calls that require no resources, and one for each combination of
/// required resources.
public final class Rooms {
    private static final int DEMANDS_MAX = 256;

    private final boolean reported;
    private final Room common;
    private final Map<Map<String, Long>, Room> byResources = new ConcurrentHashMap<>();

    /// @param reported whether the node reports when it has room again
    public Rooms(boolean reported) {
        this.reported = reported;
        this.common = new Room(reported);
    }

    public Room of(Map<String, Long> resources) {
        if (resources.isEmpty()) {
            return common;
        }
        if (byResources.size() > DEMANDS_MAX) {
            byResources.clear(); // calls with forgotten requirements are tried again
        }
        return byResources.computeIfAbsent(resources, _ -> new Room(reported));
    }

    /// Whether some calls would have to wait.
    public boolean isAnyFull() {
        return common.isFull()
                || (!byResources.isEmpty() && byResources.values().stream().anyMatch(Room::isFull));
    }

    /// Whether all calls would have to wait, according to the last reports.
    public boolean isAllFull() {
        return common.isFull() && byResources.values().stream().allMatch(Room::isFull);
    }

    /// Begins another turn.
    public void turn(long nowMillis) {
        common.turn(nowMillis);
        if (!byResources.isEmpty()) {
            byResources.values().forEach(each -> each.turn(nowMillis));
        }
    }
}
