package dev.hypha.compatibility;

import dev.hypha.testkit.internal.generators.RandomWorkflow;
import dev.hypha.testkit.internal.generators.RandomWorkflow.Instruction;
import dev.hypha.testkit.internal.generators.RandomWorkflow.Kind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A [RandomWorkflow], and the events that it gets. Each event comes when the workflow has reached an instruction, and
/// not at a time, so no release needs a model that tells when the workflow rests.
///
/// @param events by the name of that instruction
/// @param unloads whether waiting workflows leave memory
public record WorkflowInput(RandomWorkflow workflow, Map<String, List<Event>> events, boolean unloads, int firstRelease)
        implements SeedInput {
    /// The fifth release has added these.
    private static final Set<Kind> NEWER = Set.of(Kind.WITHDRAW, Kind.PATCH, Kind.CONTINUE_AS_NEW);

    private static final int RELEASE_OF_NEWER = 5;

    public enum Event {
        /// The instruction's signal comes before it.
        SIGNAL,
        /// A message comes before it.
        MESSAGE,
        /// So does one whose key may have been used.
        REPEATED_MESSAGE,
        /// The signal comes while it waits. Without this or the next event, a wait times out.
        AWAITED_SIGNAL,
        AWAITED_MESSAGE,
        /// The parent, which watches this workflow, gets its signal.
        SIGNAL_TO_PARENT,
        /// The outermost workflow is cancelled.
        CANCEL
    }

    static WorkflowInput draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        boolean isNewer = seed % 3 == 0;
        RandomWorkflow workflow =
                RandomWorkflow.draw(Long.toString(seed), random).without(isNewer ? Set.of() : NEWER);
        List<Instruction> all = instructions(workflow).toList();
        Map<String, List<Event>> events = new TreeMap<>();
        for (Instruction each : all) {
            add(events, each, pick(random, eventsFor(each.kind())));
            if (each.kind() == Kind.WATCHED_CHILD && random.nextInt(4) > 0) {
                addToAny(events, each.child().orElseThrow().instructions(), Event.SIGNAL_TO_PARENT, random);
            }
        }
        if (random.nextBoolean()) {
            addToAny(events, all, Event.CANCEL, random);
        }
        return new WorkflowInput(workflow, events, random.nextBoolean(), isNewer ? RELEASE_OF_NEWER : 1);
    }

    private static List<List<Event>> eventsFor(Kind kind) {
        List<Event> none = List.of();
        List<Event> messages = List.of(Event.REPEATED_MESSAGE, Event.MESSAGE);
        return switch (kind) {
            case SIGNAL -> List.of(none, List.of(Event.SIGNAL, Event.SIGNAL), List.of(Event.AWAITED_SIGNAL));
            case MESSAGE -> List.of(none, messages, List.of(Event.REPEATED_MESSAGE), List.of(Event.AWAITED_MESSAGE));
            case FIRST ->
                List.of(
                        none,
                        List.of(Event.SIGNAL, Event.MESSAGE),
                        List.of(Event.MESSAGE, Event.SIGNAL),
                        List.of(Event.AWAITED_SIGNAL),
                        List.of(Event.AWAITED_MESSAGE));
            case STEP -> List.of(none, none, messages);
            default -> List.of(none);
        };
    }

    private static void addToAny(
            Map<String, List<Event>> events, List<Instruction> choices, Event event, SplittableRandom random) {
        if (!choices.isEmpty()) {
            add(events, pick(random, choices), List.of(event));
        }
    }

    private static void add(Map<String, List<Event>> events, Instruction at, List<Event> more) {
        more.forEach(event ->
                events.computeIfAbsent(at.name(), _ -> new ArrayList<>()).add(event));
    }

    private static <T> T pick(SplittableRandom random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static Stream<Instruction> instructions(RandomWorkflow workflow) {
        return workflow.family().flatMap(each -> each.instructions().stream());
    }

    /// Whether all effects have one order. Otherwise only the steps have one, and the compensations of each workflow.
    ///
    /// Nested sagas have waited for each other since the release that has the newer instructions. A parent that
    /// catches a failure goes on beside the compensations of its child.
    public boolean hasOneOrder() {
        return firstRelease >= RELEASE_OF_NEWER
                && instructions(workflow).noneMatch(each -> each.kind() == Kind.CAUGHT_CHILD);
    }

    @Override
    public Set<Trait> traits() {
        boolean isRefusedBelow = workflow.family()
                .skip(1)
                .filter(child -> child.instructions().stream().anyMatch(each -> each.kind() == Kind.REFUSE_CANCEL))
                .flatMap(WorkflowInput::instructions)
                .anyMatch(each -> events.getOrDefault(each.name(), List.of()).contains(Event.CANCEL));
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        if (isRefusedBelow) {
            traits.add(Trait.CANCEL_ABOVE_REFUSAL);
        }
        if (workflow.family().anyMatch(this::isCancelledAfterContinuedRefusal)) {
            traits.add(Trait.CANCEL_AFTER_CONTINUED_REFUSAL);
        }
        return traits;
    }

    private boolean isCancelledAfterContinuedRefusal(RandomWorkflow member) {
        return member.instructions().stream()
                .dropWhile(each -> each.kind() != Kind.REFUSE_CANCEL)
                .dropWhile(each -> each.kind() != Kind.CONTINUE_AS_NEW)
                .skip(1)
                .flatMap(each ->
                        Stream.concat(Stream.of(each), each.child().stream().flatMap(WorkflowInput::instructions)))
                .anyMatch(each -> events.getOrDefault(each.name(), List.of()).contains(Event.CANCEL));
    }
}
