package dev.hypha.samples;

import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.Outcome;
import dev.hypha.Progress;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.local.LocalRuntime;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;

/// Calls that make calls: estimates pi by throwing darts at a square, and shows the effect of deadlines and
/// cancellation on a call and all its descendants.
///
/// The program calls [#estimate], which calls [#hits] many times. If the first call is stopped, so are the others, on
/// whichever nodes they run.
final class Pi {
    private static final int PARTS = 8;
    private static final long FOR_EVER = Long.MAX_VALUE / 2;

    /// The number of [#hits] that run in this JVM. The nodes of this sample share it, so it shows which calls
    /// still run.
    static final AtomicInteger THROWING = new AtomicInteger();

    private Pi() {}

    /// Throws darts, and checks now and then whether its result is still needed.
    @DistributedFunction(idempotent = true)
    static long hits(long darts, long seed) {
        TaskContext task = TaskContext.current();
        SplittableRandom random = new SplittableRandom(seed);
        long hits = 0;
        THROWING.incrementAndGet();
        try {
            for (long dart = 0; dart < darts; dart++) {
                if (dart % 100_000 == 0) {
                    task.cancellation().throwIfRequested();
                }
                double x = random.nextDouble();
                double y = random.nextDouble();
                if (x * x + y * y < 1) {
                    hits++;
                }
            }
        } finally {
            THROWING.decrementAndGet();
        }
        return hits;
    }

    /// Distributes the darts over child calls. While a call waits for its children, it uses no slot of its node.
    @DistributedFunction(idempotent = true)
    static double estimate(long darts, long seed) {
        TaskContext task = TaskContext.current();
        long hits = 0;
        int parts = 0;
        task.report(new Progress(parts, PARTS, "throwing darts"));
        try (JoinScope<Long> children = task.runtime().scope(PARTS)) {
            List<Long> seeds = LongStream.range(seed, seed + PARTS).boxed().toList();
            for (Outcome<Long> child : children.each(seeds, each -> PiCalls.hits(darts / PARTS, each))) {
                hits += child.orThrow();
                task.report(new Progress(++parts, PARTS, "throwing darts"));
            }
        }
        return 4.0 * hits / (darts / PARTS * PARTS);
    }

    public static void main(String[] arguments) throws InterruptedException {
        try (DistributedRuntime runtime = LocalRuntime.builder().nodes(3).start()) {
            System.out.println("pi is about "
                    + runtime.spawn(PiCalls.estimate(80_000_000, 1)).join());
            System.out.println("with a deadline: " + outcomeWithDeadline(runtime));
            System.out.println("cancelled:       " + outcomesOfCancelledScope(runtime));
        }
    }

    /// A child gets the remaining time of its parent, unless its own deadline is earlier.
    static String outcomeWithDeadline(DistributedRuntime runtime) throws InterruptedException {
        JoinHandle<Double> endless = runtime.spawn(PiCalls.estimate(FOR_EVER, 2).within(Duration.ofMillis(300)));
        return describe(endless.outcome()) + "; " + stillThrowing();
    }

    /// Cancelling the scope cancels the estimates, and through them the calls that throw darts.
    static String outcomesOfCancelledScope(DistributedRuntime runtime) throws InterruptedException {
        try (JoinScope<Double> scope = runtime.scope(2)) {
            JoinHandle<Double> first = scope.spawn(PiCalls.estimate(FOR_EVER, 3));
            JoinHandle<Double> second = scope.spawn(PiCalls.estimate(FOR_EVER, 4));
            awaitProgress(first);
            awaitProgress(second);
            scope.cancel();
            return describe(first.outcome()) + "; " + describe(second.outcome()) + "; " + stillThrowing();
        }
    }

    private static void awaitProgress(JoinHandle<Double> handle) throws InterruptedException {
        while (handle.progress().equals(Progress.NONE) && !handle.isDone()) {
            Thread.sleep(1);
        }
    }

    private static String describe(Outcome<Double> outcome) {
        return switch (outcome) {
            case Outcome.Success(var value) -> "pi is " + value;
            case Outcome.Failed(var call, var failure) -> failure.message();
        };
    }

    /// A caller whose deadline has passed does not wait for its child calls, so they may need a moment to stop.
    private static String stillThrowing() throws InterruptedException {
        long patience = System.nanoTime() + Duration.ofSeconds(5).toNanos();
        while (THROWING.get() > 0 && System.nanoTime() < patience) {
            Thread.sleep(1);
        }
        return THROWING.get() + " grandchildren still run";
    }
}
