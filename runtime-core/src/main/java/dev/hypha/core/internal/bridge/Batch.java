package dev.hypha.core.internal.bridge;

import dev.hypha.Call;
import dev.hypha.JoinScope;
import dev.hypha.ProgressLine;
import dev.hypha.TaskId;
import dev.hypha.spi.internal.progress.ProgressFigures;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;

/// One scope, or one step of a pipeline, on a [BatchBoard]. Its owner counts, as for a progress line; this adds the
/// running, the slowest and the failed inputs. Thread safe.
///
/// Calls can end under the lock of their scope, so the owner is never asked under this one.
public final class Batch {
    private static final int FUNCTIONS_MAX = 5;
    private static final int LONGEST_MAX = 10;
    private static final int FAILURES_MAX = 200;
    private static final Comparator<InputRun> BY_TIME = Comparator.comparing(InputRun::ran);

    private final BatchBoard board;
    private final Optional<Long> step;

    /// Its owner and its board may both end it.
    private final Object ending = new Object();

    private final Set<String> functions = new LinkedHashSet<>();

    private final Set<BatchCall> open = new HashSet<>();

    private final Queue<InputRun> slowest = new PriorityQueue<>(BY_TIME);

    private final Deque<InputRun> failures = new ArrayDeque<>();

    private long cancelled;

    private long failedCalls;
    private long repeated;

    private long timedRuns;

    private Duration runTime = Duration.ZERO;

    private volatile Phase phase;

    private sealed interface Phase {}

    private record New(Supplier<ProgressLine.Calls> state) implements Phase {}

    private record Open(Supplier<ProgressLine.Calls> state, long number, Instant began, long beganNanos)
            implements Phase {}

    /// It no longer holds the owner, with its unread results.
    private record Ended(BatchSummary last) implements Phase {}

    Batch(BatchBoard board, Optional<Long> step, Supplier<ProgressLine.Calls> state) {
        this.board = board;
        this.step = step;
        phase = new New(state);
    }

    /// Announces a call, which [BatchCall#spawn] must then spawn or find remembered.
    ///
    /// @param name of its input; must hold nothing large, and may ask the file system
    public BatchCall add(Call<?> call, Supplier<String> name) {
        String function = call.function().name();
        synchronized (this) {
            if (functions.size() < FUNCTIONS_MAX) {
                functions.add(function);
            }
        }
        if (phase instanceof New) {
            board.begin(this);
        }
        return new BatchCall(this, function, name);
    }

    /// Called by the board, on the thread of the owner.
    void begin(long number) {
        if (phase instanceof New(var state)) {
            phase = new Open(state, number, Instant.now(), System.nanoTime());
        }
    }

    /// Keeps the present figures for good. A second time does nothing.
    public void end() {
        synchronized (ending) {
            if (phase instanceof Open now) {
                BatchSummary last = summary(now, true);
                phase = new Ended(last);
                board.ended(this, last);
            }
        }
    }

    long number() {
        return switch (phase) {
            case New _ -> throw notListed();
            case Open now -> now.number;
            case Ended(var last) -> last.number();
        };
    }

    /// The figures at this moment.
    public BatchSummary summary() {
        return switch (phase) {
            case New _ -> throw notListed();
            case Open now -> summary(now, false);
            case Ended(var last) -> last;
        };
    }

    private static IllegalStateException notListed() {
        return new IllegalStateException("a batch without a call is not on its board");
    }

    private BatchSummary summary(Open now, boolean hasEnded) {
        ProgressLine.Calls calls = now.state.get();
        ProgressFigures figures = ProgressFigures.ofCalls(
                calls.counts().succeeded(), calls.counts().failed(), calls.total(), calls.remembered());
        List<BatchCall> unfinished = hasEnded ? List.of() : unfinished();
        int running = (int) unfinished.stream().filter(BatchCall::runs).count();
        synchronized (this) {
            return new BatchSummary(
                    now.number,
                    step,
                    List.copyOf(functions),
                    hasEnded,
                    now.began,
                    Duration.ofNanos(System.nanoTime() - now.beganNanos),
                    figures,
                    new BatchCounts(
                            figures.succeeded(),
                            figures.remembered(),
                            figures.failed(),
                            Math.min(cancelled, figures.failed()),
                            repeated),
                    running,
                    unfinished.size() - running,
                    timedRuns == 0 ? Optional.empty() : Optional.of(runTime.dividedBy(timedRuns)));
        }
    }

    /// The calls that have run for the longest time without an outcome, the longest first.
    public List<InputRun> running() {
        return unfinished().stream()
                .filter(BatchCall::runs)
                .map(BatchCall::now)
                .sorted(BY_TIME.reversed())
                .limit(LONGEST_MAX)
                .toList();
    }

    /// The slowest successes, the slowest first.
    public synchronized List<InputRun> slowest() {
        return slowest.stream().sorted(BY_TIME.reversed()).toList();
    }

    /// The latest inputs that have failed for good, the latest first.
    public synchronized List<InputRun> failures() {
        return List.copyOf(failures);
    }

    /// The state of a scope that is gone, so that its calls have ended. Those that have not run were remembered.
    public synchronized ProgressLine.Calls afterAll(long calls, long total) {
        long failed = failedCalls + cancelled;
        return new ProgressLine.Calls(
                new JoinScope.Counts(calls, calls - failed, failed), total, calls - failed - timedRuns, List.of());
    }

    // ---- what its calls report

    boolean isStep() {
        return step.isPresent();
    }

    private synchronized List<BatchCall> unfinished() {
        return List.copyOf(open);
    }

    synchronized boolean isIdle() {
        return open.isEmpty();
    }

    synchronized void opened(BatchCall call) {
        open.add(call);
    }

    synchronized void closed(BatchCall call) {
        open.remove(call);
    }

    synchronized void repeated() {
        repeated++;
    }

    synchronized void cancelled(int inputs) {
        cancelled += inputs;
    }

    synchronized void succeeded(InputRun run) {
        timedRuns++;
        runTime = runTime.plus(run.ran());
        slowest.add(run);
        if (slowest.size() > LONGEST_MAX) {
            slowest.remove();
        }
    }

    synchronized void failed(InputRun run) {
        failedCalls++;
        failures.addFirst(run);
        if (failures.size() > FAILURES_MAX) {
            failures.removeLast();
        }
    }

    synchronized void unlist(TaskId task) {
        failures.removeIf(each -> each.task().equals(task));
    }
}
