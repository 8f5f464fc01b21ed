package dev.hypha.durable.internal.worker;

import dev.hypha.durable.internal.data.StoredOptions;
import dev.hypha.durable.internal.data.Wake;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The waits of a run's threads, and the slots that it gives up for them. Thread safe: while a thread holds the
/// monitor, no wait begins or ends.
final class RunWaits {
    private final Runs runs;
    private final Run run;
    private final List<String> reasons = new ArrayList<>(0);
    private int slots;
    private long notices;

    /// Of the waits that are over. Those of several threads count once.
    private long waitedNanos;

    private long waitsSinceNanos;
    private boolean isClosed;

    RunWaits(Runs runs, Run run, int slots) {
        this.runs = runs;
        this.run = run;
        this.slots = slots;
    }

    <T> T during(String reason, Run.Waiting<T> wait) throws InterruptedException {
        Runnable takeBack = runs.context().host().lendSlot();
        try {
            runs.warnings().checkTransaction(run.call().function());
            begin(reason);
            T result;
            try {
                result = wait.run();
            } catch (InterruptedException | RuntimeException | Error e) {
                end(reason, false);
                throw e;
            }
            end(reason, true);
            return result;
        } catch (InterruptedException e) {
            if (runs.isRetired() && run.isRepeatable()) {
                run.handBack();
            }
            throw e;
        } finally {
            takeBack.run();
        }
    }

    private void begin(String reason) {
        int freed;
        synchronized (this) {
            if (reasons.isEmpty()) {
                waitsSinceNanos = System.nanoTime();
            }
            reasons.add(reason);
            freed = slots;
            slots = 0;
        }
        runs.waiting().incrementAndGet();
        runs.changed().add(run);
        runs.freeSlots(freed);
        if (runs.isRetired()) {
            run.handBackIfCheap();
        }
    }

    private void end(String reason, boolean takesSlot) throws InterruptedException {
        boolean taken = false;
        try {
            if (takesSlot) {
                runs.awaitSlot();
                taken = true;
            }
        } finally {
            synchronized (this) {
                reasons.remove(reason);
                if (reasons.isEmpty()) {
                    waitedNanos += System.nanoTime() - waitsSinceNanos;
                }
                if (taken && !isClosed && slots == 0 && reasons.isEmpty()) { // else another thread still waits
                    slots = 1;
                    taken = false;
                }
            }
            runs.waiting().decrementAndGet();
            runs.changed().add(run);
            if (taken) {
                runs.freeSlots(1);
            }
        }
    }

    /// The column `waiting`. It has no conditions while other threads or spawned calls are at work, which a new run
    /// must start again.
    synchronized Optional<String> current() {
        boolean isBusy = reasons.size() > 1 || (!reasons.isEmpty() && run.hasSpawned());
        return reasons.stream().findFirst().map(wait -> isBusy ? Wake.reasonIn(wait) : wait);
    }

    /// `within` begins anew after a restart. So a call that has one runs again at once, and not when its wait ends.
    Optional<String> afterRestart() {
        return current().map(wait -> StoredOptions.runLimit(run.call()).isPresent() ? Wake.reasonIn(wait) : wait);
    }

    /// The first of the waits, for people.
    synchronized Optional<String> reason() {
        return reasons.stream().findFirst().map(Wake::reasonIn);
    }

    synchronized Duration waited() {
        return Duration.ofNanos(waitedNanos + (reasons.isEmpty() ? 0 : System.nanoTime() - waitsSinceNanos));
    }

    synchronized boolean isEmpty() {
        return reasons.isEmpty();
    }

    synchronized boolean hasWaitForCall() {
        return reasons.stream().anyMatch(each -> !Wake.read(each).calls().isEmpty());
    }

    synchronized boolean hasSlot() {
        return slots > 0;
    }

    synchronized void notice() {
        notices++;
        notifyAll();
    }

    synchronized long notices() {
        return notices;
    }

    synchronized void awaitNoticeAfter(long seen) throws InterruptedException {
        while (notices == seen) {
            wait();
        }
    }

    /// Frees the slots for good.
    void close() {
        int freed;
        synchronized (this) {
            isClosed = true;
            freed = slots;
            slots = 0;
        }
        runs.freeSlots(freed);
    }
}
