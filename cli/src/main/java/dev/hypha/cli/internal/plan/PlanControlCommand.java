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
    private static final String OVERWRITE = "Replace configuration even if somebody else has changed it.";

    @Option(names = "--tenant", paramLabel = "NAME", split = ",", description = "Only these tenants; repeat for more.")
    private List<String> tenants = List.of();

    @Option(names = "--detach", description = "Do not wait.")
    private boolean detach;

    PlanControlCommand(Surroundings surroundings) {
        super(surroundings);
    }

    abstract List<String> give(Rollout rollout) throws InterruptedException;

    @Override
    final int run(Rollout rollout) throws InterruptedException {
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
    static final class Pause extends PlanControlCommand {
        Pause(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        List<String> give(Rollout rollout) throws InterruptedException {
            return rollout.pause();
        }
    }

    @Command(name = "resume", description = "Continues the paused tasks.")
    static final class Resume extends PlanControlCommand {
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
    static final class Cancel extends PlanControlCommand {
        Cancel(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        List<String> give(Rollout rollout) throws InterruptedException {
            return rollout.cancel();
        }
    }

    @Command(name = "retry", description = "Runs the failed tasks again, from the stage that failed.")
    static final class RetryFailed extends PlanControlCommand {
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
    static final class RollBack extends PlanControlCommand {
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
}
