package dev.hypha.cli.internal.run.workers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Decides which workers a run gives back, and how many more its waiting calls need. Used by one thread.
final class WorkerDemand {
    /// What a worker has answered.
    ///
    /// @param calls those that run or wait there
    /// @param queued those that wait
    /// @param ended all that have ended there
    record Load(int calls, int queued, long ended) {}

    /// @param giveBack the workers that have been idle for long enough
    /// @param more how many it should ask for, beside those that run
    record Change(List<String> giveBack, int more) {}

    private record Idle(long sinceNanos, long ended) {}

    private final Duration idleTimeout;
    private final Map<String, Idle> idle = new HashMap<>();
    private int waitedBefore;

    WorkerDemand(Duration idleTimeout) {
        this.idleTimeout = idleTimeout;
    }

    /// Takes one look. A call counts only if as many have waited at the look before, since most waits are short.
    ///
    /// @param loads of the workers that run and have answered
    /// @param withoutWorker the calls that wait in the program
    /// @param kept the workers that stay in any case
    Change look(Map<String, Load> loads, int withoutWorker, Collection<String> kept, long nowNanos) {
        int waiting =
                withoutWorker + loads.values().stream().mapToInt(Load::queued).sum();
        int more = Math.min(waiting, waitedBefore);
        waitedBefore = waiting;
        idle.entrySet().removeIf(each -> !isStillIdle(each.getValue(), loads.get(each.getKey())));
        List<String> giveBack = new ArrayList<>();
        loads.forEach((worker, load) -> {
            if (load.calls == 0
                    && nowNanos - idle.computeIfAbsent(worker, _ -> new Idle(nowNanos, load.ended)).sinceNanos
                            >= idleTimeout.toNanos()
                    && waiting == 0
                    && !kept.contains(worker)) {
                giveBack.add(worker);
            }
        });
        giveBack.sort(null);
        if (!giveBack.isEmpty() && giveBack.size() == loads.size()) {
            giveBack.removeFirst(); // it keeps the shared values, and `spawnEverywhere` finds a worker
        }
        return new Change(giveBack, more);
    }

    private static boolean isStillIdle(Idle before, @Nullable Load now) {
        return now != null && now.calls == 0 && now.ended == before.ended;
    }
}
