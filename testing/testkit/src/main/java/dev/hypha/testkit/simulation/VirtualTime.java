package dev.hypha.testkit.simulation;

import java.util.PriorityQueue;

/// A clock that jumps from one event to the next. Events at the same time run in the order in which they were
/// scheduled. Only one thread may use it.
public final class VirtualTime {
    private record Scheduled(long atMillis, long order, Runnable action) implements Comparable<Scheduled> {
        @Override
        public int compareTo(Scheduled other) {
            return atMillis == other.atMillis
                    ? Long.compare(order, other.order)
                    : Long.compare(atMillis, other.atMillis);
        }
    }

    private final PriorityQueue<Scheduled> queue = new PriorityQueue<>();
    private long nowMillis;
    private long scheduled;

    /// Creates a clock that starts at a given time.
    ///
    /// @param nowMillis the time
    public VirtualTime(long nowMillis) {
        this.nowMillis = nowMillis;
    }

    /// The time.
    ///
    /// @return in milliseconds
    public long nowMillis() {
        return nowMillis;
    }

    /// Schedules an action. If the time has already passed, the action runs as soon as possible, after those that
    /// are already due.
    ///
    /// @param atMillis the time
    /// @param action the action
    public void at(long atMillis, Runnable action) {
        queue.add(new Scheduled(Math.max(atMillis, nowMillis), scheduled++, action));
    }

    /// Advances the time, and runs all actions that are due in this period, including those that are scheduled
    /// while it runs.
    ///
    /// @param millis the period; afterwards the clock shows its end
    public void advance(long millis) {
        long end = nowMillis + millis;
        while (!queue.isEmpty() && queue.element().atMillis() <= end) {
            Scheduled next = queue.remove();
            nowMillis = next.atMillis();
            next.action().run();
        }
        nowMillis = end;
    }
}
