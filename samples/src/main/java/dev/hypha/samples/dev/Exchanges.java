package dev.hypha.samples.dev;

import dev.hypha.RetryPolicy;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.Durable;
import dev.hypha.durable.Event;
import java.time.Duration;

/// A saga of the imagined shop: it reserves a replacement, and waits until the customer has sent the item back.
final class Exchanges {
    private static final Duration PATIENCE = Duration.ofDays(14);

    private Exchanges() {}

    /// Stores an exchange under the id of its ticket.
    @DistributedFunction(idempotent = true)
    static String open(String ticket, int order) {
        return Durable.current().submit(ticket, ExchangesCalls.exchange(order)).id();
    }

    /// Awaits the number `returned`, or the signal `withdrawn`. For the order 13, it first waits for a missing invoice.
    @DistributedFunction(idempotent = true)
    static int exchange(int order) throws InterruptedException {
        Durable durable = Durable.current();
        durable.compensate("release", ExchangesCalls.reserve(order, -1));
        durable.step("reserve", ExchangesCalls.reserve(order, 1)).join();
        RetryPolicy hourly = new RetryPolicy(24, Duration.ofHours(1), Duration.ofHours(1));
        durable.step("price", RefundsCalls.price(order).retrying(hourly)).join();
        Event returned = Event.signal("returned");
        boolean hasReturned = durable.awaitFirst("answer", PATIENCE, returned, Event.signal("withdrawn"))
                .filter(returned::equals)
                .isPresent();
        return hasReturned ? durable.await("returned", Integer.class, PATIENCE).orElse(0) : 0;
    }

    /// Returns a line for the warehouse.
    @DistributedFunction(idempotent = true)
    static String reserve(int order, int items) {
        return items + " for order " + order;
    }
}
