package dev.hypha.processes.internal.node;

import dev.hypha.Failure;
import dev.hypha.TaskId;
import dev.hypha.core.internal.children.ChildProcess;
import dev.hypha.core.internal.children.Dismissal;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.processes.internal.link.BegunCalls;
import dev.hypha.processes.internal.link.LogLine;
import dev.hypha.processes.internal.link.Message;
import dev.hypha.processes.internal.link.Message.Kind;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.NodeLog;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One child JVM of a class, from its start to the reason of its end. Only one thread changes it at a
/// time: that of its start, of its call, or of its end.
final class FunctionProcess extends ChildProcess {
    private static final Duration POLL_PERIOD = Duration.ofMillis(50);

    /// Quicker calls share one reading of the memory, which takes about as long as they do.
    private static final long MEASURE_PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    final SimilarChildren kind;
    final Map<String, List<Integer>> units;
    final ChildSocket socket;

    private final ClassChildren.Description description;
    private final Set<Long> functions = new HashSet<>();
    private final OutputTail output;
    private final Instant started = Instant.now();
    private final TimeLimit starting;
    private final ByteBuffer unsentSetup;
    private volatile boolean ready;
    private volatile int calls;
    private volatile @Nullable TaskId task;
    private volatile @Nullable Verdict verdict;
    private volatile Failure.@Nullable Threw startFailure;
    private List<StackTraceElement> stack = List.of();
    private boolean calledExit;
    private long nearlyFullBytes;
    private long measuredNanos = System.nanoTime();

    private record Verdict(EndReason reason, String detail, Optional<TaskId> task) {}

    FunctionProcess(
            SimilarChildren kind, Map<String, List<Integer>> units, Process process, Path folder, ChildSocket socket) {
        super(process, folder, kind.memoryBytes());
        this.kind = kind;
        this.units = units;
        this.socket = socket;
        this.description = kind.family.description();
        this.output = OutputTail.of(process, kind.family.owner.name());
        this.starting = TimeLimit.of(kind.service.settings.startTimeout());
        this.unsentSetup = socket.encode(Kind.SETUP, out -> {
            description.setup().write(out);
            out.writeLong(kind.memoryBytes());
        });
    }

    // ---- its start

    /// Waits until the child has made its object.
    @Override
    protected boolean awaitReady() {
        try {
            while (!ready && startFailure == null) {
                awaitSetup();
            }
        } catch (IOException | InterruptedException e) {
            awaitExit(Duration.ofSeconds(1)); // for its own exit code, and not that of the kill
        }
        if (ready) {
            long loadedBytes = measure(); // a model is no leak
            nearlyFullBytes = loadedBytes + (memoryBytes() - loadedBytes) / 4 * 3;
            kind.failedStarts.clear();
        }
        return ready;
    }

    private void awaitSetup() throws IOException, InterruptedException {
        @Nullable Message message = connect() ? poll() : null;
        if (message != null && message.kind() == Kind.FAILURE) {
            startFailure = (Failure.Threw) message.readFailure();
        } else if (message != null) {
            handle(message);
        }
        if (!ready && startFailure == null && starting.isOver()) {
            startFailure = kind.cannotStart("it was not ready after " + Durations.text(starting.time())
                    + "; if its constructor takes so long, raise processes.start-timeout");
        }
    }

    /// Runs when the process has ended, so that the pause of starts does not pass while it is being killed.
    private void recordFailedStart() {
        Failure.Threw failure = Objects.requireNonNullElseGet(
                startFailure,
                () -> kind.failureOf(Death.of(this, CrashReport.in(folder()), calledExit, stack)
                        .atStart()
                        .asException(kind.family.owner, lastOutput())));
        condemn(EndReason.START_FAILED, failure.thrown().message().replaceFirst("^HYP-\\S+ ", ""));
        kind.failedStarts.add(failure, starting.isOver());
    }

    /// Waits briefly for the child, and returns whether it has its setup.
    private boolean connect() throws IOException, InterruptedException {
        if (socket.accept(POLL_PERIOD)) {
            socket.requests().write(unsentSetup);
        } else if (!isAlive()) {
            throw new EOFException();
        }
        return !unsentSetup.hasRemaining();
    }

    // ---- its calls

    /// Whether it has had no call.
    boolean isFresh() {
        return calls == 0;
    }

    /// How many calls it had before its last one.
    int earlierCalls() {
        return calls - 1;
    }

    /// Returns true once for each function.
    boolean meets(long function) {
        return functions.add(function);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the borrower writes
    void begin(TaskId id, ByteBuffer call) throws IOException, InterruptedException {
        task = id;
        calls++;
        socket.requests().write(call);
    }

    /// Waits briefly for a message.
    ///
    /// @throws IOException if the child has died. A program that it has forked may keep the socket open
    @Nullable
    Message poll() throws IOException, InterruptedException {
        boolean wasAlive = isAlive();
        @Nullable Message message = socket.requests().poll(POLL_PERIOD);
        if (message == null && !wasAlive) {
            throw new EOFException();
        }
        return message;
    }

    /// Handles a message that is about the child, and not about a call.
    void handle(Message message) throws IOException {
        switch (message.kind()) {
            case READY -> ready = true;
            case LOG -> log(LogLine.read(message));
            case OUT -> print(message, System.out);
            case ERR -> print(message, System.err);
            case WORN -> condemn(EndReason.REPLACED, message.body().readText());
            case EXITING -> {
                stack = OutcomeFrame.readStack(message.body());
                calledExit = true;
            }
            default -> throw new IOException("the child has sent " + message.kind() + " out of turn");
        }
    }

    private void log(LogLine line) {
        output.keep(line.text() + "\n");
        line.log();
    }

    private void print(Message message, PrintStream to) {
        byte[] bytes = Objects.requireNonNull(message.body().readBytes());
        output.keep(new String(bytes, to.charset()));
        to.write(bytes, 0, bytes.length);
    }

    /// Notes where the function is, and returns the stack that counts.
    List<StackTraceElement> isAt(List<StackTraceElement> frames) {
        if (!calledExit) {
            stack = frames;
        }
        return stack;
    }

    /// The output goes too, because the next call may be that of another user.
    void answered() {
        task = null;
        stack = List.of();
        output.clear();
    }

    /// Gives the child back to its pool, or has it ended.
    void release() {
        if (task != null) {
            condemn(EndReason.STOPPED, "its call has ended without its answer");
        } else if (calls >= kind.family.owner.callsMax()) {
            condemn(EndReason.REPLACED, "it had served its " + calls + " calls");
        } else if (isNearlyFull()) {
            condemn(EndReason.REPLACED, "it kept " + MemorySizes.text(residentBytes()) + " between calls");
        }
        if (verdict == null) {
            kind.service.pool.giveBack(this);
        } else {
            kind.service.pool.dismiss(this, dismissal());
        }
    }

    /// Has a condemned child ended, and waits for a fresh one in its place.
    ///
    /// @return empty if that cannot start
    Optional<FunctionProcess> renew() throws InterruptedException {
        try {
            return kind.service.pool.renew(this, dismissal());
        } catch (IOException e) {
            return Optional.empty(); // the next calls learn why
        }
    }

    private Dismissal dismissal() {
        return Objects.requireNonNull(verdict).reason == EndReason.REPLACED ? Dismissal.WORN : Dismissal.BROKEN;
    }

    private boolean isNearlyFull() {
        if (System.nanoTime() - measuredNanos < MEASURE_PERIOD_NANOS) {
            return false;
        }
        measuredNanos = System.nanoTime();
        return measure() > nearlyFullBytes;
    }

    // ---- its end

    /// Decides that the child takes no further call. The first fault counts.
    void condemn(EndReason reason, String detail) {
        @Nullable Verdict earlier = verdict;
        if (earlier == null || (earlier.reason == EndReason.REPLACED && reason != EndReason.REPLACED)) {
            verdict = new Verdict(reason, detail, Optional.ofNullable(task));
        }
    }

    /// Finds out why the child is gone.
    Death death() {
        awaitExit(Duration.ofSeconds(1));
        kill(); // its programs keep its output open
        output.awaitEnd();
        Death death = Death.of(this, CrashReport.in(folder()), calledExit, stack);
        condemn(EndReason.valueOf(death.reason().name()), death.detail());
        return death;
    }

    /// Whether it died before it took its last call, so that another child can.
    boolean diedIdle() {
        return BegunCalls.areFewerThan(calls, folder());
    }

    String lastOutput() {
        return output.text();
    }

    @Override
    protected void askToEnd() {
        try {
            if (ready) {
                socket.requests().write(socket.encode(Kind.END, _ -> {}));
                awaitClose();
            }
        } catch (IOException | InterruptedException e) {
            // It is killed next.
        }
    }

    private void awaitClose() {
        Duration patience = kind.service.settings.closeTimeout();
        awaitExit(patience);
        if (process().isAlive()) {
            NodeLog.of(FunctionProcess.class)
                    .warn(
                            "HYP-PROC-001 the process {} of {} is killed, because its close() or a shutdown hook has not returned within {}; if it needs longer, raise processes.close-timeout",
                            process().pid(),
                            kind.family.owner.name(),
                            Durations.text(patience));
        }
    }

    @Override
    protected void ended(Dismissal why) {
        socket.close();
        output.awaitEnd();
        if (ready) {
            kind.failedStarts.clear();
        } else if (why == Dismissal.BROKEN) {
            recordFailedStart();
        }
        if (verdict == null) {
            switch (why) {
                case IDLE ->
                    condemn(
                            EndReason.IDLE,
                            "it had no call for " + Durations.text(kind.service.settings.idleTimeout()));
                case DISPLACED -> condemn(EndReason.DISPLACED, "another child needed its place");
                case CLOSED -> condemn(EndReason.CLOSED, "its unit or its node has ended");
                case WORN, BROKEN -> death();
            }
        }
        Verdict found = Objects.requireNonNull(verdict);
        if (found.reason == EndReason.REPLACED && calls == 1 && kind.family.owner.callsMax() > 1) {
            kind.family.wornByOneCall(found.detail);
        }
        kind.service.ended.add(describe("ended", found.task), found.reason, found.detail);
    }

    ProcessReport.ChildStatus describe() {
        Optional<TaskId> running = Optional.ofNullable(task);
        return describe(!ready ? "starting" : running.isPresent() ? "busy" : "idle", running);
    }

    private ProcessReport.ChildStatus describe(String state, Optional<TaskId> call) {
        return new ProcessReport.ChildStatus(
                process().pid(),
                kind.family.owner.name(),
                description.code().unit(),
                state,
                call.map(TaskId::toString),
                calls,
                residentBytes(),
                memoryBytes(),
                started);
    }
}
