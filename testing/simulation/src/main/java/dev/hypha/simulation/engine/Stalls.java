package dev.hypha.simulation.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Holds threads up at points, which come before each access to shared state.
///
/// A race needs one thread to stop at one place while others do much. So each seed draws a few slow classes and slow
/// points among those that it meets, and a stall often wakes a thread that waits to cancel a call or inject a fault.
public final class Stalls {
    /// What all stalls of a seed take at most, so that a wait of a second is never their fault.
    private static final long BUDGET_NANOS = Duration.ofMillis(450).toNanos();

    /// Without any switch, a thread that spins would hang the simulation instead of failing its seed.
    private static final int ONE_CALM_SWITCH_IN = 512;

    private static final int ONE_CALM_SLOW_POINT_IN = 250;
    private static final int STALLS_PER_POINT = 3;
    private static final int STALLS_PER_BUDGET_MIN = 7;

    private final Scheduler scheduler;
    private final SplittableRandom random;
    private final int oneSlowClassIn;
    private final int oneSwitchIn;
    private final IdentityHashMap<String, Boolean> slowClasses = new IdentityHashMap<>();
    private final IdentityHashMap<String, Point> points = new IdentityHashMap<>(1_024);
    private final List<Thread> awaitingChance = new ArrayList<>();
    private long leftNanos = BUDGET_NANOS;
    private int oneSlowPointIn = ONE_CALM_SLOW_POINT_IN;
    private boolean enabled;
    private @Nullable Thread slowThread;
    private int oneStallOfSlowThreadIn;

    private static final class Point {
        int stallsLeft;
    }

    Stalls(Scheduler scheduler, SplittableRandom random) {
        this.scheduler = scheduler;
        this.random = random;
        this.oneSlowClassIn = 10 << random.nextInt(3);
        this.oneSwitchIn = 16 << random.nextInt(4);
    }

    /// Lets the calling thread stall or give way. Rewritten classes call it, with constants.
    public static void point(String type, String place) {
        Scheduler scheduler = Scheduler.current();
        if (scheduler.thread().atomic == 0 && !scheduler.isInitializing()) {
            scheduler.stalls().reach(type, place);
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // the scheduler that it yields to is the simulation's
    private void reach(String type, String place) {
        scheduler.trace().mix(place.hashCode());
        Point point = points.get(place);
        if (point == null) {
            boolean slowClass = slowClasses.computeIfAbsent(type, _ -> random.nextInt(oneSlowClassIn) == 0);
            point = new Point();
            point.stallsLeft = random.nextInt(slowClass ? 6 : oneSlowPointIn) == 0 ? STALLS_PER_POINT : 0;
            points.put(place, point);
        }

        if (enabled && point.stallsLeft > 0 && random.nextBoolean()) {
            point.stallsLeft--;
            stall();
        } else if (enabled
                && Thread.currentThread().equals(slowThread)
                && random.nextInt(oneStallOfSlowThreadIn) == 0) {
            stall();
        } else if (random.nextInt(enabled ? oneSwitchIn : ONE_CALM_SWITCH_IN) == 0) {
            Thread.yield();
        }
    }

    private void stall() {
        if (leftNanos < BUDGET_NANOS / 1_000) {
            return; // a stall ends the thread's next park, so one of no length would let a polling loop stop the time
        }
        long nanos = random.nextLong(1 + Math.min(leftNanos / STALLS_PER_BUDGET_MIN, 1L << random.nextInt(21, 27)));
        leftNanos -= nanos;
        for (Thread each : awaitingChance) {
            if (random.nextInt(3) == 0) {
                LockSupport.unpark(each);
            }
        }
        scheduler
                .trace()
                .add(() -> "stalls for " + nanos / 1_000 + " us in " + Trace.frames(new Throwable().getStackTrace()));
        scheduler.pass(nanos);
        scheduler.trace().add(() -> "goes on");
    }

    /// Turns stalls on or off.
    public void enable(boolean on) {
        enabled = on;
    }

    /// Makes more of the points slow that the seed has not met yet: after a fault, these are the ones that handle it.
    /// The calling thread, which injects the fault, may from now on stall anywhere.
    public void expectFault() {
        slowThread = random.nextBoolean() ? Thread.currentThread() : null;
        oneStallOfSlowThreadIn = 3 << random.nextInt(5);
        oneSlowPointIn = 8 << random.nextInt(4);
    }

    /// Lets the calling thread stall within some dozen steps, and few others, which would use up the budget.
    public void stallSoon() {
        slowThread = Thread.currentThread();
        oneStallOfSlowThreadIn = 16 << random.nextInt(3);
        oneSlowPointIn = ONE_CALM_SLOW_POINT_IN;
    }

    /// Waits for a time, or until another thread stalls. What follows then meets that thread in mid-step.
    public void awaitChance(Duration time) {
        awaitingChance.add(Thread.currentThread());
        scheduler.park(time.toNanos());
        awaitingChance.remove(Thread.currentThread());
    }
}
