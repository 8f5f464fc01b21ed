package dev.hypha.durable.model;

import dev.hypha.durable.CallState;
import dev.hypha.testkit.internal.generators.RandomWorkflow;
import dev.hypha.testkit.internal.generators.RandomWorkflow.Instruction;
import dev.hypha.testkit.internal.generators.RandomWorkflow.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/// What a [RandomWorkflow] must do: a stack in memory, which knows no store, no replay and no worker.
final class Interpreter {
    final List<String> effects = new ArrayList<>();

    /// The workflows that have not ended, the outermost first.
    final List<Frame> frames = new ArrayList<>();

    CallState state = CallState.WAITING;
    int release;

    /// Those of all frames, the oldest first.
    private final List<Map.Entry<Frame, String>> compensations = new ArrayList<>();

    private int ticks;

    static final class Frame {
        final RandomWorkflow program;
        int at;

        /// The signals and unread messages with their values, in the order of their arrival.
        private final List<Map.Entry<String, String>> inbox = new ArrayList<>();

        private final Set<String> keys = new HashSet<>();
        private String seen = "";
        private OptionalInt until = OptionalInt.empty();
        private boolean refusesCancel;

        Frame(RandomWorkflow program) {
            this.program = program;
        }

        Instruction current() {
            return program.instructions().get(at);
        }

        Optional<Map.Entry<String, String>> firstOf(String... names) {
            return inbox.stream()
                    .filter(each -> List.of(names).contains(each.getKey()))
                    .findFirst();
        }
    }

    Interpreter(RandomWorkflow program) {
        frames.add(new Frame(program));
        run();
    }

    void tick() {
        ticks++;
        run();
    }

    boolean signal(Frame to, String name, String value) {
        if (to.firstOf(name).isPresent()) {
            return false;
        }
        to.inbox.add(Map.entry(name, value));
        if (to.current().kind() == Kind.WATCHED_CHILD && to.current().name().equals(name)) {
            compensations.add(Map.entry(to, name));
        }
        run();
        return true;
    }

    void send(Frame to, String key) {
        if (to.keys.add(key)) {
            to.inbox.add(Map.entry(Workflows.TOPIC, key));
            run();
        }
    }

    boolean cancel() {
        if (state == CallState.SUCCEEDED
                || state == CallState.CANCELLED
                || frames.stream().anyMatch(each -> each.refusesCancel)) {
            return false;
        }
        frames.clear();
        undoEnded();
        end(CallState.CANCELLED);
        return true;
    }

    /// The last operations before the workflows rest, as their histories name them.
    Stream<String> awaitedEntries() {
        return Stream.concat(
                compensations.stream().map(each -> "compensation " + each.getValue()),
                frames.reversed().stream().limit(1).map(Frame::current).map(it -> switch (it.kind()) {
                    case SIGNAL, MESSAGE -> "signal " + it.name();
                    case FIRST -> "first " + it.name();
                    default -> "sleep " + it.name();
                }));
    }

    private void end(CallState outcome) {
        state = outcome;
        if (outcome != CallState.FAILED) {
            effects.add(Workflows.NEXT_OF_KEY);
        }
    }

    private void undoEnded() {
        compensations.reversed().stream()
                .filter(each -> !frames.contains(each.getKey()))
                .forEach(each -> effects.add("undo " + each.getValue()));
        compensations.removeIf(each -> !frames.contains(each.getKey()));
    }

    private void run() {
        while (!frames.isEmpty()) {
            Frame frame = frames.getLast();
            if (frame.at == frame.program.instructions().size()) {
                succeed(frame);
            } else if (frame.current().kind() == Kind.FAILING_STEP) {
                effects.add(frame.current().name());
                fail();
            } else if (frame.current().child().isPresent() && frame.until.isEmpty()) {
                frames.add(new Frame(frame.current().child().get()));
            } else if (completes(frame, frame.current())) {
                frame.at++;
                frame.until = OptionalInt.empty();
            } else {
                return;
            }
        }
    }

    private void succeed(Frame frame) {
        effects.add(frame.program.name() + " ends" + frame.seen);
        compensations.removeIf(each -> each.getKey().equals(frame));
        frames.removeLast();
        if (frames.isEmpty()) {
            end(CallState.SUCCEEDED);
        } else {
            frames.getLast().seen += frame.seen;
            frames.getLast().at++;
        }
    }

    private void fail() {
        frames.removeLast();
        undoEnded();
        if (frames.isEmpty()) {
            end(CallState.FAILED);
        } else if (frames.getLast().current().kind() == Kind.CAUGHT_CHILD) {
            frames.getLast().until =
                    OptionalInt.of(ticks + frames.getLast().current().number());
        } else {
            fail();
        }
    }

    private boolean completes(Frame frame, Instruction it) {
        switch (it.kind()) {
            case STEP -> effects.add(it.name() + frame.seen);
            case PATCH -> {
                if (release >= it.number()) {
                    effects.add(it.name() + frame.seen);
                }
            }
            case COMPENSATE -> compensations.add(Map.entry(frame, it.name()));
            case WITHDRAW ->
                compensations.reversed().stream()
                        .filter(each -> each.getKey().equals(frame))
                        .findFirst()
                        .ifPresent(compensations::remove);
            case REFUSE_CANCEL -> frame.refusesCancel = true;
            case CONTINUE_AS_NEW -> compensations.removeIf(each -> each.getKey().equals(frame));
            default -> {
                return endsWait(frame, it);
            }
        }
        return true;
    }

    private boolean endsWait(Frame frame, Instruction it) {
        frame.until = OptionalInt.of(frame.until.orElse(ticks + it.number()));
        Optional<String> value = switch (it.kind()) {
            case SIGNAL -> frame.firstOf(it.name()).map(Map.Entry::getValue);
            case MESSAGE ->
                frame.firstOf(Workflows.TOPIC).filter(frame.inbox::remove).map(Map.Entry::getValue);
            case FIRST -> frame.firstOf(it.name(), Workflows.TOPIC).map(Map.Entry::getKey);
            default -> Optional.empty();
        };
        value.ifPresent(got -> frame.seen += " " + got);
        return value.isPresent() || ticks >= frame.until.getAsInt();
    }
}
