package dev.hypha.simulation.engine;

import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What the [Scheduler] knows of a thread. Each runs as a virtual thread, whatever its program has asked for.
public final class SimulatedThread {
    final int number;
    final Runnable continuation;

    /// The virtual thread, once it has asked for itself.
    @Nullable
    Thread real;

    /// The depth of sections in which the JVM holds a lock for it, so that it must not give way.
    int atomic;

    private @Nullable Thread platform;
    private String process;

    SimulatedThread(int number, Runnable continuation, String process) {
        this.number = number;
        this.continuation = continuation;
        this.process = process;
    }

    /// Returns the name of its process, which the threads that it starts inherit.
    public String process() {
        return process;
    }

    /// Makes it a thread of another process.
    public void moveTo(String other) {
        process = other;
    }

    /// Makes it stand in for a platform thread that is never started.
    public void actAs(Thread thread) {
        platform = thread;
    }

    /// Returns what `Thread.currentThread()` is for its program.
    public Thread visible() {
        return platform != null ? platform : Objects.requireNonNull(real);
    }

    /// Runs a section without a switch of threads.
    public <T extends @Nullable Object> T atomically(Supplier<T> section) {
        atomic++;
        try {
            return section.get();
        } finally {
            atomic--;
        }
    }

    String describe() {
        return process + " "
                + (platform == null ? "#" + number : platform.getName().replaceAll("^hypha-|-[^-]*$", ""));
    }
}
