package dev.hypha.durable;

import static java.time.Duration.ofDays;

import dev.hypha.annotations.DistributedFunction;
import java.util.concurrent.atomic.AtomicInteger;

/// The wrong and the right workflow with which `docs/workflows.md` begins.
final class Shop {
    private static final AtomicInteger CENTS = new AtomicInteger(500);

    private Shop() {}

    @DistributedFunction(idempotent = true)
    static int price(String item) {
        return CENTS.getAndIncrement();
    }

    @DistributedFunction(idempotent = true)
    static int charge(int cents) {
        return cents;
    }

    @DistributedFunction(idempotent = true)
    static int wrong(String item) throws InterruptedException {
        Durable durable = Durable.current();
        int cents = price(item); // runs again in each replay
        durable.step("charge", ShopCalls.charge(cents)).join();
        durable.sleep("delivery", ofDays(3));
        return cents;
    }

    @DistributedFunction(idempotent = true)
    static int right(String item) throws InterruptedException {
        Durable durable = Durable.current();
        int cents = durable.step("price", ShopCalls.price(item)).join(); // stored
        durable.step("charge", ShopCalls.charge(cents)).join();
        durable.sleep("delivery", ofDays(3));
        return cents;
    }
}
