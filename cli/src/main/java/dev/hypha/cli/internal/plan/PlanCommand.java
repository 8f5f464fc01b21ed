package dev.hypha.cli.internal.plan;

import dev.hypha.cli.internal.support.CoordinationCommand;
import dev.hypha.cli.internal.support.DefaultLog;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.cluster.ClientOptions;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Subscription;
import dev.hypha.rollout.PlanStatus;
import dev.hypha.rollout.Rollout;
import dev.hypha.rollout.RolloutEvent;
import dev.hypha.rollout.RolloutState;
import dev.hypha.rollout.Rollouts;
import dev.hypha.rollout.SubmissionCatalogue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import picocli.CommandLine.Parameters;

/// A command about rollouts. Progress goes to the error stream, so that the output can be JSON.
abstract class PlanCommand extends CoordinationCommand {
    private static final Duration LOOK = Duration.ofMillis(500);

    PlanCommand(Surroundings surroundings) {
        super(surroundings);
    }

    /// A command about a plan that was submitted.
    abstract static class SinglePlan extends PlanCommand {
        @Parameters(paramLabel = "PLAN", description = "The plan's id, or its name if it is unique.")
        private String plan = "";

        SinglePlan(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        final int run(Rollouts rollouts) throws InterruptedException {
            return run(rollouts.find(plan));
        }

        abstract int run(Rollout rollout) throws InterruptedException;
    }

    @Override
    protected final ClusterRuntime connect(ClientOptions options) {
        DefaultLog.quiet();
        return options.connectBriefly(new SubmissionCatalogue());
    }

    @Override
    protected final int run(Coordination coordination) throws InterruptedException {
        return run(Rollouts.of(runtime()).within(timeout()));
    }

    abstract int run(Rollouts rollouts) throws InterruptedException;

    static long position(Rollout rollout) throws InterruptedException {
        return rollout.events(0).stream()
                .mapToLong(RolloutEvent::position)
                .max()
                .orElse(0);
    }

    /// Prints events and progress until the plan stops, and then its status.
    ///
    /// @param tenants if there are any, it is enough that these stop
    final PlanStatus follow(Rollout rollout, long after, List<String> tenants) throws InterruptedException {
        AtomicLong shown = new AtomicLong(after);
        Consumer<RolloutEvent> show = event -> {
            if (shown.getAndAccumulate(event.position(), Math::max) < event.position()
                    && event.kind() != RolloutEvent.Kind.TASK_QUEUED) {
                err().println(DisplayText.line(event.text()));
            }
        };
        Map<String, String> details = new HashMap<>();
        Set<String> awaited = Set.copyOf(tenants);
        PlanStatus status = rollout.status();
        try (Subscription _ = rollout.watch(after, show)) {
            while (status.plan().state().isActive()
                    && status.tasks().stream()
                            .anyMatch(task -> task.state().isActive()
                                    && (awaited.isEmpty() || awaited.contains(task.tenant())))) {
                Thread.sleep(LOOK.plusMillis(status.tasks().size())); // a large plan takes long to read
                status = rollout.status();
                showProgress(status, details);
            }
        }
        rollout.events(shown.get()).forEach(show);
        print(status);
        return status;
    }

    /// Shows the tasks that run, or the first one that waits if none runs.
    private void showProgress(PlanStatus status, Map<String, String> shown) {
        RolloutState state = status.plan().state();
        boolean runs = state == RolloutState.RUNNING || state == RolloutState.ROLLING_BACK;
        for (PlanStatus.TenantStatus task : status.tasks().stream()
                .filter(each -> state.isActive() && each.state() == state)
                .limit(runs ? Long.MAX_VALUE : 1)
                .toList()) {
            if (!task.detail().isEmpty() && !task.detail().equals(shown.put(task.tenant(), task.detail()))) {
                err().println(DisplayText.line("  " + task.tenant() + ": " + task.detail()));
            }
        }
    }

    final void print(PlanStatus status) {
        print(status, () -> {
            out().println(status.plan().id() + ": " + status.plan().state().text() + " ("
                    + status.plan().counts() + ")");
            Table table = new Table("TENANT", "WAVE", "STATE", "STAGES", "LAST GOOD", "TOOK", "DETAIL");
            for (PlanStatus.TenantStatus task : status.tasks()) {
                table.add(
                        task.tenant(),
                        "" + task.wave(),
                        task.state().text()
                                + task.requested()
                                        .map(order -> ", then " + order)
                                        .orElse(""),
                        task.stages().stream()
                                        .filter(stage -> stage.state() == RolloutState.COMPLETED)
                                        .count() + "/" + task.stages().size(),
                        task.lastGoodVersion().orElse("-"),
                        task.times().duration().map(DisplayText::duration).orElse("-"),
                        task.detail());
            }
            table.print(out());
            if (status.plan().state() == RolloutState.FAILED) {
                out().println("Continue with 'hypha plan retry " + status.plan().id()
                        + "', or take it back with 'hypha plan rollback "
                        + status.plan().id() + "'.");
                out().println("To go on without a tenant: 'hypha plan skip "
                        + status.plan().id() + " --tenant NAME'.");
            }
            status.tasks().stream()
                    .filter(task -> task.orders().contains("approve"))
                    .findFirst()
                    .ifPresent(task -> out().println("Start wave " + task.wave() + " with 'hypha plan approve "
                            + status.plan().id() + "'."));
        });
    }
}
