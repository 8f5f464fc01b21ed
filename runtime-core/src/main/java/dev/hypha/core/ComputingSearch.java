package dev.hypha.core;

import dev.hypha.core.internal.scheduling.FunctionProfile;
import dev.hypha.core.internal.scheduling.RunningLoad;
import dev.hypha.core.internal.scheduling.Usage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Finds the calls of a node that compute, by the states of their threads. Runs on the thread of the timers.
final class ComputingSearch {
    /// If more time has passed since the last search, the whole JVM has probably stood still.
    private static final long PERIOD_MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(30);

    /// A node with more calls is searched less often than every tick.
    private static final int CALLS_PER_TICK = 4_096;

    private static final int SKIPPED_TICKS_MAX = 10;
    private static final int LONG_QUEUE = 64;

    private final Executions executions;
    private final AtomicInteger delegations = new AtomicInteger();
    private final Found nothing = new Found(0, 0);
    private long number;
    private long lastNanos = System.nanoTime();
    private int skippedTicks;
    private int visited;

    ComputingSearch(Executions executions) {
        this.executions = executions;
    }

    /// Counts a call that may compute although no virtual thread runs.
    ///
    /// @return ends that
    Runnable countDelegation() {
        delegations.incrementAndGet();
        return delegations::decrementAndGet;
    }

    /// @param sampled the number of calls that the queue samples itself
    Found next(int sampled) {
        if (skippedTicks < Math.min(visited / CALLS_PER_TICK, SKIPPED_TICKS_MAX)) {
            skippedTicks++;
            return nothing;
        }
        long now = System.nanoTime();
        long nanos = Math.min(now - lastNanos, (skippedTicks + 1) * PERIOD_MAX_NANOS);
        lastNanos = now;
        skippedTicks = 0;
        number++;
        if (delegations.get() == 0 && (executions.queue().slots().taken() == 0 || areManyAndAllWait())) {
            return nothing;
        }
        if (onlyWaitBeside(sampled) && number % SKIPPED_TICKS_MAX != 0) {
            return nothing;
        }
        Found found = new Found(number, nanos);
        visited = 0;
        executions.forEachAdmitted(each -> {
            visited++;
            found.visit(each);
        });
        return found;
    }

    /// Whether the search would read a long queue, and find nothing new among the few calls that run.
    private boolean onlyWaitBeside(int sampled) {
        return executions.queue().waiting() > LONG_QUEUE
                && Math.max(delegations.get(), executions.queue().slots().taken()) <= sampled;
    }

    private boolean areManyAndAllWait() {
        return visited > CALLS_PER_TICK / 16
                && JvmReadings.OF_THIS_JVM.scheduler().getMountedVirtualThreadCount() == 0;
    }

    /// The result of one search.
    static final class Found {
        private final long number;
        private final long nanos;
        private final Map<FunctionProfile, Counts> unmeasured = new HashMap<>();
        private final List<Execution> seenOnce = new ArrayList<>();
        private final List<Execution> seenTwice = new ArrayList<>();

        private static final class Counts {
            int computing;
            int begun;
        }

        private Found(long number, long nanos) {
            this.number = number;
            this.nanos = nanos;
        }

        private void visit(Execution call) {
            if (!call.isInFunction() || call.isInline()) {
                return;
            }
            @Nullable Usage<Execution> usage = call.usage();
            if (usage != null && usage.isActive()) {
                return; // the queue samples it
            }
            boolean computes = Sampling.isComputing(call);
            if (usage == null) {
                Counts counts = unmeasured.computeIfAbsent(call.profile(), _ -> new Counts());
                counts.begun++;
                counts.computing += computes ? 1 : 0;
            }
            if (computes) {
                (call.seenComputing ? seenTwice : seenOnce).add(call);
            }
            call.seenComputing = computes;
            call.seenWaiting |= !computes;
        }

        boolean isEmpty() {
            return seenOnce.isEmpty() && seenTwice.isEmpty();
        }

        /// The time since the search before.
        long nanos() {
            return nanos;
        }

        void teach(RunningLoad<?> load) {
            unmeasured.forEach((function, counts) -> {
                if (counts.computing > 0) {
                    long used = (long) (load.speed(seenOnce.size() + seenTwice.size()) * nanos * counts.computing);
                    function.sampled(number, used, counts.computing, counts.begun);
                }
            });
        }

        /// The calls that count towards the processors. A single sample can also hit a very quick call.
        List<Execution> toWatch() {
            List<Execution> all = new ArrayList<>(seenTwice);
            for (Execution each : seenOnce) {
                if (each.usage() != null) {
                    all.add(each);
                }
            }
            return all;
        }
    }
}
