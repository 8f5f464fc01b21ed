package dev.hypha.testkit.cluster;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// The current faults of the network, for each [LinkDirection]. Thread-safe.
final class FaultPlan {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Set<LinkDirection> cut = new HashSet<>();
    private final Set<String> paused = new HashSet<>();
    private final Map<LinkDirection, Duration> delays = new HashMap<>();
    private final Map<LinkDirection, Double> drops = new HashMap<>();
    private volatile boolean calm = true;
    private volatile boolean closesPorts;
    private boolean closed;

    /// Lets the proxies of a dead node refuse connections, instead of accepting and resetting them. A node with a
    /// reconnect grace takes a reset for a fault of the network, and would wait.
    void closePortsOfDeadNodes() {
        closesPorts = true;
    }

    boolean closesPorts() {
        return closesPorts;
    }

    void cut(LinkDirection direction) {
        change(() -> cut.add(direction));
    }

    void pause(String node) {
        change(() -> paused.add(node));
    }

    void resume(String node) {
        change(() -> paused.remove(node));
    }

    void delay(LinkDirection direction, Duration time) {
        change(() -> delays.put(direction, time));
    }

    void drop(LinkDirection direction, double rate) {
        change(() -> drops.put(direction, rate));
    }

    void heal() {
        change(() -> {
            cut.clear();
            paused.clear();
            delays.clear();
            drops.clear();
        });
    }

    /// Removes all faults permanently and releases all waiting threads.
    void close() {
        change(() -> closed = true);
    }

    private void change(Runnable what) {
        lock.lock();
        try {
            what.run();
            calm = closed || (cut.isEmpty() && paused.isEmpty() && delays.isEmpty() && drops.isEmpty());
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// The probability that a segment in this direction is lost.
    double dropRate(LinkDirection direction) {
        if (calm) {
            return 0;
        }
        lock.lock();
        try {
            return drops.getOrDefault(direction, 0.0);
        } finally {
            lock.unlock();
        }
    }

    /// Waits until bytes may arrive: the direction is not blocked and their delay is over.
    ///
    /// @param sentNanos when they were sent, by [System#nanoTime]
    void awaitPassage(LinkDirection direction, long sentNanos) throws InterruptedException {
        if (calm) {
            return;
        }
        lock.lockInterruptibly();
        try {
            while (!closed) {
                if (cut.contains(direction) || paused.contains(direction.from()) || paused.contains(direction.to())) {
                    changed.await();
                    continue;
                }
                long underWay = delays.getOrDefault(direction, Duration.ZERO).toNanos();
                long remains = underWay - (System.nanoTime() - sentNanos);
                if (remains <= 0) {
                    return;
                }
                boolean unusedAsTheLoopLooksAgain = changed.await(remains, TimeUnit.NANOSECONDS);
            }
        } finally {
            lock.unlock();
        }
    }
}
