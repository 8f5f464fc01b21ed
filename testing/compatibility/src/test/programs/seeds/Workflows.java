package seeds;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.compatibility.WorkflowInput;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.Event;
import dev.hypha.durable.Limit;
import dev.hypha.durable.Submitted;
import dev.hypha.local.LocalRuntime;
import dev.hypha.testkit.internal.generators.RandomWorkflow.Instruction;
import dev.hypha.testkit.internal.generators.RandomWorkflow.Kind;
import java.lang.invoke.MethodHandles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Runs one drawn workflow at a time, on SQLite.
public final class Workflows {
    private static final Duration FOR_EVER = ofDays(999);

    /// The option with which a workflow repeats its refusal of cancels after it has continued as new.
    private static final String REFUSE_AGAIN = "refuse-again";

    /// By whether waiting workflows leave memory, and by the option, with which a seed runs a second time.
    private static final Map<String, Durable> STORES = new HashMap<>();

    private static volatile WorkflowRun current;
    private static volatile boolean refusesAgain;

    static String run(WorkflowInput input, String option, Path work) throws InterruptedException {
        refusesAgain = option.equals(REFUSE_AGAIN);
        Durable durable = STORES.computeIfAbsent("unloads-" + input.unloads() + option, name -> {
            DurableOptions options = DurableOptions.sqlite(work.resolve(name + ".db"));
            Durable started = Durable.start(LocalRuntime.start(), input.unloads() ? options.waitingBytes(0) : options);
            started.limit(WorkflowRun.LIMIT, Limit.running(1));
            return started;
        });
        current = new WorkflowRun(input, durable);
        return current.result();
    }

    @DistributedFunction(idempotent = true)
    static void act(String doer, String effect, boolean fails) {
        current.did(doer, effect);
        if (fails) {
            throw new IllegalStateException("as drawn");
        }
    }

    @DistributedFunction(idempotent = true)
    static void undo(String workflow, String name) {
        current.did("compensations of " + workflow, "undo " + name);
        current.settles(List.of(name));
    }

    @DistributedFunction(idempotent = true)
    static String follow(String name, int from, String seenBefore) throws InterruptedException {
        Durable durable = Durable.current();
        WorkflowRun run = current;
        List<Instruction> instructions = run.started(name, durable.id());
        StringBuilder seen = new StringBuilder(seenBefore);
        Deque<String> compensations = new ArrayDeque<>();
        if (refusesAgain && instructions.stream().limit(from).anyMatch(it -> it.kind() == Kind.REFUSE_CANCEL)) {
            durable.refuseCancel();
        }
        for (int at = from; at < instructions.size(); at++) {
            Instruction it = instructions.get(at);
            String own = it.name();
            if (run.cancelsAt(name, own)) {
                durable.await(WorkflowRun.GO_ON, String.class, FOR_EVER);
            }
            Duration time = run.reached(name, own) ? FOR_EVER : ofMillis(1);
            Call<Void> step = WorkflowsCalls.act(WorkflowRun.STEPS, own + seen, false);
            Call<String> child = WorkflowsCalls.follow(own, 0, "");
            switch (it.kind()) {
                case STEP -> durable.step(own, step).join();
                case FAILING_STEP ->
                    durable.step(own, WorkflowsCalls.act(WorkflowRun.STEPS, own, true))
                            .join();
                case SLEEP -> durable.sleep(own, time);
                case SIGNAL ->
                    seen.append(' ')
                            .append(durable.await(own, String.class, time).orElse("-"));
                case MESSAGE ->
                    seen.append(' ')
                            .append(durable.receive(own, WorkflowRun.TOPIC, String.class, time)
                                    .orElse("-"));
                case FIRST ->
                    seen.append(' ')
                            .append(durable.awaitFirst(own, time, Event.signal(own), Event.message(WorkflowRun.TOPIC))
                                    .map(Event::name)
                                    .orElse("-"));
                case COMPENSATE -> compensate(name, own, compensations);
                case WITHDRAW -> {
                    if (!compensations.isEmpty()) {
                        run.settles(List.of(compensations.element()));
                        callNewer("withdrawCompensation", compensations.pop());
                    }
                }
                case REFUSE_CANCEL -> {
                    durable.refuseCancel();
                    run.refuses(name);
                }
                case PATCH -> {
                    if ((boolean) callNewer("patched", own)) {
                        durable.step(own, step).join();
                    }
                }
                case CONTINUE_AS_NEW -> {
                    run.settles(compensations);
                    callNewer("continueAsNew", WorkflowsCalls.follow(name, at + 1, seen.toString()));
                }
                case CHILD -> seen.append(durable.step(own, child).join());
                case CAUGHT_CHILD -> {
                    try {
                        seen.append(durable.step(own, child).join());
                    } catch (CallFailedException e) {
                        seen.append(" caught");
                    }
                }
                case WATCHED_CHILD -> {
                    Submitted<String> watched = durable.step(own, child);
                    if (durable.awaitFirst(own, FOR_EVER, Event.signal(own), Event.step(own))
                            .equals(Optional.of(Event.signal(own)))) {
                        compensate(name, own, compensations);
                        run.hasHandledSignal(own);
                    }
                    seen.append(watched.join());
                }
            }
            run.passed(own);
        }
        durable.step("end", WorkflowsCalls.act(WorkflowRun.STEPS, name + " ends" + seen, false))
                .join();
        run.settles(compensations);
        return seen.toString();
    }

    private static void compensate(String workflow, String name, Deque<String> names) throws InterruptedException {
        Durable.current().compensate(name, WorkflowsCalls.undo(workflow, name));
        current.stores(name);
        names.push(name);
    }

    /// Calls a method that not all releases have, and lets all that it throws escape as it is.
    @SuppressWarnings("unchecked")
    private static <E extends Throwable> Object callNewer(String method, Object argument) throws E {
        try {
            return MethodHandles.publicLookup()
                    .unreflect(Stream.of(Durable.class.getMethods())
                            .filter(each -> each.getName().equals(method))
                            .findFirst()
                            .orElseThrow())
                    .invoke(Durable.current(), argument);
        } catch (Throwable e) {
            throw (E) e;
        }
    }
}
