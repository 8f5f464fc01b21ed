package dev.hypha.simulation.engine;

import dev.hypha.testkit.internal.mix.Invariant;
import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The threads and the clock of one seed.
///
/// A step resumes one of the threads that are ready, until it waits or gives way at a point (see [Stalls]). If none is
/// ready, the clock jumps to the next alarm. One scheduler runs in a JVM at a time.
public final class Scheduler {
    private static final long START_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long END_NANOS = Duration.ofMinutes(10).toNanos();
    private static final long STEP_NANOS = 2_000;

    /// So many steps within a second of simulated time are several times what the busiest seeds need.
    private static final int STEPS_PER_SECOND_MAX = 25_000;

    private static @Nullable Scheduler current;

    private final Thread carrier = Thread.currentThread();
    private final Random random;
    private final Trace trace;
    private final Stalls stalls;
    private final IdentityHashMap<Runnable, SimulatedThread> threads = new IdentityHashMap<>();
    private final Set<Thread> busy = new HashSet<>();
    private final List<SimulatedThread> ready = new ArrayList<>();
    private final NavigableSet<Alarm> alarms = new TreeSet<>();
    private final IdentityHashMap<Class<?>, Object> states = new IdentityHashMap<>();
    private SimulatedThread running = new SimulatedThread(0, () -> {}, "scenario");
    private long now = START_NANOS;
    private long alarmsMade;
    private int initializers;

    private record Alarm(long at, long order, Thread thread) implements Comparable<Alarm> {
        @Override
        public int compareTo(Alarm other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(order, other.order);
        }
    }

    /// Prepares a seed.
    ///
    /// @param lines gets the trace, if one is wanted
    public Scheduler(long seed, @Nullable Consumer<String> lines) {
        random = new Random(new SplittableRandom(~seed).nextLong());
        trace = new Trace(this, lines);
        stalls = new Stalls(this, new SplittableRandom(random.nextLong()));
    }

    /// Returns the scheduler that runs.
    public static Scheduler current() {
        return Objects.requireNonNull(current, "rewritten classes work only while a seed runs");
    }

    /// Runs a scenario until its first thread ends. Other threads are then left to the garbage collector.
    public void run(Runnable scenario) {
        current = this;
        int[] stepsBySecond = new int[(int) TimeUnit.NANOSECONDS.toSeconds(END_NANOS) + 1];
        Thread first = virtualThreads().start(scenario);
        while (first.isAlive()) {
            if ((ready.isEmpty() && alarms.isEmpty()) || now > END_NANOS) {
                trace.violated(Invariant.NO_WAITING, "the scenario does not end", Trace.frames(first.getStackTrace()));
                return;
            }
            if (++stepsBySecond[(int) TimeUnit.NANOSECONDS.toSeconds(now)] > STEPS_PER_SECOND_MAX) {
                trace.violated(Invariant.NO_WAITING, "the nodes spin", "the end of the trace shows what they repeat");
                return;
            }
            now = ready.isEmpty() ? Math.max(now, alarms.first().at) : now + STEP_NANOS;
            while (!alarms.isEmpty() && alarms.first().at <= now) {
                LockSupport.unpark(alarms.removeFirst().thread);
            }
            if (!ready.isEmpty()) {
                step(ready.remove(random.nextInt(ready.size())));
            }
        }
    }

    private void step(SimulatedThread next) {
        running = next;
        trace.mix(next.number + now);
        next.continuation.run();
        Thread real = next.real;
        if (real != null
                && (real.getState() == Thread.State.TIMED_WAITING || real.getState() == Thread.State.BLOCKED)) {
            throw new IllegalStateException(
                    "a thread waits for the real clock or a real monitor, so the seed cannot be replayed; add a @Replaces for what it calls: "
                            + Arrays.toString(real.getStackTrace()));
        }
    }

    /// Virtual threads inherit the scheduler of the thread that makes them, so only the first one needs this.
    private Thread.Builder virtualThreads() {
        try {
            Constructor<?> builder = Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder")
                    .getDeclaredConstructor(Executor.class);
            builder.setAccessible(true);
            return (Thread.Builder) builder.newInstance((Executor) this::becomesReady);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IllegalStateException(
                    "the simulation needs JDK 25 with --add-opens java.base/java.lang=ALL-UNNAMED, but runs on "
                            + Runtime.version(),
                    e);
        }
    }

    private void becomesReady(Runnable continuation) {
        Thread waker = Thread.currentThread();
        if (!waker.isVirtual() && !waker.equals(carrier)) {
            throw new IllegalStateException("the real thread " + waker.getName()
                    + " wakes a simulated one; add a @Replaces for what has started it");
        }
        SimulatedThread thread = threads.get(continuation);
        if (thread == null) {
            thread = new SimulatedThread(threads.size() + 1, continuation, running.process());
            threads.put(continuation, thread);
        }
        ready.add(thread);
    }

    /// Returns the calling thread.
    public SimulatedThread thread() {
        if (running.real == null) {
            running.real = Thread.currentThread();
        }
        return running;
    }

    /// Returns the time. Static initializers see that of the start, as they run in whichever seed needs them first.
    public long nanos() {
        return isInitializing() ? START_NANOS : now;
    }

    /// Works like `LockSupport.parkNanos`.
    public void park(long nanos) {
        if (nanos > 0) {
            Alarm alarm = new Alarm(now + Math.min(nanos, END_NANOS), alarmsMade++, Thread.currentThread());
            alarms.add(alarm);
            LockSupport.park();
            alarms.remove(alarm);
        }
    }

    /// Lets time pass as for a CPU-bound or preempted thread, which keeps its interrupt and its permit.
    public void pass(long nanos) {
        Thread self = Thread.currentThread();
        boolean interrupted = false;
        busy.add(self);
        for (long end = now + nanos; now < end; park(end - now)) {
            interrupted |= Thread.interrupted();
        }
        busy.remove(self);
        if (interrupted) {
            self.interrupt();
        }
        LockSupport.unpark(self);
    }

    /// Whether a virtual thread is in [#pass].
    public boolean isBusy(Thread thread) {
        return busy.contains(thread);
    }

    /// Counts the static initializers that begin (1) and end (-1). Rewritten classes call it.
    public static void initializing(int change) {
        current().initializers += change;
    }

    /// Whether a static initializer runs.
    public boolean isInitializing() {
        return initializers > 0;
    }

    /// Returns the one object of a class that this seed has.
    public <T> T state(Class<T> type, Supplier<T> first) {
        Object known = states.get(type);
        if (known == null) {
            known = first.get();
            states.put(type, known);
        }
        return type.cast(known);
    }

    /// Returns the seed's random numbers.
    public Random random() {
        return random;
    }

    /// Returns the record of what happens.
    public Trace trace() {
        return trace;
    }

    /// Returns what holds threads up.
    public Stalls stalls() {
        return stalls;
    }
}
