package dev.hypha.cli;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The commands `coordination`, `lock`, `register` and `topic`.
final class CoordinationCommands {
    private CoordinationCommands() {}

    static CommandLine coordination(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("status", _ -> new CoordinationStatusCommand(surroundings))
                .add("check", _ -> new CoordinationCheckCommand(surroundings))
                .add("retire", _ -> new CoordinationRetireCommand(surroundings))
                .below(new CommandLine(new Groups()));
    }

    static CommandLine lock(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("ls", _ -> new LockListCommand(surroundings))
                .alias("list", "ls")
                .below(new CommandLine(new Locks()));
    }

    static CommandLine register(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("get", _ -> new RegisterCommand.Get(surroundings))
                .add("put", _ -> new RegisterCommand.Put(surroundings))
                .add("delete", _ -> new RegisterCommand.Delete(surroundings))
                .add("ls", _ -> new RegisterCommand.Listing(surroundings))
                .alias("list", "ls")
                .add("watch", _ -> new RegisterCommand.Watch(surroundings))
                .below(new CommandLine(new Register()));
    }

    static CommandLine topic(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("tail", _ -> new TopicTailCommand(surroundings))
                .below(new CommandLine(new Topics()));
    }

    @Command(name = "coordination", description = "Shows and manages the consensus groups of a cluster.")
    private static final class Groups extends Help {}

    @Command(name = "lock", description = "Shows the locks of a cluster.")
    private static final class Locks extends Help {}

    @Command(name = "register", description = "Reads, writes and watches the registers of a cluster.")
    private static final class Register extends Help {}

    @Command(name = "topic", description = "Shows the events of a cluster's bus.")
    private static final class Topics extends Help {}
}
