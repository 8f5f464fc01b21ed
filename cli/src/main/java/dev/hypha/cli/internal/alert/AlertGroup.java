package dev.hypha.cli.internal.alert;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.Surroundings;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/// The command `hypha alerts`, and its subcommands.
public final class AlertGroup implements CommandGroup {
    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add(
                "alerts",
                words -> new CommandTree(words)
                        .add("show", _ -> new AlertDescription(surroundings))
                        .add("silence", _ -> new SilenceCommands.Add(surroundings))
                        .add("silences", _ -> new SilenceCommands.Listing(surroundings))
                        .add("unsilence", _ -> new SilenceCommands.End(surroundings))
                        .add("check", _ -> new SettingsCheck(surroundings))
                        .add("test", _ -> new ReceiverCheck(surroundings))
                        .add("replay", _ -> new ReplayCommand(surroundings))
                        .belowRunnable(new CommandLine(new AlertListing(surroundings))));
    }

    @Override
    public Optional<String> refusal(Exception failure) {
        return failure instanceof ConsoleClient.Refusal ? Optional.ofNullable(failure.getMessage()) : Optional.empty();
    }

    @Override
    public List<String> longRunning() {
        return List.of("alerts replay");
    }
}
