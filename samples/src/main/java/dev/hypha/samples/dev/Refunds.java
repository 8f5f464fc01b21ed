package dev.hypha.samples.dev;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.Durable;
import java.time.Duration;

/// The durable calls of the imagined shop: a refund waits until someone answers it in the console.
final class Refunds {
    private Refunds() {}

    /// Stores the refund of an order, and returns its id.
    @DistributedFunction(idempotent = true)
    static String request(int order) {
        return Durable.current()
                .submit("refund/" + order, RefundsCalls.refund(order))
                .id();
    }

    /// Pays the money back if the signal `approved` is true.
    @DistributedFunction(idempotent = true)
    static long refund(int order) throws InterruptedException {
        Durable durable = Durable.current();
        long cents = durable.step("price", RefundsCalls.price(order)).join();
        durable.publish("cents", cents);
        return durable.await("approved", Boolean.class, Duration.ofDays(2)).orElse(false) ? cents : 0;
    }

    /// Fails for the order 13.
    @DistributedFunction(idempotent = true)
    static long price(int order) {
        if (order == 13) {
            throw new IllegalStateException("the invoice of order 13 is missing");
        }
        return 999L + order;
    }
}
