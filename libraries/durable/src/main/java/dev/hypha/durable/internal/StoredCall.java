package dev.hypha.durable.internal;

import dev.hypha.Call;
import dev.hypha.Outcome;
import dev.hypha.durable.CallStatus;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.Submitted;
import dev.hypha.durable.internal.data.CheckedBytes;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Results;
import dev.hypha.durable.internal.data.StoredFailure;
import dev.hypha.durable.internal.store.Queries;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// The [Submitted] of a call in the store.
final class StoredCall<R> implements Submitted<R> {
    private final Requester requester;
    private final long seq;
    private final String id;
    private final Call<R> call;
    private final Consumer<Outcome.Failed<R>> onFailure;

    /// @param onFailure receives each failure that is returned
    StoredCall(Requester requester, long seq, String id, Call<R> call, Consumer<Outcome.Failed<R>> onFailure) {
        this.requester = requester;
        this.seq = seq;
        this.id = id;
        this.call = call;
        this.onFailure = onFailure;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public Outcome<R> outcome() throws InterruptedException {
        return await(Long.MAX_VALUE / 2).orElseThrow();
    }

    @Override
    public Optional<Outcome<R>> outcome(Duration timeout) throws InterruptedException {
        return await(Math.clamp(TimeUnit.NANOSECONDS.convert(timeout), 0, Long.MAX_VALUE / 2));
    }

    private Optional<Outcome<R>> await(long nanos) throws InterruptedException {
        long until = System.nanoTime() + nanos;
        DurableService service = requester.service();
        try (Watches.Watch watch = service.watches().open(seq)) {
            while (true) {
                Optional<Queries.Ending> ending = look();
                long left = until - System.nanoTime();
                if (ending.isPresent() || left <= 0) {
                    return ending.map(this::outcomeOf);
                }
                var _ = service.waiting("waits for '" + id + "'", () -> watch.await(left));
            }
        }
    }

    /// Returns empty if the call has not ended, or the store does not answer.
    private Optional<Queries.Ending> look() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        try {
            return Optional.of(requester.ask(new Request.ReadEnding(seq, id), Queries.Ending.class))
                    .filter(Queries.Ending::ended);
        } catch (DurableException e) {
            // A durable call must not fail for a fault of the store's set-up.
            boolean insists = e.kind() == DurableException.Kind.UNUSABLE
                    && requester.service().currentRun().isPresent();
            if (!insists && !Watches.isPassing(e)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    @SuppressWarnings("NullAway") // a null result is a value of R where R admits it
    private Outcome<R> outcomeOf(Queries.Ending ending) {
        if (ending.failure().isPresent()) {
            Outcome.Failed<R> failed = new Outcome.Failed<>(
                    call.named(call.name().map(name -> id + " " + name).orElse(id.isBlank() ? "durable" : id)),
                    StoredFailure.read(ending.failure().get()));
            onFailure.accept(failed);
            return failed;
        }
        CheckedBytes result =
                ending.result().orElseThrow(() -> Errors.damaged("the outcome of '" + id + "' is missing"));
        return new Outcome.Success<>(Results.read(
                call.function(), id, result, requester.service().host().valuesOf(call.function())));
    }

    @Override
    public CallStatus status() {
        return requester.ask(new Request.Status(id), CallStatus.class);
    }

    @Override
    public boolean cancel() {
        boolean cancelled = requester.ask(new Request.Cancel(id), Boolean.class);
        requester.service().watches().ended(seq);
        return cancelled;
    }

    @Override
    public void retry() {
        var _ = requester.ask(new Request.Retry(id), Boolean.class);
    }

    @Override
    public String toString() {
        return "durable call '" + id + "' of " + call.function().name();
    }
}
