package dev.hypha.durable.internal;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.spi.internal.ErrorGuard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/// Wakes the threads of a node that wait for calls. Workers tell the node that has submitted a call when it has ended.
/// For all other cases, one thread asks the store about all watched calls together. Thread safe.
final class Watches {
    private static final long POLL_NANOS = Duration.ofMillis(250).toNanos();
    private static final int BATCH = 2_000;

    /// With very many watches, asking takes at most about a tenth of the time.
    private static final int PAUSE_TIMES_COST = 10;

    private static final long PAUSE_NANOS_MAX = Duration.ofSeconds(5).toNanos();

    private final UnaryOperator<List<Long>> unfinished;
    private final Map<Long, List<Watch>> watches = new HashMap<>();
    private boolean polling;

    /// One thread's interest in a call. A wake-up is not lost, but may come before the call has ended.
    final class Watch implements AutoCloseable {
        private final long seq;
        private final Semaphore woken = new Semaphore(0);

        private final Runnable listener;

        private Watch(long seq, Runnable listener) {
            this.seq = seq;
            this.listener = listener;
        }

        private void wake() {
            woken.release();
            listener.run();
        }

        /// Returns false if the time has passed.
        boolean await(long nanos) throws InterruptedException {
            boolean inTime = woken.tryAcquire(nanos, TimeUnit.NANOSECONDS);
            woken.drainPermits();
            return inTime;
        }

        @Override
        public void close() {
            synchronized (Watches.this) {
                watches.computeIfPresent(seq, (_, all) -> all.remove(this) && all.isEmpty() ? null : all);
            }
        }
    }

    /// @param unfinished asks the store which of some calls have not ended
    Watches(UnaryOperator<List<Long>> unfinished) {
        this.unfinished = unfinished;
    }

    /// @param listener runs at each wake-up; must not block
    synchronized Watch open(long seq, Runnable listener) {
        Watch watch = new Watch(seq, listener);
        watches.computeIfAbsent(seq, _ -> new ArrayList<>(1)).add(watch);
        if (!polling) {
            Thread.startVirtualThread(ErrorGuard.restarting("waiting for durable calls", this::poll));
            polling = true;
        }
        return watch;
    }

    synchronized void ended(long seq) {
        watches.getOrDefault(seq, List.of()).forEach(Watch::wake);
    }

    /// Lets all threads look for themselves.
    synchronized void wakeAll() {
        watches.keySet().forEach(this::ended);
    }

    private void poll() {
        long pause = POLL_NANOS;
        while (true) {
            LockSupport.parkNanos(pause);
            List<Long> seqs;
            synchronized (this) {
                seqs = List.copyOf(watches.keySet());
                if (seqs.isEmpty()) {
                    polling = false;
                    return;
                }
            }
            long began = System.nanoTime();
            try {
                for (int from = 0; from < seqs.size(); from += BATCH) {
                    List<Long> some = seqs.subList(from, Math.min(seqs.size(), from + BATCH));
                    Set<Long> live = new HashSet<>(unfinished.apply(some));
                    some.stream().filter(seq -> !live.contains(seq)).forEach(this::ended);
                }
                pause = Math.clamp((System.nanoTime() - began) * PAUSE_TIMES_COST, POLL_NANOS, PAUSE_NANOS_MAX);
            } catch (DurableException e) {
                if (!isPassing(e)) {
                    wakeAll();
                }
            }
        }
    }

    /// Whether a thread that waits should outlast the problem. A worker that is starting has no store yet.
    static boolean isPassing(DurableException e) {
        return e.kind() == DurableException.Kind.UNAVAILABLE || e.code().equals(Errors.NO_STORE);
    }
}
