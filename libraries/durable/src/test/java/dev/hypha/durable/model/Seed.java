package dev.hypha.durable.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.durable.CallState;
import dev.hypha.durable.Durable;
import dev.hypha.durable.Start;
import dev.hypha.testkit.internal.generators.RandomWorkflow;
import dev.hypha.testkit.internal.generators.RandomWorkflow.Instruction;
import dev.hypha.testkit.internal.generators.RandomWorkflow.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;

/// One drawn workflow. It gives the same events to Hypha and to the [Interpreter], and compares their effects.
final class Seed {
    final Interpreter model;

    private final long number;
    private final SplittableRandom random;
    private final RandomWorkflow program;
    private final Map<String, String> ids = new ConcurrentHashMap<>();
    private final List<String> events = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();

    private record Effect(String what, String call, Workflows worker) {}

    Seed(long number) {
        this.number = number;
        this.random = new SplittableRandom(number);
        this.program = RandomWorkflow.draw(String.valueOf(number), random);
        this.model = new Interpreter(program);
    }

    void submit(Durable durable) {
        Start keyed = Start.NOW.limitedBy("seed", program.name());
        durable.submit(program.name(), WorkflowsCalls.run(number, program.name(), 0, ""), keyed);
        durable.submit(program.name() + " next", WorkflowsCalls.act(number, Workflows.NEXT_OF_KEY, false), keyed);
    }

    RandomWorkflow started(String name, String id) {
        ids.put(name, id);
        return program.family()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /// Only a step that was cut off may repeat: as the next effect, and on the next worker.
    synchronized void did(String what, String call, Workflows worker) {
        if (!effects.isEmpty()
                && !effects.getLast().worker.equals(worker)
                && effects.getLast().equals(new Effect(what, call, effects.getLast().worker))) {
            effects.removeLast();
        }
        effects.add(new Effect(what, call, worker));
    }

    void tick() {
        events.add("tick");
        model.tick();
    }

    void drawEvent(Durable durable) {
        int choice = random.nextInt(10);
        if (choice < 2) {
            cancel(durable);
        } else if (!model.frames.isEmpty()) {
            Interpreter.Frame to = model.frames.get(random.nextInt(model.frames.size()));
            if (choice < 6) {
                send(durable, to);
            } else {
                signal(durable, to);
            }
        }
    }

    void cancel(Durable durable) {
        if (model.state == CallState.WAITING || model.state == CallState.FAILED) {
            events.add("cancel");
            assertEquals(model.cancel(), durable.cancel(program.name()), this::toString);
        }
    }

    private void send(Durable durable, Interpreter.Frame to) {
        String key = "m" + random.nextInt(3); // so few that they repeat
        events.add(key + " to " + to.program.name());
        model.send(to, key);
        assertTrue(durable.send(ids.get(to.program.name()), Workflows.TOPIC, key, key), this::toString);
    }

    private void signal(Durable durable, Interpreter.Frame to) {
        to.program.instructions().stream()
                .skip(to.at)
                .filter(each -> each.kind() == Kind.SIGNAL
                        || each.kind() == Kind.FIRST
                        || (each.kind() == Kind.WATCHED_CHILD && each.equals(to.current())))
                .map(Instruction::name)
                .findFirst()
                .ifPresent(name -> {
                    String value = "s" + events.size();
                    events.add(value + " to " + name);
                    assertEquals(
                            model.signal(to, name, value),
                            durable.signal(ids.get(to.program.name()), name, value),
                            this::toString);
                });
    }

    /// Whether all effects so far have happened. It fails at a wrong one.
    synchronized boolean hasCaughtUp() {
        assertEquals(
                model.effects.stream().limit(effects.size()).toList(),
                effects.stream().map(Effect::what).toList(),
                this::toString);
        return effects.size() == model.effects.size();
    }

    @Override
    public synchronized String toString() {
        return "seed " + number + ": " + program.instructions() + " with " + events + " has " + effects.size() + " of "
                + model.effects;
    }
}
