package dev.hypha.cli.internal.durable;

import dev.hypha.cli.internal.support.DefaultLog;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.WorkflowCheck;
import dev.hypha.durable.WorkflowCheck.Result;
import dev.hypha.durable.WorkflowCheck.Verdict;
import dev.hypha.local.LocalRuntime;
import dev.hypha.local.LocalRuntimeBuilder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "check",
        description = "Replays stored workflows with new code, and lists those that its deployment would block.",
        footer = {
            "",
            "Examples:",
            "  hypha durable check --class-path shop-2.jar --peer tcp://worker-1:7400",
            "  hypha durable check --class-path shop-2.jar --from exports.jsonl",
            "",
            "The workflows' own code runs here, on a copy. No step runs, and the store",
            "stays as it is. docs/checking-workflows.md is the guide.",
            "Exit code 1: a call would not go on, or was left out; 2: wrong usage."
        })
final class CheckCommand extends DurableCommand.Reading {
    @Mixin
    private CallSelection selection = new CallSelection();

    /// The launchers take it before Java starts.
    @Option(
            names = "--class-path",
            paramLabel = "JARS",
            description = "Jars with the new code, separated as in a Java class path.")
    private Optional<String> classPath = Optional.empty();

    @Option(
            names = "--from",
            paramLabel = "PATH",
            description = "Check the exports in this file or folder, and ask no store; repeat for more.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--setups",
            description = "Run the NodeSetups of the new code, for workflows that are instance methods.")
    private boolean runsSetups;

    @Option(
            names = "--setting",
            paramLabel = "NAME=VALUE",
            description = "A setting for these NodeSetups; repeat for more.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--fail-undecided", description = "Also fail if a history could not be replayed to its end.")
    private boolean failsUndecided;

    @Option(names = "--strict-replay", description = "Block what workers with durable.strict-replay block.")
    private boolean isStrict;

    @Option(names = "--lenient-replay", description = "Only warn of what workers with durable.lenient-replay warn of.")
    private boolean isLenient;

    /// @param leftOut the ids of the calls that could not be exported
    private record Report(List<Result> calls, List<String> leftOut) {}

    private interface Source {
        /// Returns the ids that it has left out.
        List<String> replay(WorkflowCheck check, Consumer<Result> results) throws InterruptedException;
    }

    CheckCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (classPath.isPresent()) {
            throw wrong("only the script hypha reads --class-path; under java, put the jars on its class path");
        } else if (!settings.isEmpty() && !runsSetups) {
            throw wrong("--setting needs --setups");
        } else if (files.isEmpty()) {
            return super.call();
        } else if (selection.isGiven() || wasGiven("--path") || wasGiven("--url")) {
            throw wrong("--from checks all exports that it finds; give no ids, filters or store with it");
        }
        DefaultLog.quiet();
        CallProgress progress = new CallProgress(err(), "");
        try {
            return check((check, results) -> {
                for (Path each : files) {
                    check.replayAll(each, results.andThen(_ -> progress.advance()));
                }
                return List.of();
            });
        } catch (IllegalStateException e) { // of a setup, or of catalogues that conflict
            err().println("hypha: " + e.getMessage());
            return NOT_WELL;
        }
    }

    @Override
    int run(DurableOperator operator) throws InterruptedException {
        return check((check, results) ->
                selection.export(operator, err(), export -> check.replay(export).forEach(results)));
    }

    private int check(Source source) throws InterruptedException {
        LocalRuntimeBuilder builder = LocalRuntime.builder();
        settings.forEach(builder::setting);
        List<Result> results = new ArrayList<>();
        try (LocalRuntime newCode = (runsSetups ? builder.setupsOnClassPath() : builder).start();
                WorkflowCheck check = WorkflowCheck.start(newCode, this::withReplayRule)) {
            Report report = new Report(results, source.replay(check, results::add));
            print(report, () -> describe(report));
            if (!report.leftOut.isEmpty() || results.stream().anyMatch(this::fails)) {
                return NOT_WELL;
            } else if (results.stream().anyMatch(it -> it.verdict() == Verdict.UNDECIDED)) {
                err().println("hypha: the deployment may still block the undecided workflows; to fail for them, add"
                        + " --fail-undecided");
            }
            return OK;
        }
    }

    private boolean fails(Result result) {
        return failsUndecided
                ? result.verdict() != Verdict.FITS
                : result.verdict().stopsCall();
    }

    private void describe(Report report) {
        for (Result each : report.calls) {
            if (each.verdict() != Verdict.FITS || !each.warnings().isEmpty()) {
                String below = each.id().equals(each.exportId()) ? "" : ", below '" + each.exportId() + "'";
                out().println(DisplayText.line("'" + each.id() + "' of " + each.function() + below));
                out().println("  " + nameOf(each.verdict()) + ": " + DisplayText.line(each.message()));
                each.warnings().forEach(warning -> out().println("  warning: " + DisplayText.line(warning)));
            }
        }
        String counts = Stream.of(Verdict.values())
                .map(verdict -> nameOf(verdict) + " "
                        + report.calls.stream()
                                .filter(it -> it.verdict() == verdict)
                                .count())
                .collect(Collectors.joining(", "));
        out().println(counts + (report.leftOut.isEmpty() ? "" : ", left out " + report.leftOut.size()));
    }

    private static String nameOf(Verdict verdict) {
        return verdict.name().toLowerCase(Locale.ROOT);
    }

    private DurableOptions withReplayRule(DurableOptions options) {
        DurableOptions unlessStrict = isLenient ? options.lenientReplay() : options;
        return isStrict ? options.strictReplay() : unlessStrict;
    }
}
