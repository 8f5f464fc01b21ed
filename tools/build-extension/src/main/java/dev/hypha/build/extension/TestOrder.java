package dev.hypha.build.extension;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Chooses whose tests run next: the most urgent, and of those the longest, which would otherwise run alone at the end.
/// Not thread safe.
///
/// @param <T> some tests of a module
final class TestOrder<T> {
    private record Waiting<T>(T tests, Urgency urgency, int seconds) {}

    private final Map<String, Integer> seconds;
    private final Map<String, Urgency> unbuilt = new HashMap<>();
    private final List<Waiting<T>> waiting = new ArrayList<>();
    private boolean isClosed;

    /// Begins an empty line.
    ///
    /// @param seconds how long the tests of modules have taken, by their names
    TestOrder(Map<String, Integer> seconds) {
        this.seconds = seconds;
    }

    /// Announces a module. Until it is built, no tests begin that are less urgent, because they would delay it.
    void expect(String module, Urgency urgency) {
        unbuilt.put(module, urgency);
    }

    void add(String module, Urgency urgency, T tests) {
        unbuilt.remove(module);
        waiting.add(new Waiting<>(tests, urgency, seconds.getOrDefault(module, 0)));
    }

    Optional<T> takeNext() {
        Optional<Waiting<T>> next = waiting.stream()
                .min(Comparator.<Waiting<T>, Urgency>comparing(Waiting::urgency).thenComparingInt(it -> -it.seconds()))
                .filter(it -> !isClosed)
                .filter(it -> unbuilt.values().stream().allMatch(other -> other.compareTo(it.urgency()) >= 0));
        next.ifPresent(waiting::remove);
        return next.map(Waiting::tests);
    }

    /// Ends the wait for modules that will not be built.
    void expectNoMore() {
        unbuilt.clear();
    }

    /// Lets no further tests begin.
    void close() {
        isClosed = true;
    }
}
