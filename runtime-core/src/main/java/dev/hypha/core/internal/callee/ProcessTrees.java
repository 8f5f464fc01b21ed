package dev.hypha.core.internal.callee;

import dev.hypha.core.internal.support.TimeLimit;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/// Programs and their descendants, which are killed together. Thread safe; methods may block.
public final class ProcessTrees {
    /// A killed process can hang in the kernel, such as on a lost network disk.
    private static final Duration EXIT_WAIT = Duration.ofSeconds(1);

    private final List<Process> started = new CopyOnWriteArrayList<>();

    /// Parents come first, so that a script is killed before it can replace a killed child.
    private final Set<ProcessHandle> known = new LinkedHashSet<>();

    private boolean killed;
    private volatile OptionalLong firstStartNanos = OptionalLong.empty();
    private volatile OptionalLong lastExitNanos = OptionalLong.empty();
    private volatile int unseenRunning;
    private volatile boolean ignoresSignal;

    public synchronized Process start(ProcessBuilder program) throws IOException {
        if (killed) {
            throw new CancellationException("the call has ended, and starts no more programs");
        }
        noteStart();
        Process process = program.start();
        started.add(process);
        known.add(process.toHandle());
        return process;
    }

    /// Records that another process starts a program, whose end this one cannot see.
    public synchronized void startUnseen() {
        noteStart();
        unseenRunning++;
    }

    /// Records that some of those have ended.
    public synchronized void unseenEnded(int stillRunning) {
        unseenRunning = stillRunning;
        lastExitNanos = OptionalLong.of(System.nanoTime());
    }

    boolean mayRun() {
        return unseenRunning > 0 || !running().isEmpty();
    }

    private void noteStart() {
        if (firstStartNanos.isEmpty()) {
            firstStartNanos = OptionalLong.of(System.nanoTime());
        }
    }

    /// Whether a program was started before a time.
    boolean beganBefore(long nanos) {
        return firstStartNanos.stream().anyMatch(first -> first - nanos <= 0);
    }

    /// The latest time at which a program may have ended; empty if none has.
    synchronized OptionalLong lastExitNanos() {
        forgetEnded();
        return lastExitNanos;
    }

    /// Asks the handle, as [#known] does: a `Process` learns of its end later, from another thread.
    private void forgetEnded() {
        if (started.removeIf(each -> !each.toHandle().isAlive())) {
            lastExitNanos = OptionalLong.of(System.nanoTime());
        }
    }

    /// Looks whether a SIGTERM to all processes, since a time, has left these untouched.
    synchronized void checkIgnoreSignal(long sinceNanos) {
        look();
        ignoresSignal = unseenRunning == 0
                && lastExitNanos().stream().allMatch(last -> last - sinceNanos < 0)
                && known.stream().allMatch(ChildPrograms::ignoresTermination);
    }

    boolean ignoresSignal() {
        return ignoresSignal;
    }

    /// The ids of the programs themselves that still run. Does not block.
    public List<Long> running() {
        return started.stream().filter(Process::isAlive).map(Process::pid).toList();
    }

    /// Remembers the present descendants, because they cannot be found once their parent has ended.
    ///
    /// @return false after [#kill]
    public synchronized boolean look() {
        forgetEnded();
        known.removeIf(each -> !each.isAlive());
        Set<ProcessHandle> found = new LinkedHashSet<>();
        for (ProcessHandle each : known) {
            if (!found.contains(each)) {
                each.descendants().forEach(found::add);
            }
        }
        known.addAll(found);
        return !killed;
    }

    /// Kills all, and waits for the programs themselves. An interrupt is kept for later code.
    public synchronized void kill() {
        killed = true;
        if (unseenRunning > 0) {
            unseenEnded(0);
        }
        look();
        known.forEach(ProcessHandle::destroyForcibly); // Process would also close its streams, which can block
        known.clear();
        TimeLimit wait = TimeLimit.of(EXIT_WAIT);
        boolean interrupted = false;
        while (!started.isEmpty()) {
            try {
                started.getLast().waitFor(wait.remainingNanos(), TimeUnit.NANOSECONDS);
                started.removeLast();
                lastExitNanos = OptionalLong.of(System.nanoTime());
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
