package dev.hypha.cli.internal.policy;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.Help;
import dev.hypha.cli.internal.support.Surroundings;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The commands of `hypha policy`.
public final class PolicyGroup implements CommandGroup {
    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add("policy", words -> policy(surroundings, words));
    }

    private static CommandLine policy(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("test", _ -> new PolicyTestCommand(surroundings))
                .add("check", _ -> new PolicyCheckCommand(surroundings))
                .add("starter", _ -> new PolicyStarterCommand(surroundings))
                .below(new CommandLine(new Policies()));
    }

    @Command(
            name = "policy",
            description = "Writes, checks and tests policies, which say who may do what on the nodes of a cluster.",
            footer = {
                "",
                "docs/security.md explains policies. First steps:",
                "  hypha policy starter > policy.yaml",
                "  hypha policy test --policy policy.yaml --as spiffe://hypha/client/web \\",
                "      --function shop.Orders.total"
            })
    private static final class Policies extends Help {}
}
