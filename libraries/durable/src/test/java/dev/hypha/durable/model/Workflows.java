package dev.hypha.durable.model;

import static java.time.Duration.ofDays;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.Durable;
import dev.hypha.durable.Event;
import dev.hypha.durable.Submitted;
import dev.hypha.testkit.internal.generators.RandomWorkflow.Instruction;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Runs programs as real workflows. Each worker has its own instance.
public final class Workflows {
    static final String TOPIC = "topic";
    static final String NEXT_OF_KEY = "the next call of the key";
    static final String UNDO = "model.undo";
    static final Duration TICK = ofDays(2);

    private final Map<Long, Seed> seeds;
    private final int release;
    private boolean isDead;

    Workflows(Map<Long, Seed> seeds, int release) {
        this.seeds = seeds;
        this.release = release;
    }

    /// The threads of a killed runtime live on for a moment, unlike those of a process.
    synchronized void die() {
        isDead = true;
    }

    @DistributedFunction(name = "model.act", idempotent = true)
    public synchronized void act(long seed, String effect, boolean fails) {
        if (!isDead) {
            seeds.get(seed).did(effect, Durable.current().id(), this);
        }
        if (fails) {
            throw new IllegalStateException("as drawn");
        }
    }

    @DistributedFunction(name = UNDO, idempotent = true)
    public void undo(long seed, String name) {
        act(seed, "undo " + name, false);
    }

    @DistributedFunction(name = "model.run", idempotent = true)
    public String run(long seed, String name, int from, String seenBefore) throws InterruptedException {
        Durable durable = Durable.current();
        List<Instruction> instructions =
                seeds.get(seed).started(name, durable.id()).instructions();
        StringBuilder seen = new StringBuilder(seenBefore);
        Consumer<String> see = value -> seen.append(' ').append(value);
        Deque<String> compensations = new ArrayDeque<>();
        for (int at = from; at < instructions.size(); at++) {
            Instruction it = instructions.get(at);
            String own = it.name();
            Duration time = TICK.multipliedBy(it.number()).minusDays(1);
            Call<Void> step = WorkflowsCalls.act(seed, own + seen, false);
            Call<String> child = WorkflowsCalls.run(seed, own, 0, "");
            switch (it.kind()) {
                case STEP -> durable.step(own, step).join();
                case FAILING_STEP ->
                    durable.step(own, WorkflowsCalls.act(seed, own, true)).join();
                case SLEEP -> durable.sleep(own, time);
                case SIGNAL -> durable.await(own, String.class, time).ifPresent(see);
                case MESSAGE -> durable.receive(own, TOPIC, String.class, time).ifPresent(see);
                case FIRST ->
                    durable.awaitFirst(own, time, Event.signal(own), Event.message(TOPIC))
                            .map(Event::name)
                            .ifPresent(see);
                case COMPENSATE -> compensate(seed, own, compensations);
                case WITHDRAW -> {
                    if (!compensations.isEmpty()) {
                        durable.withdrawCompensation(compensations.pop());
                    }
                }
                case REFUSE_CANCEL -> durable.refuseCancel();
                case PATCH -> {
                    if (release >= it.number() && durable.patched(own)) {
                        durable.step(own, step).join();
                    }
                }
                case CONTINUE_AS_NEW -> durable.continueAsNew(WorkflowsCalls.run(seed, name, at + 1, seen.toString()));
                case CHILD -> seen.append(durable.step(own, child).join());
                case CAUGHT_CHILD -> {
                    try {
                        seen.append(durable.step(own, child).join());
                    } catch (CallFailedException e) {
                        durable.sleep(own, time);
                    }
                }
                case WATCHED_CHILD -> {
                    Submitted<String> watched = durable.step(own, child);
                    if (durable.awaitFirst(own, ofDays(999), Event.signal(own), Event.step(own))
                            .equals(Optional.of(Event.signal(own)))) {
                        compensate(seed, own, compensations);
                    }
                    seen.append(watched.join());
                }
            }
        }
        durable.step("end", WorkflowsCalls.act(seed, name + " ends" + seen, false))
                .join();
        return seen.toString();
    }

    private static void compensate(long seed, String name, Deque<String> names) throws InterruptedException {
        Durable.current().compensate(name, WorkflowsCalls.undo(seed, name));
        names.push(name);
    }
}
