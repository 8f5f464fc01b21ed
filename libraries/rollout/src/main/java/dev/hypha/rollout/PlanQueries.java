package dev.hypha.rollout;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Subscription;
import dev.hypha.rollout.internal.EventFeed;
import dev.hypha.rollout.internal.PlanAnswer;
import dev.hypha.rollout.internal.PlanQuery;
import dev.hypha.rollout.internal.PlanRequest;
import dev.hypha.rollout.internal.PlanStore;
import dev.hypha.rollout.internal.Texts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Answers the queries of a program. The registers have the plans of all owners, so a client that may not see all of
/// them asks a worker.
record PlanQueries(DistributedRuntime runtime, PlanStore planStore, PlanRequest.Sender sender) {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    <T> T ask(PlanQuery.Kind kind, String plan, Class<T> result) throws InterruptedException {
        return ask(kind, plan, 0, result);
    }

    <T> T ask(PlanQuery.Kind kind, String plan, long after, Class<T> result) throws InterruptedException {
        return ask(new PlanQuery(1, kind, plan, after, sender), new PlanGuard(runtime, sender), result);
    }

    Optional<NodeId> lastDriver() throws InterruptedException {
        return Stream.of(new PlanQueries(runtime, planStore, new PlanRequest.Sender(Optional.empty(), sender.timeout()))
                        .ask(PlanQuery.Kind.DRIVER, "", String[].class))
                .map(NodeId::new)
                .findAny();
    }

    Subscription watchEvents(String plan, long after, Consumer<RolloutEvent> listener, PollingWatches polling) {
        return new EventWatch<>(
                        EventFeed.ofTasks(planStore, plan + "/"),
                        source(PlanQuery.Kind.EVENTS, plan, RolloutEvent[].class, RolloutEvent::position),
                        after,
                        listener,
                        polling)
                .start();
    }

    Subscription watchPlanEvents(String plan, long after, Consumer<PlanEvent> listener, PollingWatches polling) {
        return new EventWatch<>(
                        EventFeed.ofPlans(planStore, plan + "/"),
                        source(PlanQuery.Kind.PLAN_EVENTS, plan, PlanEvent[].class, PlanEvent::position),
                        after,
                        listener,
                        polling)
                .start();
    }

    private <E> EventWatch.Source<E> source(
            PlanQuery.Kind kind, String plan, Class<E[]> type, ToLongFunction<E> position) {
        PlanGuard guard = new PlanGuard(runtime, sender); // the watch's own thread has no callers
        return new EventWatch.Source<>() {
            @Override
            public String plan() {
                return plan;
            }

            @Override
            public boolean mayWatchRegisters() throws InterruptedException {
                // The registers are asked first, so that the watch learns of the end of its runtime.
                return planStore.isWatchable() && (runtime.self().runsCalls() ? guard.seesAll() : isForItself());
            }

            @Override
            public List<E> after(long known) throws InterruptedException {
                return List.of(ask(new PlanQuery(1, kind, plan, known, sender), guard, type));
            }

            @Override
            public long positionOf(E event) {
                return position.applyAsLong(event);
            }
        };
    }

    private boolean isForItself() {
        return sender.user().isEmpty();
    }

    private <T> T ask(PlanQuery query, PlanGuard guard, Class<T> result) throws InterruptedException {
        QueryDesk here = new QueryDesk(planStore, guard);
        if (runtime.self().runsCalls() || (isForItself() && planStore.isReadable())) {
            return result.cast(here.answer(query));
        }
        Call<String> call = SubmissionCalls.queryHere(Texts.json(query))
                .within(sender.timeout().orElse(DEFAULT_TIMEOUT).multipliedBy(2));
        List<NodeId> workers = Submission.activeWorkers(runtime);
        Optional<String> trouble = Optional.of("none is connected").filter(_ -> workers.isEmpty());
        for (NodeId worker : workers) {
            try {
                String answer =
                        runtime.spawn(call.on(Submission.onlyOn(worker))).join();
                return Texts.read(Texts.read(answer, PlanAnswer.class).orThrow(), result);
            } catch (CallFailedException e) {
                if (!Submission.isNotServed(e.failure())) {
                    trouble = Optional.of(e.failure().message());
                }
            }
        }
        // A client cannot tell what its user may see. But orders must reach a plan also beside older workers.
        if (!isForItself() && query.kind() != PlanQuery.Kind.FIND) {
            throw unanswered(trouble.orElse(
                    "upgrade them, and let this client call " + call.function().name()));
        }
        try {
            return result.cast(here.answer(query)); // a policy without a version allows the registers
        } catch (CoordinationException e) {
            throw e.kind() == CoordinationException.Kind.DENIED && trouble.isPresent() ? unanswered(trouble.get()) : e;
        }
    }

    private static CoordinationException unanswered(String why) {
        return new CoordinationException(
                CoordinationException.Kind.UNAVAILABLE, "no worker has answered a query about plans: " + why);
    }
}
