package dev.hypha.durable.internal.worker;

import dev.hypha.Outcome;
import dev.hypha.ThrowableData;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/// The calls other than steps that a parent has seen fail, with the questions that told it. Thread safe.
public final class FailedCalls {
    private final SeenFailures seen = new SeenFailures();
    private final List<Asked> asked = new ArrayList<>();
    private int acts;

    /// @param acts how many steps and changes came before
    private record Asked(long call, String question, int acts) {}

    FailedCalls() {}

    public synchronized void answered(long call, String question) {
        asked.add(new Asked(call, question, acts));
    }

    /// Notes what the function has got for such an answer.
    public void saw(long call, Outcome.Failed<?> outcome) {
        seen.add(call, outcome);
    }

    /// Notes a step or a change, with which the parent may handle the failures so far.
    synchronized void acted() {
        acts++;
    }

    /// The questions for the failure that the function has let escape, and for those that it has seen beside that one.
    synchronized List<String> escapedIn(ThrowableData thrown) {
        OptionalLong cause = seen.causeOf(thrown);
        Set<Integer> times = asked.stream()
                .filter(each -> cause.equals(OptionalLong.of(each.call)))
                .map(Asked::acts)
                .collect(Collectors.toSet());
        return asked.stream()
                .filter(each -> times.contains(each.acts))
                .map(Asked::question)
                .toList();
    }
}
