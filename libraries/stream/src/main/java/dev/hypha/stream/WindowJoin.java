package dev.hypha.stream;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/// The events of two streams, grouped by key and window. Pairs are formed when the window closes, so the order of
/// arrival does not matter.
public final class WindowJoin<L, R> {
    private final WindowedStream<?, Either<L, R>, ?> both;

    WindowJoin(WindowedStream<?, Either<L, R>, ?> both) {
        this.both = both;
    }

    /// Writes the late events of both streams to an output.
    public WindowJoin<L, R> lateTo(Outputs.Output<Late<Either<L, R>>> output) {
        return new WindowJoin<>(both.lateTo(output));
    }

    /// Ends the job at the first late event.
    public WindowJoin<L, R> failOnLate() {
        return new WindowJoin<>(both.failOnLate());
    }

    /// A result for each pair.
    public <O> EventStream<O> inner(String name, Class<O> result, BiFunction<L, R, O> join) {
        return pairs(name, result, false, (left, right) -> join.apply(left, right.orElseThrow()));
    }

    /// A result for each pair, and one for each left event without a partner.
    public <O> EventStream<O> left(String name, Class<O> result, BiFunction<L, Optional<R>, O> join) {
        return pairs(name, result, true, join);
    }

    private <O> EventStream<O> pairs(
            String name, Class<O> result, boolean keepsSingles, BiFunction<L, Optional<R>, O> join) {
        return both.collect(name, "join").flatMap(result, group -> {
            List<Optional<R>> rights = group.value().stream()
                    .map(Either::right)
                    .filter(Optional::isPresent)
                    .toList();
            List<Optional<R>> partners = rights.isEmpty() && keepsSingles ? List.of(Optional.empty()) : rights;
            return group.value().stream()
                    .flatMap(either -> either.left().stream())
                    .flatMap(left -> partners.stream().map(right -> join.apply(left, right)))
                    .toList();
        });
    }
}
