package dev.hypha.durable.internal;

import dev.hypha.Call;
import dev.hypha.durable.Cron;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.Event;
import dev.hypha.durable.Limit;
import dev.hypha.durable.Message;
import dev.hypha.durable.Start;
import dev.hypha.durable.Submitted;
import dev.hypha.durable.Submitter;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.KeptOptions;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.data.OptionNote;
import dev.hypha.durable.internal.data.Signals;
import dev.hypha.durable.internal.store.Submissions;
import dev.hypha.durable.internal.worker.Parent;
import dev.hypha.durable.internal.worker.ParentWaits;
import dev.hypha.durable.internal.worker.Run;
import dev.hypha.durable.internal.worker.Steps;
import dev.hypha.spi.UnitNames;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;

/// The [Durable] of a node.
final class NodeDurable implements Durable {
    private final DurableService service;
    private final NodeSubmitter submitter;

    NodeDurable(DurableService service) {
        this.service = service;
        this.submitter = new NodeSubmitter(service, Optional.empty());
    }

    private Requester requester() {
        return Requester.current(service);
    }

    @Override
    public <R> Submitted<R> submit(String id, Call<R> call, Start start) {
        return submitter.submit(id, call, start);
    }

    @Override
    public boolean signal(String id, String name, Object value) {
        return submitter.signal(id, name, value);
    }

    @Override
    public boolean send(String id, String topic, String key, Object value) {
        return submitter.send(id, topic, key, value);
    }

    @Override
    public boolean sendOrStart(String id, String topic, String key, Object value, Call<?> call, Start start) {
        return submitter.sendOrStart(id, topic, key, value, call, start);
    }

    @Override
    public <R> Optional<R> ask(String id, String topic, String key, Object value, Class<R> type, Duration timeout)
            throws InterruptedException {
        return operator()
                .ask(id, topic, key, Signals.stored(value, Signals.named(topic)), timeout)
                .map(json -> Signals.read(json, type, "the reply to '" + key + "'"));
    }

    @Override
    public <T> Optional<T> query(String id, String name, Class<T> type) {
        Request.Published found =
                requester().ask(new Request.ReadPublished(id, Optional.of(name)), Request.Published.class);
        return Optional.ofNullable(found.values().get(name))
                .map(json -> Signals.read(json, type, "the published value '" + name + "'"));
    }

    @Override
    public boolean reschedule(String id, Start start) {
        return submitter.reschedule(id, start);
    }

    @Override
    public boolean cancel(String id) {
        return submitter.cancel(id);
    }

    @Override
    public Submitter in(Connection connection) {
        return new NodeSubmitter(service, Optional.of(Objects.requireNonNull(connection, "connection")));
    }

    @Override
    public <R> Optional<Submitted<R>> find(String id, Class<R> type) {
        Requester requester = requester();
        return requester
                .askIfKnown(new Request.Find(id), Submissions.Stored.class)
                .map(stored -> {
                    Call<R> call = FoundFunction.callOf(stored.earlier().orElseThrow(), type, service.host());
                    return new StoredCall<>(requester, stored.seq(), id, call, Optional.empty());
                });
    }

    @Override
    public void limit(String name, Limit limit) {
        var _ = requester().ask(new Request.DefineLimit(name, limit), Boolean.class);
    }

    @Override
    public void schedule(String name, Cron cron, Call<?> call) {
        EncodedCall encoded = EncodedCall.of(call, List.of(), service.host());
        var _ = requester().ask(new Request.DefineSchedule(name, cron, encoded), Boolean.class);
    }

    @Override
    public boolean unschedule(String name) {
        return requester().ask(new Request.Unschedule(name), Boolean.class);
    }

    @Override
    public DurableOperator operator() {
        return new NodeOperator(service, List.of());
    }

    // ---- inside a durable call

    private Run run(String method) {
        return service.currentRun()
                .orElseThrow(() -> new DurableException(
                        DurableException.Kind.INVALID,
                        "HYP-DUR-012",
                        "Durable." + method + " only works on the thread of a durable call; start the function with"
                                + " submit or step instead of spawn"));
    }

    @Override
    public <R> Submitted<R> step(String name, Call<R> call, Start start) throws InterruptedException {
        Parent parent = run("step").parent();
        Steps steps = parent.steps();
        NewCall added = below(parent.run(), steps.idOf(name), call, start, steps.lanes());
        Submissions.Stored stored = steps.submit(name, call, added, watchFor(parent.run()));
        if (stored.earlier().isEmpty()) {
            service.wakeFor(added);
        }
        Optional<String> other;
        try {
            other = stored.earlier().flatMap(earlier -> submitter.difference(earlier, added.call(), call, true));
        } catch (DurableException e) {
            throw parent.block("the step '" + name + "' cannot be compared: " + e.getMessage());
        }
        if (other.isPresent()) {
            throw parent.block("the step '" + name + "' is stored as " + other.get()
                    + ". Deploy code that makes the same call there; under a new name, the step would run again");
        }
        parent.done();
        return new StoredCall<>(new Requester(service, List.of()), stored.seq(), added.id(), call, Optional.of(parent));
    }

    /// The policy decides when such a call starts, and a denial is its outcome.
    private NewCall below(Run parent, String id, Call<?> call, Start start, List<String> lanes) {
        return submitter
                .newCall(id, pinnedLike(parent, call), start, lanes)
                .ownedBy(parent.claim().ownership().owner());
    }

    @Override
    public void compensate(String name, Call<?> call) throws InterruptedException {
        Run run = run("compensate");
        run.parent()
                .steps()
                .compensate(
                        name,
                        below(run, Names.compensationId(run.claim().run().seq(), name), call, Start.NOW, List.of()));
    }

    @Override
    public void withdrawCompensation(String name) throws InterruptedException {
        run("withdrawCompensation").parent().steps().withdraw(name);
    }

    @Override
    public boolean patched(String name) throws InterruptedException {
        return run("patched").parent().patched(name);
    }

    @Override
    public Instant now(String name) {
        return run("now").parent().storedValues().now(name);
    }

    @Override
    public Random random(String name) {
        return run("random").parent().storedValues().random(name);
    }

    @Override
    public void publish(String name, Object value) throws InterruptedException {
        run("publish").parent().published().publish(name, value);
    }

    @Override
    public <R> R continueAsNew(Call<R> next) throws InterruptedException {
        Run run = run("continueAsNew");
        EncodedCall current = run.claim().call();
        Call<R> pinned = pinnedLike(run, next);
        boolean keepsOptions = run.context().rules().keepsOptions();
        EncodedCall encoded = OptionNote.passOn(
                current,
                keepsOptions
                        ? KeptOptions.withAll(pinned, current, service.host())
                        : KeptOptions.withRetries(pinned, current, service.host()));
        // Rights go by the name, and those who wait have the type of the result.
        if (!encoded.hasNameOf(current)
                || !NodeSubmitter.resultOf(next.function())
                        .equals(NodeSubmitter.resultOf(run.call().function()))) {
            throw Errors.badValue("'" + run.claim().id() + "' cannot continue as " + next.function()
                    + "; give a call of " + current.kind().function() + " with the same type of result");
        }
        boolean keepsPlacement = keepsOptions && KeptOptions.keepsChoiceOfNodes(next, current);
        throw run.parent().steps().continueAsNew(encoded, keepsPlacement, watchFor(run));
    }

    private Steps.Watch watchFor(Run run) {
        return seq -> service.watches().open(seq, run::notice)::close;
    }

    @Override
    public <T> Optional<Message<T>> nextMessage(String name, String topic, Class<T> type, Duration timeout)
            throws InterruptedException {
        return run("nextMessage").parent().waits().nextMessage(name, topic, type, timeout);
    }

    @Override
    public boolean closeInbox() throws InterruptedException {
        return run("closeInbox").parent().waits().closeInbox();
    }

    @Override
    public void refuseCancel() throws InterruptedException {
        run("refuseCancel").parent().steps().refuseCancel();
    }

    @Override
    public void sleep(String name, Duration duration) throws InterruptedException {
        run("sleep").parent().waits().sleep(name, duration);
    }

    @Override
    public <T> Optional<T> await(String name, Class<T> type, Duration timeout) throws InterruptedException {
        return run("await").parent().waits().await(name, Optional.empty(), type, timeout);
    }

    @Override
    public <T> Optional<T> receive(String name, String topic, Class<T> type, Duration timeout)
            throws InterruptedException {
        return run("receive").parent().waits().await(name, Optional.of(topic), type, timeout);
    }

    @Override
    public Optional<Event> awaitFirst(String name, Duration timeout, Event... events) throws InterruptedException {
        Run run = run("awaitFirst");
        ParentWaits waits = run.parent().waits();
        List<Watches.Watch> steps = waits.stepsAmong(List.of(events)).stream()
                .map(seq -> service.watches().open(seq, run::notice))
                .toList();
        try {
            return waits.awaitFirst(name, timeout, List.of(events));
        } finally {
            steps.forEach(Watches.Watch::close);
        }
    }

    @Override
    public String idempotencyKey() {
        try {
            return run("idempotencyKey").parent().steps().idempotencyKey();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Errors.unavailable("the call was stopped while it read its key");
        }
    }

    @Override
    public String id() {
        return run("id").claim().id();
    }

    @Override
    public Instant due() {
        return Instant.ofEpochMilli(run("due").claim().due());
    }

    @Override
    public long token() {
        return run("token").claim().run().token();
    }

    /// Gives a step of the same unit the version to which its parent is pinned.
    private <R> Call<R> pinnedLike(Run parent, Call<R> step) {
        String pinned = parent.claim().call().kind().unit();
        Optional<String> unit = step.unit().or(() -> service.host().unitOf(step.function()));
        return unit.equals(Optional.of(UnitNames.nameOf(pinned))) ? step.in(pinned) : step;
    }
}
