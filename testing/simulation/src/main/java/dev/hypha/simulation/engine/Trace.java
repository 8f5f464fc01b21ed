package dev.hypha.simulation.engine;

import dev.hypha.testkit.internal.mix.Invariant;
import dev.hypha.testkit.internal.mix.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What has happened in a seed: lines for a reader, violations, and a fingerprint of all steps.
public final class Trace {
    private static final int FRAMES_MAX = 7;

    private final Scheduler scheduler;
    private final @Nullable Consumer<String> lines;
    private final List<Violation> violations = new ArrayList<>();
    private long fingerprint;

    Trace(Scheduler scheduler, @Nullable Consumer<String> lines) {
        this.scheduler = scheduler;
        this.lines = lines;
    }

    /// Adds a line with the time and the thread, if the seed is traced. Making it must not change the run.
    public void add(Supplier<String> text) {
        if (lines != null) {
            SimulatedThread thread = scheduler.thread();
            lines.accept(String.format(
                    Locale.ROOT,
                    "%10.3f ms  %-16s %s",
                    scheduler.nanos() / 1e6,
                    thread.describe(),
                    thread.atomically(text)));
        }
    }

    /// Returns the time and the stack of the calling thread. That is slow, so it is empty unless the seed is traced.
    public String callers() {
        return lines == null ? "" : scheduler.nanos() / 1e6 + " ms " + frames(new Throwable().getStackTrace());
    }

    /// Fails the seed, which goes on.
    public void violated(Invariant invariant, String kind, String evidence) {
        violated(new Violation(invariant, kind, evidence));
    }

    /// Fails the seed, which goes on.
    public void violated(Violation violation) {
        violations.add(violation);
        add(() -> "violates " + violation.invariant() + ": " + violation.kind());
    }

    /// Fails the seed for an exception that nothing should have thrown.
    public void threw(String who, Throwable thrown) {
        violated(
                Invariant.NO_ERRORS,
                who + " threw " + thrown.getClass().getSimpleName(),
                thrown.getMessage() + " in " + frames(thrown.getStackTrace()));
    }

    /// Returns the violations so far.
    public List<Violation> violations() {
        return List.copyOf(violations);
    }

    /// Returns a number that is equal for runs whose threads have passed the same points at the same times.
    public long fingerprint() {
        return fingerprint;
    }

    void mix(long value) {
        fingerprint = fingerprint * 31 + value;
    }

    /// Names the innermost frames that are neither the JDK's nor the engine's.
    public static String frames(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .filter(each -> each.getModuleName() == null
                        && !each.getClassName().matches(".*simulation.(engine|standins).*"))
                .limit(FRAMES_MAX)
                .map(each -> each.getClassName().replaceAll(".*\\.", "") + "." + each.getMethodName()
                        + (each.getLineNumber() < 0 ? "" : ":" + each.getLineNumber()))
                .collect(Collectors.joining(" < "));
    }
}
