package dev.hypha.durable.internal;

import dev.hypha.Call;
import dev.hypha.Outcome;
import dev.hypha.TaskContext;
import dev.hypha.core.internal.bridge.CallHost;
import dev.hypha.durable.Cron;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.Limit;
import dev.hypha.durable.Start;
import dev.hypha.durable.Submitted;
import dev.hypha.durable.Submitter;
import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.data.Origin;
import dev.hypha.durable.internal.data.Signals;
import dev.hypha.durable.internal.data.Timing;
import dev.hypha.durable.internal.store.Submissions;
import dev.hypha.durable.internal.store.Waits;
import dev.hypha.durable.internal.worker.Run;
import dev.hypha.durable.internal.worker.Steps;
import dev.hypha.security.Permission;
import dev.hypha.spi.UnitNames;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/// The [Durable] of a node.
final class NodeDurable implements Durable {
    private final DurableService service;

    NodeDurable(DurableService service) {
        this.service = service;
    }

    private Requester requester() {
        return Requester.current(service);
    }

    // ---- submitting

    @Override
    public <R> Submitted<R> submit(String id, Call<R> call, Start start) {
        Optional<Submitter> joined = frameworkTransaction();
        if (joined.isPresent()) {
            return joined.get().submit(id, call, start);
        }
        NewCall added = newCall(Names.newId(id), call, start, List.of());
        Requester requester = requester();
        Submissions.Stored stored = requester.ask(new Request.Submit(added), Submissions.Stored.class);
        return handle(requester, added, call, stored, _ -> {});
    }

    @Override
    public boolean signal(String id, String name, Object value) {
        Optional<Submitter> joined = frameworkTransaction();
        return joined.isPresent()
                ? joined.get().signal(id, name, value)
                : operator().signal(id, name, Signals.of(value, name));
    }

    private Optional<Submitter> frameworkTransaction() {
        return service.transactions()
                .flatMap(all -> all.current().map(connection -> new InTransaction(connection, all::afterCommit)));
    }

    @Override
    public Submitter in(Connection connection) {
        return new InTransaction(Objects.requireNonNull(connection, "connection"), _ -> {});
    }

    /// Writes on the application's connection. Whoever has one can write the tables anyway, so the policy is asked
    /// only when the call starts.
    private final class InTransaction implements Submitter {
        private final Connection connection;
        private final Consumer<Runnable> afterCommit;

        InTransaction(Connection connection, Consumer<Runnable> afterCommit) {
            this.connection = connection;
            this.afterCommit = afterCommit;
        }

        @Override
        public <R> Submitted<R> submit(String id, Call<R> call, Start start) {
            Requester requester = requester();
            NewCall added = newCall(Names.newId(id), call, start, List.of())
                    .onBehalfOf(service.rightsOf(requester.askers()).uris());
            Submissions.Stored stored = Submissions.submit(connection, added, service.storeId());
            afterCommit.accept(() -> service.wakeFor(added));
            return handle(requester, added, call, stored, _ -> {});
        }

        @Override
        public boolean signal(String id, String name, Object value) {
            String json = Signals.checked(Signals.of(value, Names.text("the name of a signal", name)), name);
            Waits.Receiver receiver = Waits.receiver(connection, service.storeId(), Desk.storable(id));
            service.rightsOf(requester().askers()).require(Permission.CALL, receiver.function());
            boolean counts = Waits.signal(connection, receiver, name, json);
            afterCommit.accept(service::wakeAll);
            return counts;
        }
    }

    private NewCall newCall(String id, Call<?> call, Start start, List<String> ancestorLanes) {
        CallHost host = service.host();
        return new NewCall(
                id,
                EncodedCall.of(call, ancestorLanes, host),
                Timing.of(start),
                NewCall.laneOf(start),
                new Origin(service.nodeId().name(), List.of(), host.currentTrace()));
    }

    private <R> Submitted<R> handle(
            Requester requester,
            NewCall added,
            Call<R> call,
            Submissions.Stored stored,
            Consumer<Outcome.Failed<R>> onFailure) {
        Optional<EncodedCall> other = stored.earlier()
                .filter(earlier ->
                        !earlier.isSameAs(added.call(), call, service.host().valuesOf(call.function())));
        if (other.isPresent()) {
            CallKind first = other.get().kind();
            throw new DurableException(
                    DurableException.Kind.CONFLICT,
                    "HYP-DUR-003",
                    "the id '" + added.id() + "' already belongs to a call of " + first.function()
                            + (first.functionId() == call.function().id()
                                    ? " with other arguments"
                                    : ", and this one is of " + call.function())
                            + "; choose another id or name of the step, or delete the first call");
        }
        return new StoredCall<>(requester, stored.seq(), added.id(), call, onFailure);
    }

    @Override
    public <R> Optional<Submitted<R>> find(String id, Class<R> type) {
        Requester requester = requester();
        return requester
                .askIfKnown(new Request.Find(id), Submissions.Stored.class)
                .map(stored -> {
                    Call<R> call = FoundFunction.callOf(stored.earlier().orElseThrow(), type, service.host());
                    return new StoredCall<>(requester, stored.seq(), id, call, _ -> {});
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
        Run parent = run("step");
        parent.checkNeedsOf(call);
        Steps steps = parent.steps();
        NewCall added = newCall(steps.idOf(name), pinnedLike(parent, call), start, steps.lanes())
                .onBehalfOf(TaskContext.current().callerIdentities());
        Submissions.Stored stored = steps.submit(name, added);
        if (stored.earlier().isEmpty()) {
            service.wakeFor(added);
        }
        // The policy decides when the step starts, and a denial is its outcome.
        return handle(new Requester(service, List.of()), added, call, stored, it -> steps.sawFail(stored.seq(), it));
    }

    @Override
    public void sleep(String name, Duration duration) throws InterruptedException {
        run("sleep").steps().sleep(name, duration);
    }

    @Override
    public <T> Optional<T> await(String name, Class<T> type, Duration timeout) throws InterruptedException {
        return run("await").steps().await(name, type, timeout);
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
