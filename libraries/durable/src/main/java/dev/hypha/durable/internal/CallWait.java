package dev.hypha.durable.internal;

import dev.hypha.durable.CallState;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Answer;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Millis;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.Wake;
import dev.hypha.durable.internal.store.CallRow;
import dev.hypha.durable.internal.store.Queries;
import dev.hypha.durable.internal.store.Waits;
import dev.hypha.durable.internal.worker.Parent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Waits for the end of a call.
record CallWait(Requester requester, long seq, String id) {
    /// Stands in a journal for the outcome of a step, which the store keeps anyway.
    private static final Queries.Ending STEP_ENDED = new Queries.Ending("", true, Optional.empty(), Optional.empty());

    private static final Queries.Ending NOT_ENDED = new Queries.Ending("", false, Optional.empty(), Optional.empty());

    /// Waits on a thread that does not run again.
    Optional<Queries.Ending> await(Optional<Duration> timeout) throws InterruptedException {
        long until = System.nanoTime()
                + Math.clamp(timeout.map(TimeUnit.NANOSECONDS::convert).orElse(Long.MAX_VALUE), 0, Long.MAX_VALUE / 2);
        DurableService service = requester.service();
        try (Watches.Watch watch = service.watches().open(seq, () -> {});
                var _ = service.awaitOwn(id)) {
            while (true) {
                Optional<Queries.Ending> ending = look().or(() -> cancelledInTransaction(timeout.isEmpty()));
                long left = until - System.nanoTime();
                if (ending.isPresent() || left <= 0) {
                    return ending;
                }
                var _ = service.waiting(reason(), () -> watch.await(left));
            }
        }
    }

    private String reason() {
        return "waits for '" + id + "'";
    }

    private Queries.Ending read(String storedId) {
        return requester.service().ask(new Request.ReadEnding(seq, storedId), Queries.Ending.class, requester.askers());
    }

    /// Returns empty if the call has not ended, or the store does not answer.
    private Optional<Queries.Ending> look() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        try {
            return Optional.of(read(id)).filter(Queries.Ending::ended);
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

    /// Nobody else sees that the thread's own transaction has cancelled the call, so the wait would never end.
    private Optional<Queries.Ending> cancelledInTransaction(boolean isEndless) {
        return requester
                .frameworkTransaction(new Request.Cancel(id, OptionalLong.empty()))
                .map(it -> it.store().queries())
                .flatMap(own -> {
                    Optional<CallRow> row = own.row(id).filter(it -> it.seq() == seq);
                    if (row.isEmpty() || (!row.get().cancelled() && row.get().state() != CallState.CANCELLED)) {
                        return Optional.empty();
                    } else if (row.get().state().hasEnded()) {
                        return own.ending(seq, id).map(Queries.OwnedEnding::ending);
                    } else if (isEndless
                            && requester
                                    .service()
                                    .ownStore()
                                    .queries()
                                    .row(id)
                                    .filter(it -> !it.cancelled() && !it.state().hasEnded())
                                    .isPresent()) {
                        throw Errors.wrongState(
                                "'" + id
                                        + "' stops only when the transaction that has cancelled it commits; wait for it afterwards");
                    }
                    return Optional.empty();
                });
    }

    /// Waits in a parent, which gets the same answer in each run.
    Optional<Queries.Ending> awaitIn(Parent parent, boolean isStep, Optional<Duration> timeout)
            throws InterruptedException {
        // The name of the stored answer is a hash of this text, so it is part of the format.
        String subject = (timeout.isPresent() ? "the timed wait for '" : "the wait for '") + id + "'";
        parent.begin(subject);
        if (isStep && timeout.isEmpty()) {
            return Optional.of(awaitAnew(parent, "", timeout));
        }
        String question = parent.journal().question(subject);
        Optional<Answer> known = parent.journal().recall(question);
        Queries.Ending ending =
                known.isPresent() ? known.get().orThrow(Queries.Ending.class) : awaitAnew(parent, question, timeout);
        if (known.isEmpty()) {
            parent.journal()
                    .keep(
                            question,
                            Answer.of(isStep && ending.ended() ? STEP_ENDED : ending),
                            ending.result().isEmpty());
        }
        if (!isStep && ending.failure().isPresent()) {
            parent.journal().failedCalls().answered(seq, question);
        }
        return Optional.of(ending.equals(STEP_ENDED) ? awaitAnew(parent, "", Optional.empty()) : ending)
                .filter(Queries.Ending::ended);
    }

    private Queries.Ending awaitAnew(Parent parent, String question, Optional<Duration> timeout)
            throws InterruptedException {
        boolean mayWait = timeout.map(Duration::isPositive).orElse(true);
        if (mayWait) {
            parent.enterWait(reason());
        }
        try (var _ = requester.service().watches().open(seq, parent.run()::notice);
                var _ = requester.service().awaitIn(parent, id)) {
            while (true) {
                long seen = parent.run().notices();
                Queries.Ending ending = parent.insisting(_ -> Optional.of(evenIfExpired(parent, this::read)));
                ending = ending.ended()
                        ? ending
                        : cancelledInTransaction(timeout.isEmpty()).orElse(NOT_ENDED);
                if (ending.ended() || !mayWait) {
                    return ending;
                }
                long until = Millis.MAX;
                if (timeout.isPresent()) {
                    Waits.Wait deadline = parent.waits().deadline(question, timeout.get());
                    if (deadline.over()) {
                        return ending;
                    }
                    until = deadline.expires();
                }
                parent.journal().storeForAttempt();
                parent.published().store();
                parent.await(reason(), Wake.of(until, List.of(), List.of(), List.of(seq)), seen);
            }
        }
    }

    /// Asks by the call's id, or else by the one under which its submitter keeps it.
    <T> T evenIfExpired(Parent parent, Function<String, T> request) {
        for (String each : List.of(id, Names.keptId(parent.run().claim().run().seq(), seq, id))) {
            try {
                return request.apply(each);
            } catch (DurableException e) {
                if (e.kind() != DurableException.Kind.NOT_FOUND) {
                    throw e;
                }
            }
        }
        throw Errors.unknown(id);
    }
}
