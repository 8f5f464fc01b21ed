package dev.hypha.durable;

import dev.hypha.annotations.DistributedFunction;

/// A function for [GuideTest].
final class Mail {
    private Mail() {}

    @DistributedFunction
    static void remind(GuideTest.Order order) {}
}
