package dev.hypha.durable;

import dev.hypha.annotations.DistributedFunction;

/// Functions for [GuideTest].
final class Billing {
    private Billing() {}

    @DistributedFunction(idempotent = true)
    static GuideTest.Bill bill(GuideTest.Order order) {
        return new GuideTest.Bill(order.id() * 100);
    }

    @DistributedFunction
    static String payBack(GuideTest.Bill bill) {
        return "paid " + bill.cents();
    }

    @DistributedFunction
    static void close() {}
}
