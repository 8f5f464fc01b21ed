package dev.hypha.compatibility;

import java.util.List;
import java.util.SplittableRandom;

/// What the generators of [SeedInput]s share.
final class Draws {
    private Draws() {}

    @SafeVarargs
    static <T> T oneOf(SplittableRandom random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /// Each of some choices with a chance of one half, in their order.
    static <T> List<T> someOf(SplittableRandom random, List<T> choices) {
        return choices.stream().filter(_ -> random.nextBoolean()).toList();
    }
}
