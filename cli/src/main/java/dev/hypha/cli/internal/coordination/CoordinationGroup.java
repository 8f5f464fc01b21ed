package dev.hypha.cli.internal.coordination;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.Help;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.coordination.CoordinationException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The commands `coordination`, `lock`, `register` and `topic`.
public final class CoordinationGroup implements CommandGroup {
    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add("coordination", words -> coordination(surroundings, words))
                .add("lock", words -> lock(surroundings, words))
                .add("register", words -> register(surroundings, words))
                .add("topic", words -> topic(surroundings, words));
    }

    @Override
    public Optional<String> refusal(Exception failure) {
        return failure instanceof CoordinationException ? Optional.ofNullable(failure.getMessage()) : Optional.empty();
    }

    @Override
    public List<String> longRunning() {
        return List.of("register watch", "topic tail");
    }

    private static CommandLine coordination(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("status", _ -> new CoordinationStatusCommand(surroundings))
                .add("check", _ -> new CoordinationCheckCommand(surroundings))
                .add("retire", _ -> new CoordinationRetireCommand(surroundings))
                .add("lead", _ -> new CoordinationLeadCommand(surroundings))
                .add("reload", _ -> new CoordinationReloadCommand(surroundings))
                .add("spaces", _ -> new CoordinationSpacesCommand(surroundings))
                .add("backup", _ -> new BackupCommands.Backup(surroundings))
                .add("restore", _ -> new BackupCommands.Restore(surroundings))
                .add("export", _ -> new BackupCommands.Export(surroundings))
                .below(new CommandLine(new Groups()));
    }

    private static CommandLine lock(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("ls", _ -> new LockListCommand(surroundings))
                .alias("list", "ls")
                .add("release", _ -> new LockReleaseCommand(surroundings))
                .below(new CommandLine(new Locks()));
    }

    private static CommandLine register(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("get", _ -> new RegisterCommand.Get(surroundings))
                .add("put", _ -> new RegisterCommand.Put(surroundings))
                .add("delete", _ -> new RegisterCommand.Delete(surroundings))
                .add("ls", _ -> new RegisterCommand.Listing(surroundings))
                .alias("list", "ls")
                .add("watch", _ -> new RegisterCommand.Watch(surroundings))
                .below(new CommandLine(new Register()));
    }

    private static CommandLine topic(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("tail", _ -> new TopicTailCommand(surroundings))
                .below(new CommandLine(new Topics()));
    }

    @Command(
            name = "coordination",
            description = "Shows and manages the consensus groups of a cluster.",
            footer = {"", "docs/coordination.md explains them."})
    private static final class Groups extends Help {}

    @Command(name = "lock", description = "Shows and releases the locks of a cluster.")
    private static final class Locks extends Help {}

    @Command(name = "register", description = "Reads, writes and watches the registers of a cluster.")
    private static final class Register extends Help {}

    @Command(name = "topic", description = "Shows the events of a cluster's bus.")
    private static final class Topics extends Help {}
}
