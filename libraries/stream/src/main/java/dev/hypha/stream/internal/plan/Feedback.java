package dev.hypha.stream.internal.plan;

import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.stream.internal.files.Buckets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds outputs whose results come back as events of their own input.
public final class Feedback {
    /// The steps that pass on each event.
    private static final Set<String> PASSING = Set.of("output", "map", "time", "union");

    private Feedback() {}

    /// Describes the loops that cannot end.
    static List<String> endless(Plan plan) {
        return loops(plan, step -> PASSING.contains(step.kind()));
    }

    /// Describes all loops. The program may end them.
    static List<String> all(Plan plan) {
        return loops(plan, _ -> true);
    }

    private static List<String> loops(Plan plan, Predicate<Step> mayPass) {
        List<String> loops = new ArrayList<>();
        for (Step output : plan.steps()) {
            Optional<Path> file = output.work() instanceof Step.Write write
                    ? plan.sink(output).exampleFile(Erasure.of(write.type()))
                    : Optional.empty();
            file.ifPresent(written -> inputsOf(plan, output, mayPass)
                    .distinct()
                    .filter(input -> plan.source(input).wouldRead(written))
                    .forEach(input -> loops.add("the " + input.label() + " reads the results of the " + output.label()
                            + " again; write them to another folder than "
                            + Buckets.withBuckets(String.valueOf(written.getParent())))));
        }
        return loops;
    }

    private static Stream<Step> inputsOf(Plan plan, Step step, Predicate<Step> mayPass) {
        if (step.work() instanceof Step.Read) {
            return Stream.of(step);
        }
        return mayPass.test(step)
                ? step.inputs().stream()
                        .flatMap(input -> inputsOf(plan, plan.steps().get(input), mayPass))
                : Stream.empty();
    }
}
