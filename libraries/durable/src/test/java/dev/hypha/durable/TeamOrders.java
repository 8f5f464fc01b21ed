package dev.hypha.durable;

import static java.time.Duration.ofDays;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;

/// The functions of the team `orders`, and one of the bank.
public final class TeamOrders {
    private TeamOrders() {}

    /// Returns on whose behalf it runs.
    @DistributedFunction(name = "shop.Orders.ship", idempotent = true)
    public static String ship() {
        return TaskContext.current().callerIdentities().toString();
    }

    @DistributedFunction(name = "shop.Bank.payBack", idempotent = true)
    public static String payBack() {
        return ship();
    }

    @DistributedFunction(name = "shop.Orders.refund", idempotent = true)
    public static String refund() throws InterruptedException {
        var _ = Durable.current().await("approval", String.class, ofDays(1_000)).orElseThrow();
        return Durable.current().step("pay", TeamOrdersCalls.payBack()).join();
    }

    @DistributedFunction(name = "shop.Orders.sell", idempotent = true)
    public static String sell() throws InterruptedException {
        Durable durable = Durable.current();
        durable.compensate("undo", TeamOrdersCalls.payBack());
        var _ = durable.await("packed", String.class, ofDays(1_000)).orElseThrow();
        return durable.step("ship", TeamOrdersCalls.ship()).join();
    }

    @DistributedFunction(name = "shop.Orders.nest", idempotent = true)
    public static String nest() throws InterruptedException {
        return Durable.current().step("inner", TeamOrdersCalls.refund()).join();
    }

    @DistributedFunction(name = "shop.Orders.payAnew", idempotent = true)
    public static String payAnew(boolean again) throws InterruptedException {
        return again
                ? Durable.current().continueAsNew(TeamOrdersCalls.payAnew(false))
                : Durable.current().step("pay", TeamOrdersCalls.payBack()).join();
    }
}
