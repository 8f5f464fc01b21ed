package dev.hypha.cli.internal.ca;

import dev.hypha.annotations.DistributedFunction;

/// A function that is not tried again: a call of it that is lost stays lost.
final class Sums {
    private Sums() {}

    @DistributedFunction
    static int add(int one, int other) {
        return one + other;
    }
}
