package dev.hypha.processes.internal.node;

import dev.hypha.Cancellation;
import dev.hypha.Failure;
import dev.hypha.Progress;
import dev.hypha.Shared;
import dev.hypha.SharedValueException;
import dev.hypha.blobs.internal.ValueFiles;
import dev.hypha.core.internal.bridge.RelayedCall;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.processes.internal.link.CallHeader;
import dev.hypha.processes.internal.link.Message;
import dev.hypha.processes.internal.link.Message.Kind;
import dev.hypha.spi.ProcessFunction;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.internal.DataFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/// One call in a child, from its arguments to its outcome. It runs on the thread of the call, so what the child logs,
/// reports and reads belongs to that call.
final class Exchange {
    private final FunctionProcess child;
    private final RelayedCall call;
    private final FirstCalls firstCalls;

    /// Whether the call has a time limit, and the child has not run its function yet.
    private boolean isFirst;

    private Duration extra = Duration.ZERO;
    private long begunNanos;

    /// Set when the child is asked to stop.
    private TimeLimit killing = TimeLimit.NONE;

    /// The child has answered with a failure.
    static final class Failed extends Exception {
        private static final long serialVersionUID = 1;

        final transient Failure failure;

        private Failed(Failure failure) {
            super(null, null, false, false);
            this.failure = failure;
        }
    }

    Exchange(FunctionProcess child, RelayedCall call, FirstCalls firstCalls) {
        this.firstCalls = firstCalls;
        this.child = child;
        this.call = call;
    }

    /// @throws IOException if the child has died
    /// @throws InterruptedException if the call was stopped, and has no outcome
    <A> @Nullable Object run(ProcessFunction<A, ?> function, A arguments)
            throws IOException, InterruptedException, Failed {
        call.task().cancellation().throwIfRequested();
        isFirst = call.timeLimit().isPresent() && child.meets(function.id());
        if (isFirst) {
            extra = firstCalls.extra(call.timeLimit().orElseThrow());
        }
        child.begin(call.task().id(), encode(function, arguments));
        Message outcome = next();
        while (outcome.kind() != Kind.RESULT && outcome.kind() != Kind.FAILURE) {
            relay(outcome);
            outcome = next();
        }
        child.answered();
        if (outcome.kind() == Kind.FAILURE) {
            throw new Failed(outcome.readFailure());
        }
        try {
            WireReader in = outcome.body();
            return DataFiles.<@Nullable Object>with(DataFiles.PATHS, () -> function.readResult(in));
        } catch (RuntimeException e) {
            throw call.endWith(OutcomeFrame.unreadableResult(function, e));
        }
    }

    private <A> ByteBuffer encode(ProcessFunction<A, ?> function, A arguments) {
        String folder = call.newFolder().map(Path::toString).orElse("");
        try {
            return DataFiles.with(
                    DataFiles.PATHS,
                    () -> child.socket.encode(Kind.CALL, out -> {
                        CallHeader.write(function.id(), call, extra, out);
                        out.writeString(folder);
                        function.writeArguments(arguments, out);
                    }));
        } catch (RuntimeException e) {
            throw call.endWith(OutcomeFrame.unencodable("the arguments of " + function.name(), e));
        }
    }

    private Message next() throws IOException, InterruptedException {
        while (!killing.isOver()) {
            if (killing.isNone() && call.task().cancellation().isRequested()) {
                askToStop();
            }
            try {
                @Nullable Message message = child.poll();
                if (message != null) {
                    return message;
                }
            } catch (InterruptedException e) {
                // The token of the call says why.
            }
        }
        throw new InterruptedException();
    }

    /// The child ends even if its function obeys, since only that removes all programs and files of half-done work.
    private void askToStop() throws IOException, InterruptedException {
        Cancellation.Reason why = call.task().cancellation().reason().orElseThrow();
        killing = TimeLimit.of(call.cancelGrace().dividedBy(2)); // the other half is for the kill
        if (why == Cancellation.Reason.DEADLINE) {
            child.condemn(EndReason.TIMED_OUT, "its call took too long");
            if (isFirst && call.hasExceededTimeLimit()) {
                firstCalls.timedOut(extra);
            }
        } else {
            child.condemn(EndReason.STOPPED, "its call was " + why.name().toLowerCase(Locale.ROOT));
        }
        child.socket.notice(Kind.STOP, out -> out.writeString(why.name()));
    }

    private void relay(Message message) throws IOException, InterruptedException {
        WireReader in = message.body();
        switch (message.kind()) {
            case BEGUN -> begun();
            case RETURNED -> returned();
            case STACK -> call.isAt(child.isAt(OutcomeFrame.readStack(in)));
            case PROGRESS -> call.task().report(new Progress(in.readLong(), in.readLong(), in.readText()));
            case CHECKPOINT -> call.keep(in);
            case PROGRAM -> call.startsProgram(Optional.of(in.readText()).filter(name -> !name.isEmpty()));
            case PROGRAMS_ENDED -> call.programsEnded(in.readVarInt());
            case SHARED -> share(in.readText());
            default -> child.handle(message);
        }
    }

    private void begun() {
        begunNanos = System.nanoTime();
        call.begins(extra);
    }

    private void returned() {
        call.returned();
        if (isFirst && !call.task().cancellation().isRequested()) {
            firstCalls.ended(
                    Duration.ofNanos(System.nanoTime() - begunNanos),
                    call.timeLimit().orElseThrow());
        }
    }

    private void share(String key) throws IOException, InterruptedException {
        try {
            answerShare(
                    key,
                    true,
                    ValueFiles.find(call.task().runtime(), new Shared<>(key)).toString());
        } catch (SharedValueException | CancellationException e) {
            answerShare(key, false, String.valueOf(e.getMessage()));
        }
    }

    private void answerShare(String key, boolean found, String text) throws IOException, InterruptedException {
        child.socket.notice(Kind.SHARED_FILE, out -> {
            out.writeString(key);
            out.writeBoolean(found);
            out.writeString(text);
        });
    }
}
