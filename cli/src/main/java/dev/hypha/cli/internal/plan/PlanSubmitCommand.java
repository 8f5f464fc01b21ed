package dev.hypha.cli.internal.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.cli.internal.support.DefaultLog;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.local.LocalRuntime;
import dev.hypha.rollout.Plan;
import dev.hypha.rollout.PlanCheck;
import dev.hypha.rollout.PlanPreview;
import dev.hypha.rollout.Rollout;
import dev.hypha.rollout.RolloutDriver;
import dev.hypha.rollout.RolloutState;
import dev.hypha.rollout.Rollouts;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hypha plan submit`.
@Command(
        name = "submit",
        description = "Checks a plan, starts it, and shows its progress. It continues if this command is interrupted.",
        footer = {
            "",
            "Exit code 0: completed; 1: it has mistakes or has stopped earlier, or no node could be reached; 2: wrong usage."
        })
final class PlanSubmitCommand extends PlanCommand {
    @Parameters(paramLabel = "FILE", description = "YAML or JSON; docs/rollouts.md lists the keys.")
    private Path file = Path.of("");

    @Option(
            names = "--dry-run",
            description =
                    "Print stages, locks and what would change. Without --peer, this process reads the targets itself, and knows only the built-in steps.")
    private boolean dryRun;

    @Option(names = "--show-secrets", description = "With --dry-run: do not hide passwords, tokens and keys.")
    private boolean showsSecrets;

    @Option(names = "--detach", description = "Do not wait.")
    private boolean detach;

    @Option(
            names = "--idempotency-key",
            paramLabel = "TEXT",
            description = "The same plan with the same key is submitted only once.")
    private Optional<String> key = Optional.empty();

    PlanSubmitCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (showsSecrets && !dryRun) {
            throw wrong("--show-secrets needs --dry-run");
        } else if (!dryRun || hasPeers()) {
            return super.call();
        }
        DefaultLog.quiet();
        try (LocalRuntime here = LocalRuntime.start();
                RolloutDriver _ = RolloutDriver.builder(here).allow("*").start()) {
            return run(Rollouts.of(here));
        }
    }

    @Override
    int run(Rollouts rollouts) throws InterruptedException {
        Plan plan = Plan.read(file);
        if (dryRun) {
            PlanCheck check = showsSecrets ? rollouts.checkShowingSecrets(plan) : rollouts.check(plan);
            ObjectNode json = (ObjectNode) RecordJson.of(check.preview());
            json.set("rules", RecordJson.of(check.rules()));
            json.set("warnings", RecordJson.of(check.warnings()));
            print(json, () -> describe(check.preview(), check.rules()));
            warn(check.warnings());
            return OK;
        }
        Rollout rollout = key.isPresent() ? rollouts.submit(plan, key.get()) : rollouts.submit(plan);
        warn(rollout.warnings());
        if (detach) {
            print(rollout.status());
            return OK;
        }
        err().println("submitted as " + rollout.id());
        return follow(rollout, 0, List.of()).plan().state() == RolloutState.COMPLETED ? OK : NOT_WELL;
    }

    private void warn(List<String> warnings) {
        warnings.forEach(each -> err().println(DisplayText.line("warning: HYP-ROLL-008 " + each)));
    }

    private void describe(PlanPreview plan, List<String> rules) {
        say(plan.name() + ": up to " + plan.maxConcurrency() + " at once"
                + (plan.locks().isEmpty() ? "" : "; the whole plan locks " + String.join(", ", plan.locks())));
        rules.forEach(this::say);
        for (PlanPreview.TaskPreview task : plan.tasks()) {
            say("");
            say(task.tenant() + ", in wave " + task.wave() + ", locks " + String.join(", ", task.locks()));
            for (PlanPreview.StagePreview stage : task.stages()) {
                say("  stage " + stage.name() + ": " + String.join(", ", stage.steps()));
                stage.changes().forEach(change -> {
                    say("    " + change.what());
                    change.before()
                            .ifPresent(text -> Stream.of(text.split("\\R")).forEach(line -> say("      - " + line)));
                    change.after()
                            .ifPresent(text -> Stream.of(text.split("\\R")).forEach(line -> say("      + " + line)));
                });
                stage.unknown().forEach(why -> say("    not known: " + why));
                say("    health: " + stage.health());
            }
        }
    }

    private void say(String line) {
        out().println(DisplayText.line(line));
    }
}
