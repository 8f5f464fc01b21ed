package dev.hypha.cli.internal.plan;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// The functions of the teams' plans.
final class TeamSteps {
    /// Each call, as the plan and the function.
    static final List<String> RAN = new CopyOnWriteArrayList<>();

    private TeamSteps() {}

    @DistributedFunction(name = "plans.orders.fix", idempotent = true)
    static void fix(String plan) {
        RAN.add(plan + " fix");
    }

    @DistributedFunction(name = "plans.orders.refund", idempotent = true)
    static void refund(String plan) throws InterruptedException {
        TaskContext.current().runtime().spawn(TeamStepsCalls.pay(plan)).join();
    }

    @DistributedFunction(name = "plans.payroll.pay", idempotent = true)
    static void pay(String plan) {
        RAN.add(plan + " pay");
    }

    @DistributedFunction(name = "plans.other.tidy", idempotent = true)
    static void tidy(String plan) {
        RAN.add(plan + " tidy");
    }

    static List<String> ranIn(String plan) {
        return RAN.stream().filter(each -> each.startsWith(plan + " ")).toList();
    }
}
