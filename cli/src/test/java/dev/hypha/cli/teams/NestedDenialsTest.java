package dev.hypha.cli.teams;

import static dev.hypha.cli.teams.TeamPlans.calling;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.Durable;
import dev.hypha.rollout.RolloutState;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What the steps of a plan call and store in turn, under a policy without a version that denies their owner something.
@Timeout(300)
class NestedDenialsTest {
    @DistributedFunction(name = "shop.Orders.tidyUp", idempotent = true)
    static void tidyUp(String plan) throws InterruptedException {
        TaskContext.current().runtime().spawn(TeamFunctionsCalls.tidy(plan)).join();
        Durable.of(TaskContext.current().runtime())
                .submit(plan, TeamFunctionsCalls.tidy(plan))
                .join();
    }

    @DistributedFunction(name = "shop.Other.payOut", idempotent = true)
    static void payOut(String plan) throws InterruptedException {
        TeamFunctions.payOut(plan);
    }

    @DistributedFunction(name = "shop.Orders.payLater", idempotent = true)
    static void payLater(String plan) {
        var _ = Durable.of(TaskContext.current().runtime()).submit(plan, TeamFunctionsCalls.pay(plan));
    }

    private static RolloutState endOf(TeamCluster cluster, String plan, String function) throws Exception {
        return cluster.rollouts("orders")
                .submit(calling(plan, function))
                .await()
                .plan()
                .state();
    }

    @Test
    void onlyWhatARuleDeniesIsRefused(@TempDir Path folder) throws Exception {
        try (TeamCluster cluster = new TeamCluster(folder)) {
            cluster.follow(cluster.guide().replace("version: 2\n", "") + TeamPlans.NO_PAY);
            var _ = cluster.nodeWithStores();

            assertEquals(RolloutState.COMPLETED, endOf(cluster, "in-turn", "shop.Orders.tidyUp"));
            assertEquals(List.of("in-turn tidy", "in-turn tidy"), TeamFunctions.ranIn("in-turn"));
            assertEquals(RolloutState.FAILED, endOf(cluster, "by-unnamed", "shop.Other.payOut"));
            assertEquals(List.of(), TeamFunctions.ranIn("by-unnamed"));
            assertEquals(RolloutState.FAILED, endOf(cluster, "stored", "shop.Orders.payLater"));
            cluster.record().await("asks to submit");
        }
    }
}
