package dev.hypha.testkit.internal.generators;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// A small workflow that a seed has drawn. All its names begin with that seed.
public record RandomWorkflow(String name, List<Instruction> instructions) {
    private static final int DEPTH_MAX = 2;

    /// Some kinds are listed several times, and so are drawn more often.
    private static final List<Kind> KINDS = Stream.concat(
                    Stream.of(Kind.values()),
                    Stream.of(Kind.COMPENSATE, Kind.COMPENSATE, Kind.COMPENSATE, Kind.STEP, Kind.PATCH, Kind.CHILD))
            .toList();

    public enum Kind {
        STEP,
        FAILING_STEP,
        SLEEP,
        SIGNAL,
        MESSAGE,
        /// Waits for a signal or a message.
        FIRST,
        COMPENSATE,
        /// Withdraws the newest compensation.
        WITHDRAW,
        REFUSE_CANCEL,
        /// A step under a marker, which only later releases have.
        PATCH,
        CONTINUE_AS_NEW,
        CHILD,
        /// After the failure of this child, the parent sleeps and goes on.
        CAUGHT_CHILD,
        /// While this child runs, a signal lets the parent store a compensation.
        WATCHED_CHILD
    }

    /// One thing that a workflow does.
    ///
    /// @param number 1 or 2: the ticks of a wait, or the first release with a patch
    public record Instruction(Kind kind, String name, int number, Optional<RandomWorkflow> child) {
        @Override
        public String toString() {
            return kind + " " + name + " " + number
                    + child.map(it -> " " + it.instructions).orElse("");
        }
    }

    public static RandomWorkflow draw(String name, SplittableRandom random) {
        return draw(name, random, 0);
    }

    private static RandomWorkflow draw(String name, SplittableRandom random, int depth) {
        List<Instruction> instructions = new ArrayList<>();
        for (int size = random.nextInt(3, 9 - 2 * depth); instructions.size() < size; ) {
            String own = name + "." + instructions.size();
            Kind kind = instructions.isEmpty() && random.nextBoolean()
                    ? Kind.COMPENSATE
                    : KINDS.get(random.nextInt(KINDS.size()));
            boolean hasChild =
                    Set.of(Kind.CHILD, Kind.CAUGHT_CHILD, Kind.WATCHED_CHILD).contains(kind);
            if (hasChild && depth == DEPTH_MAX) {
                continue;
            }
            Optional<RandomWorkflow> child = hasChild ? Optional.of(draw(own, random, depth + 1)) : Optional.empty();
            // Else it is a race whether the child's compensations begin before its parent has failed too.
            if (kind != Kind.WATCHED_CHILD
                    || child.orElseThrow().family().skip(1).noneMatch(RandomWorkflow::fails)) {
                instructions.add(new Instruction(kind, own, random.nextInt(1, 3), child));
            }
        }
        return new RandomWorkflow(name, instructions);
    }

    private boolean fails() {
        return instructions.stream().anyMatch(each -> each.kind == Kind.FAILING_STEP);
    }

    /// The same workflow and children without some kinds of instructions.
    public RandomWorkflow without(Set<Kind> kinds) {
        return new RandomWorkflow(
                name,
                instructions.stream()
                        .filter(each -> !kinds.contains(each.kind))
                        .map(each -> new Instruction(
                                each.kind, each.name, each.number, each.child.map(child -> child.without(kinds))))
                        .toList());
    }

    /// This workflow, and all below it.
    public Stream<RandomWorkflow> family() {
        return Stream.concat(
                Stream.of(this),
                instructions.stream().flatMap(each -> each.child.stream()).flatMap(RandomWorkflow::family));
    }
}
