package dev.hypha.cli.internal.alert;

import dev.hypha.alerts.console.AlertSettings;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hypha alerts test`.
@Command(name = "test", description = "Sends a test alert to each receiver of a file. It needs no console.")
final class ReceiverCheck extends Subcommand {
    @Parameters(paramLabel = "FILE", description = "The settings of alerts.")
    private Path file = Path.of("");

    @Option(names = "--cluster", paramLabel = "NAME", description = "The cluster that the alert names (default: test).")
    private String cluster = "test";

    ReceiverCheck(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() throws InterruptedException {
        Map<String, Optional<String>> problems;
        try {
            problems = AlertSettings.load(file).sendTest(cluster);
        } catch (IllegalArgumentException e) {
            err().println("hypha: " + e.getMessage());
            return NOT_WELL;
        }
        if (problems.isEmpty()) {
            err().println("hypha: HYP-ALERT-002 " + file + " has no receivers; docs/alerts.md shows how to add one");
            return NOT_WELL;
        }
        problems.forEach((receiver, problem) -> problem.ifPresentOrElse(
                why -> err().println("hypha: HYP-ALERT-003 " + receiver + " does not get the test alert: " + why),
                () -> out().println(receiver + " has confirmed the test alert")));
        return problems.values().stream().allMatch(Optional::isEmpty) ? OK : NOT_WELL;
    }
}
