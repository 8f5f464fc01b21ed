package dev.hypha.cli.internal.alert;

import dev.hypha.alerts.console.AlertSettings;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `hypha alerts check`.
@Command(name = "check", description = "Finds the mistakes in a file for 'hypha console --alerts'. It sends nothing.")
final class SettingsCheck extends Subcommand {
    @Parameters(paramLabel = "FILE", description = "The settings of alerts.")
    private Path file = Path.of("");

    SettingsCheck(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() {
        try {
            out().println(file + " is valid: " + AlertSettings.load(file));
            return OK;
        } catch (IllegalArgumentException e) {
            err().println("hypha: " + e.getMessage());
            return NOT_WELL;
        }
    }
}
