package dev.hypha.cli.internal.plan;

import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.rollout.PlanStatus;
import dev.hypha.rollout.Retry;
import dev.hypha.rollout.Rollout;
import dev.hypha.rollout.RolloutState;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The commands that give an order to a plan, and wait for its effect.
@Command(
        footer = {"", "Exit code 0: done; 1: refused, a task has failed, or no node could be reached; 2: wrong usage."})
abstract class PlanControlCommand extends PlanCommand.SinglePlan {
    private static final String OVERWRITE =
            "Replace configuration even if somebody else or a newer plan has changed it.";

    @Option(names = "--detach", description = "Do not wait.")
    private boolean detach;

    PlanControlCommand(Surroundings surroundings) {
        super(surroundings);
    }

    abstract List<String> give(Rollout rollout) throws InterruptedException;

    /// The tenants that get the order; none for all.
    List<String> tenants() {
        return List.of();
    }

    /// An order that can be limited to some tenants.
    abstract static class ForTenants extends PlanControlCommand {
        @Option(
                names = "--tenant",
                paramLabel = "NAME",
                split = ",",
                description = "Only these tenants; repeat for more.")
        private List<String> tenants = List.of();

        ForTenants(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        final List<String> tenants() {
            return tenants;
        }
    }

    @Override
    final int run(Rollout rollout) throws InterruptedException {
        List<String> tenants = tenants();
        long before = detach ? 0 : position(rollout);
        List<String> accepted = give(rollout.only(tenants.toArray(String[]::new)));
        if (detach) {
            print(rollout.status());
            return OK;
        }
        PlanStatus status = follow(rollout, before, tenants.isEmpty() ? List.of() : accepted);
        return status.tasks().stream()
                        .filter(task -> tenants.isEmpty() || accepted.contains(task.tenant()))
                        .anyMatch(task ->
                                task.state() == RolloutState.FAILED || task.state() == RolloutState.ROLLBACK_FAILED)
                ? NOT_WELL
                : OK;
    }

    @Command(name = "pause", description = "Pauses the tasks after their current stage.")
    static final class Pause extends ForTenants {
        Pause(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        List<String> give(Rollout rollout) throws InterruptedException {
            return rollout.pause();
        }
    }

    @Command(name = "resume", description = "Continues the paused tasks.")
    static final class Resume extends ForTenants {
        Resume(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        List<String> give(Rollout rollout) throws InterruptedException {
            return rollout.resume();
        }
    }

    @Command(
            name = "cancel",
            description = "Ends the tasks after their current stage, and keeps their changes. Needs no living driver.")
    static final class Cancel extends ForTenants {
        Cancel(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        List<String> give(Rollout rollout) throws InterruptedException {
            return rollout.cancel();
        }
    }

    @Command(name = "retry", description = "Runs the failed tasks again, from the stage that failed.")
    static final class RetryFailed extends ForTenants {
        @Option(names = "--afresh", description = "Begin with the first stage.")
        private boolean afresh;

        @Option(names = "--overwrite", description = OVERWRITE)
        private boolean overwrite;

        RetryFailed(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        List<String> give(Rollout rollout) throws InterruptedException {
            return (overwrite ? rollout.overwriting() : rollout).retry(afresh ? Retry.AFRESH : Retry.FROM_CHECKPOINT);
        }
    }

    @Command(
            name = "rollback",
            description = "Restores the previous configuration, beginning with the last wave and stage.")
    static final class RollBack extends ForTenants {
        @Option(names = "--overwrite", description = OVERWRITE)
        private boolean overwrite;

        RollBack(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        List<String> give(Rollout rollout) throws InterruptedException {
            return (overwrite ? rollout.overwriting() : rollout).rollBack();
        }
    }

    @Command(
            name = "skip",
            description = "Lets the plan go on without some tenants. Their tasks end, and keep their changes.")
    static final class Skip extends PlanControlCommand {
        @Option(
                names = "--tenant",
                paramLabel = "NAME",
                split = ",",
                required = true,
                description = "The tenants; repeat for more.")
        private List<String> skipped = List.of();

        Skip(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        List<String> give(Rollout rollout) throws InterruptedException {
            return rollout.only(skipped.toArray(String[]::new)).skip();
        }
    }

    @Command(name = "approve", description = "Starts the wave that waits for an approval.")
    static final class Approve extends PlanControlCommand {
        Approve(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        List<String> give(Rollout rollout) throws InterruptedException {
            return rollout.approve();
        }
    }
}
