package dev.hypha.core.internal.bridge;

import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Progress;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.OutcomeKind;
import dev.hypha.spi.TraceContext;
import dev.hypha.spi.internal.TimedCall;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Follows the attempts of one call of a [Batch]. Thread safe.
public final class BatchCall {
    private static final int MESSAGE_CHARS_MAX = 400;
    private static final ScopedValue<BatchCall> SPAWNING = ScopedValue.newInstance();

    private final Batch batch;
    private final String function;
    private final Supplier<String> name;

    /// The one that the node has spawned, which a scope may wrap.
    private volatile @Nullable JoinHandle<?> handle;

    private volatile BooleanSupplier waitsToStart = () -> true;
    private volatile Optional<NodeId> worker = Optional.empty();
    private volatile int attempts;
    private volatile long placedNanos;

    BatchCall(Batch batch, String function, Supplier<String> name) {
        this.batch = batch;
        this.function = function;
        this.name = name;
    }

    /// Spawns the call. The node's [BatchBoard] hears of it on this thread.
    public <H extends JoinHandle<?>> H spawn(Supplier<H> spawning, Predicate<H> waits) {
        try {
            H spawned = ScopedValue.where(SPAWNING, this).call(spawning::get);
            handle = Objects.requireNonNullElse(handle, spawned);
            waitsToStart = () -> waits.test(spawned);
            return spawned;
        } catch (RuntimeException e) {
            batch.closed(this);
            throw e;
        }
    }

    /// The runtime may spawn calls of its own on the way, such as for remembered results.
    static CallListener listenerOf(JoinHandle<?> spawned) {
        @Nullable BatchCall call = SPAWNING.isBound() ? SPAWNING.get() : null;
        if (call == null
                || call.handle != null
                || !call.function.equals(spawned.call().function().name())) {
            return CallListener.NONE;
        }
        call.handle = spawned;
        call.batch.opened(call);
        return call.new Listener();
    }

    private final class Listener implements CallListener {
        @Override
        public Optional<TraceContext> placed(NodeId node, int attempt) {
            worker = Optional.of(node);
            attempts = attempt;
            placedNanos = System.nanoTime();
            return Optional.empty();
        }

        @Override
        public void retried(Failure why) {
            batch.repeated();
        }

        @Override
        public void ended(OutcomeKind kind, Optional<Failure> failure) {
            batch.closed(BatchCall.this);
            if (failure.isEmpty()) {
                batch.succeeded(run(ran(), Progress.NONE, Optional.empty()));
            } else if (!batch.isStep()) {
                fail(failure.get(), 1);
            } else if (MissingInput.isCauseOf(failure.get())) { // its pipeline spawns it again
                batch.repeated();
            }
        }
    }

    /// Lists the input as failed. A step calls this, as only it knows whether it will spawn the call again.
    ///
    /// @param inputs how many the call has got, which is more than one for a chunk
    public void fail(Failure failure, int inputs) {
        if (failure instanceof Failure.Cancelled) {
            batch.cancelled(inputs); // not listed, as the hundreds that a failure cancels would hide it
            return;
        }
        String message = failure.message();
        String beginning =
                message.length() > MESSAGE_CHARS_MAX ? message.substring(0, MESSAGE_CHARS_MAX) + " ..." : message;
        batch.failed(run(Duration.ZERO, Progress.NONE, Optional.of(beginning)));
    }

    /// Takes back [#fail], because the input gets another call.
    public void repeat() {
        batch.unlist(spawned().id());
    }

    boolean runs() {
        return worker.isPresent() && !waitsToStart.getAsBoolean();
    }

    /// Only for a call that [#runs].
    InputRun now() {
        return run(ran(), spawned().progress(), Optional.empty());
    }

    /// The handle of a scope that speculates is not timed, so its time includes the queue of its worker.
    private Duration ran() {
        if (worker.isEmpty()) {
            return Duration.ZERO;
        }
        return Duration.ofNanos(
                spawned() instanceof TimedCall timed ? timed.nanosSinceStart() : System.nanoTime() - placedNanos);
    }

    private InputRun run(Duration ran, Progress progress, Optional<String> failure) {
        return new InputRun(spawned().id(), name, worker, attempts, ran, progress, failure);
    }

    private JoinHandle<?> spawned() {
        return Objects.requireNonNull(handle);
    }
}
