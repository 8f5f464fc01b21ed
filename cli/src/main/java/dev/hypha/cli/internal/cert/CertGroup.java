package dev.hypha.cli.internal.cert;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.Help;
import dev.hypha.cli.internal.support.Surroundings;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The commands of `hypha cert`.
public final class CertGroup implements CommandGroup {
    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add("cert", words -> cert(surroundings, words));
    }

    @Override
    public List<String> longRunning() {
        return List.of("cert renew");
    }

    private static CommandLine cert(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("status", _ -> new StatusCommand(surroundings))
                .add("join", _ -> new JoinCommand(surroundings))
                .add("renew", _ -> new RenewCommand(surroundings))
                .add("trust", _ -> new TrustCommand(surroundings))
                .below(new CommandLine(new Certificate()));
    }

    @Command(name = "cert", description = "Manages a node's or a client's own certificate.")
    private static final class Certificate extends Help {}
}
