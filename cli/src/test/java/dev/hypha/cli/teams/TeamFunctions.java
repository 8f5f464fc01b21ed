package dev.hypha.cli.teams;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.Durable;
import dev.hypha.rollout.Rollouts;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/// The functions of the teams and of the bank.
final class TeamFunctions {
    /// Each call, as its plan or order and the function.
    static final List<String> RAN = new CopyOnWriteArrayList<>();

    private TeamFunctions() {}

    @DistributedFunction(name = "shop.Orders.fix", idempotent = true)
    static void fix(String plan) {
        RAN.add(plan + " fix");
    }

    @DistributedFunction(name = "shop.Orders.payOut", idempotent = true)
    static void payOut(String plan) throws InterruptedException {
        TaskContext.current().runtime().spawn(TeamFunctionsCalls.pay(plan)).join();
    }

    @DistributedFunction(name = "shop.Payroll.pay", idempotent = true)
    static void pay(String plan) {
        RAN.add(plan + " pay");
    }

    @DistributedFunction(name = "shop.Other.tidy", idempotent = true)
    static void tidy(String plan) {
        RAN.add(plan + " tidy");
    }

    @DistributedFunction(name = "shop.Orders.pack", idempotent = true)
    static void pack() {}

    @DistributedFunction(name = "shop.Orders.plans", idempotent = true)
    static String plans() throws InterruptedException {
        return Rollouts.of(TaskContext.current().runtime()).list().toString();
    }

    /// Runs until it is cancelled.
    @DistributedFunction(name = "shop.Orders.hold")
    static void hold() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    @DistributedFunction(name = "shop.Orders.refund", idempotent = true)
    static void refund(String order) throws InterruptedException {
        var _ = Durable.current()
                .await("approval", Boolean.class, Duration.ofDays(9))
                .orElseThrow();
        Durable.current().step("pay", TeamFunctionsCalls.payBack(order)).join();
    }

    @DistributedFunction(name = "shop.Bank.payBack", idempotent = true)
    static void payBack(String order) {
        RAN.add(order + " payBack");
    }

    static List<String> ranIn(String plan) {
        return RAN.stream().filter(each -> each.startsWith(plan + " ")).toList();
    }
}
