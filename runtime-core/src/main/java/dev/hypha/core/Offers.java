package dev.hypha.core;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/// Reports free slots to callers whose calls had to wait here. Each slot is reported to only one caller at a time, so
/// that callers do not compete for it.
final class Offers {
    private final Executions executions;

    Offers(Executions executions) {
        this.executions = executions;
    }

    /// Reports the slots that are free now. Called periodically.
    void tell(Collection<CalleeSession> sessions) {
        int free = executions.gate().free();
        if (free <= 0 || executions.held().isHolding()) {
            return;
        }
        List<CalleeSession> waiting = new ArrayList<>();
        for (CalleeSession each : sessions) {
            if (each.hasWaited()) {
                waiting.add(each);
            }
        }
        if (waiting.size() > 1) {
            Collections.shuffle(waiting, ThreadLocalRandom.current());
        }
        for (CalleeSession each : waiting) {
            for (Map<String, Long> resources : each.waitedFor()) {
                if (free > 0 && executions.hasRoom(resources)) {
                    free--;
                    each.offer(resources);
                }
            }
        }
    }
}
