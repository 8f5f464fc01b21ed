package dev.hypha.stream;

import java.util.Optional;

/// An event of one of the two streams of a join, or of [KeyedStream#beside].
public record Either<L, R>(Optional<L> left, Optional<R> right) {
    static <L, R> Either<L, R> ofLeft(L event) {
        return new Either<>(Optional.of(event), Optional.empty());
    }

    static <L, R> Either<L, R> ofRight(R event) {
        return new Either<>(Optional.empty(), Optional.of(event));
    }
}
