package dev.hypha.durable.internal;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.Outcome;
import dev.hypha.durable.CallStatus;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.Submitted;
import dev.hypha.durable.internal.data.CheckedBytes;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Results;
import dev.hypha.durable.internal.data.StoredFailure;
import dev.hypha.durable.internal.store.Queries;
import dev.hypha.durable.internal.worker.Parent;
import dev.hypha.spi.ValueCodec;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/// The [Submitted] of a call in the store.
final class StoredCall<R> implements Submitted<R> {
    private final Requester requester;
    private final CallWait end;
    private final Call<R> call;
    private final Optional<Parent> stepOf;

    StoredCall(Requester requester, long seq, String id, Call<R> call, Optional<Parent> stepOf) {
        this.requester = requester;
        this.end = new CallWait(requester, seq, id);
        this.call = call;
        this.stepOf = stepOf;
    }

    @Override
    public String id() {
        return end.id();
    }

    @Override
    public Outcome<R> outcome() throws InterruptedException {
        return await(Optional.empty()).orElseThrow();
    }

    @Override
    public Optional<Outcome<R>> outcome(Duration timeout) throws InterruptedException {
        return await(Optional.of(timeout));
    }

    private Optional<Outcome<R>> await(Optional<Duration> timeout) throws InterruptedException {
        // A cancelled function may wait for its cleanup.
        Optional<Parent> current = requester
                .service()
                .currentParent()
                .filter(it -> stepOf.isPresent()
                        || it.run().isHandedBack()
                        || !it.run().isStopped());
        if (current.isEmpty()) {
            stepOf.ifPresent(parent -> parent.steps().joinedElsewhere());
            return end.await(timeout).map(this::outcomeOf);
        }
        Parent parent = current.get();
        Optional<Queries.Ending> ending = end.awaitIn(parent, current.equals(stepOf), timeout);
        ending.flatMap(Queries.Ending::result).ifPresent(result -> parent.hasRead(result.size()));
        Optional<Outcome<R>> outcome;
        try {
            outcome = ending.map(this::outcomeOf);
        } catch (DurableException e) {
            if (e.kind() != DurableException.Kind.UNUSABLE) {
                throw e;
            }
            throw parent.block(String.valueOf(e.getMessage()));
        }
        if (outcome.orElse(null) instanceof Outcome.Failed<R> failed) {
            if (!current.equals(stepOf)) {
                parent.journal().failedCalls().saw(end.seq(), failed);
            }
            if (failed.failure() instanceof Failure.Cancelled) {
                parent.throwIfCancelled();
            }
        }
        parent.done();
        return outcome;
    }

    @SuppressWarnings("NullAway") // a null result is a value of R where R admits it
    private Outcome<R> outcomeOf(Queries.Ending ending) {
        String id = id();
        ValueCodec values =
                FoundFunction.valuesOf(call.function(), requester.service().host());
        if (ending.failure().isPresent()) {
            Outcome.Failed<R> failed = new Outcome.Failed<>(
                    call.named(call.name().map(name -> id + " " + name).orElse(id.isBlank() ? "durable" : id)),
                    StoredFailure.read(ending.failure().get(), values));
            stepOf.ifPresent(parent -> parent.steps().sawFail(end.seq(), failed));
            return failed;
        }
        CheckedBytes result =
                ending.result().orElseThrow(() -> Errors.damaged("the outcome of '" + id + "' is missing"));
        return new Outcome.Success<>(Results.read(call.function(), id, result, values));
    }

    private <T> T ask(Function<String, Request<T>> request, Class<T> type) {
        Function<String, T> byId = id -> requester.ask(request.apply(id), type);
        return requester
                .service()
                .currentParent()
                .map(parent -> end.evenIfExpired(parent, byId))
                .orElseGet(() -> byId.apply(id()));
    }

    @Override
    public CallStatus status() {
        return ask(id -> new Request.Status(id, OptionalLong.of(end.seq())), CallStatus.class);
    }

    @Override
    public boolean cancel() {
        boolean cancelled = ask(id -> new Request.Cancel(id, OptionalLong.of(end.seq())), Boolean.class);
        requester.service().watches().ended(end.seq());
        return cancelled;
    }

    @Override
    public void retry() {
        var _ = ask(id -> new Request.Retry(id, OptionalLong.of(end.seq())), Boolean.class);
    }

    @Override
    public String toString() {
        return "durable call '" + id() + "' of " + call.function().name();
    }
}
