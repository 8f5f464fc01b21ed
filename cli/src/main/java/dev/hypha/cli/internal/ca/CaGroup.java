package dev.hypha.cli.internal.ca;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.Help;
import dev.hypha.cli.internal.support.Surroundings;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The commands of `hypha ca`.
public final class CaGroup implements CommandGroup {
    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add("ca", words -> ca(surroundings, words));
    }

    @Override
    public List<String> longRunning() {
        return List.of("ca serve");
    }

    private static CommandLine ca(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("init", _ -> new InitCommand(surroundings))
                .add("issue", _ -> new IssueCommand(surroundings))
                .add("csr", _ -> new CsrCommand(surroundings))
                .add("sign", _ -> new SignCommand(surroundings))
                .add("revoke", _ -> new RevokeCommand(surroundings))
                .add("crl", _ -> new CrlCommand(surroundings))
                .add("show", _ -> new ShowCommand(surroundings))
                .add("token", _ -> new TokenCommand(surroundings))
                .add("serve", _ -> new ServeCommand(surroundings))
                .below(new CommandLine(new Authority()));
    }

    @Command(
            name = "ca",
            description = "Manages a certificate authority for one cluster, in a folder.",
            footer = {
                "",
                "First steps:",
                "  hypha ca init            makes an authority in ./hypha-ca",
                "  hypha ca issue worker-1  makes a key and a certificate in ./worker-1"
            })
    private static final class Authority extends Help {}
}
