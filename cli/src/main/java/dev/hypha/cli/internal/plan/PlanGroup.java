package dev.hypha.cli.internal.plan;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Help;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.rollout.OwnedPlan;
import dev.hypha.rollout.PlanEvent;
import dev.hypha.rollout.PlanSummary;
import dev.hypha.rollout.Rollout;
import dev.hypha.rollout.RolloutEvent;
import dev.hypha.rollout.RolloutException;
import dev.hypha.rollout.RolloutState;
import dev.hypha.rollout.Rollouts;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The commands of `hypha plan`.
public final class PlanGroup implements CommandGroup {
    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add("plan", words -> plan(surroundings, words));
    }

    @Override
    public Optional<String> refusal(Exception failure) {
        return failure instanceof RolloutException ? Optional.ofNullable(failure.getMessage()) : Optional.empty();
    }

    @Override
    public List<String> longRunning() {
        return List.of("plan");
    }

    private static CommandLine plan(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("submit", _ -> new PlanSubmitCommand(surroundings))
                .add("ls", _ -> new Listing(surroundings))
                .alias("list", "ls")
                .add("status", _ -> new Status(surroundings))
                .add("events", _ -> new Events(surroundings))
                .add("pause", _ -> new PlanControlCommand.Pause(surroundings))
                .add("resume", _ -> new PlanControlCommand.Resume(surroundings))
                .add("cancel", _ -> new PlanControlCommand.Cancel(surroundings))
                .add("retry", _ -> new PlanControlCommand.RetryFailed(surroundings))
                .add("rollback", _ -> new PlanControlCommand.RollBack(surroundings))
                .add("skip", _ -> new PlanControlCommand.Skip(surroundings))
                .add("approve", _ -> new PlanControlCommand.Approve(surroundings))
                .add("take-over", _ -> new TakeOver(surroundings))
                .add("forget", _ -> new Forget(surroundings))
                .below(new CommandLine(new Plans()));
    }

    @Command(
            name = "plan",
            description = "Rolls changes out to tenants in stages, and takes them back.",
            footer = {"", "docs/rollouts.md is the guide."})
    private static final class Plans extends Help {}

    @Command(name = "ls", aliases = "list", description = "Lists the plans, the latest first.")
    private static final class Listing extends PlanCommand {
        Listing(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Rollouts rollouts) throws InterruptedException {
            Table table = new Table("PLAN", "STATE", "SUBMITTED", "TASKS", "OWNER");
            ObjectNode json = JsonNodeFactory.instance.objectNode();
            ArrayNode plans = json.putArray("plans");
            for (OwnedPlan owned : rollouts.listWithOwners()) {
                PlanSummary plan = owned.plan();
                table.add(
                        plan.id(),
                        plan.state().text(),
                        plan.submitted().truncatedTo(ChronoUnit.SECONDS).toString(),
                        plan.counts(),
                        owned.owner().isEmpty() ? "-" : owned.owner());
                plans.add(((ObjectNode) RecordJson.of(plan)).put("owner", owned.owner()));
            }
            print(
                    json,
                    plans.isEmpty()
                            ? () -> out().println("no plans; 'hypha plan submit FILE' starts one")
                            : () -> table.print(out()));
            return OK;
        }
    }

    @Command(name = "status", description = "Shows each tenant's stage, and what it does or waits for.")
    private static final class Status extends PlanCommand.SinglePlan {
        @Option(names = "--wait", description = "Wait until the plan stops, and exit with 1 unless it has completed.")
        private boolean waits;

        Status(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Rollout rollout) throws InterruptedException {
            if (waits) {
                return follow(rollout, position(rollout), List.of()).plan().state() == RolloutState.COMPLETED
                        ? OK
                        : NOT_WELL;
            }
            print(rollout.status());
            return OK;
        }
    }

    @Command(name = "events", description = "Prints the events of a plan's tasks, one on each line.")
    private static final class Events extends PlanCommand.SinglePlan {
        @Option(names = "--after", paramLabel = "POSITION", description = "Only the events after this position.")
        private long after;

        @Option(
                names = {"-f", "--follow"},
                description = "Also print new events, until Ctrl-C.")
        private boolean follows;

        @Option(
                names = "--whole-plan",
                description = "The events of the plan itself instead: started, paused, completed and so on.")
        private boolean wholePlan;

        Events(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Rollout rollout) throws InterruptedException {
            if (wholePlan) {
                Function<PlanEvent, String> line = event -> line(event, event.at() + " " + event.text());
                if (follows) {
                    return follow(Long.MAX_VALUE, listener -> rollout.watchPlanEvents(after, listener), line);
                }
                rollout.planEvents(after).stream().map(line).forEach(out()::println);
                return OK;
            }
            Function<RolloutEvent, String> line = event -> line(event, event.at() + " " + event.text());
            if (follows) {
                return follow(Long.MAX_VALUE, listener -> rollout.watch(after, listener), line);
            }
            rollout.events(after).stream().map(line).forEach(out()::println);
            return OK;
        }

        private String line(Record event, String text) {
            return isJson() ? RecordJson.of(event).toString() : DisplayText.line(text);
        }
    }

    @Command(name = "take-over", description = "Makes you the owner of a plan, whose steps then run with your rights.")
    private static final class TakeOver extends PlanCommand.SinglePlan {
        TakeOver(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Rollout rollout) throws InterruptedException {
            rollout.takeOver();
            String owner = rollout.owner();
            print(
                    Map.of("plan", rollout.id(), "owner", owner),
                    () -> out().println(DisplayText.line("the plan " + rollout.id() + " belongs to " + owner)));
            return OK;
        }
    }

    @Command(
            name = "forget",
            description = "Deletes a plan that has stopped, with its snapshots. It can no longer be rolled back.")
    private static final class Forget extends PlanCommand.SinglePlan {
        Forget(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Rollout rollout) throws InterruptedException {
            rollout.forget();
            print(Map.of("forgotten", rollout.id()), () -> out().println("the plan " + rollout.id() + " is forgotten"));
            return OK;
        }
    }
}
