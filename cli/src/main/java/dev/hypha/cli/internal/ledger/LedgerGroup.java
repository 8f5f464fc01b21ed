package dev.hypha.cli.internal.ledger;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Help;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.ledger.LedgerException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The commands of `hypha ledger`.
public final class LedgerGroup implements CommandGroup {
    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add(
                "ledger",
                words -> new CommandTree(words)
                        .add("init", _ -> new FolderCommands.Init(surroundings))
                        .add("found", _ -> new FolderCommands.Found(surroundings))
                        .add("join", _ -> new FolderCommands.Join(surroundings))
                        .add("run", _ -> new RunMember(surroundings))
                        .add("status", _ -> new ShowStatus(surroundings))
                        .add("put", _ -> new RegisterCommands.Put(surroundings))
                        .add("get", _ -> new RegisterCommands.Get(surroundings))
                        .add("ls", _ -> new RegisterCommands.Ls(surroundings))
                        .alias("list", "ls")
                        .add("delete", _ -> new RegisterCommands.Delete(surroundings))
                        .add("lock", _ -> new LockCommands.Lock(surroundings))
                        .add("locks", _ -> new LockCommands.Locks(surroundings))
                        .add("receipt", _ -> new ReceiptCommands.Fetch(surroundings))
                        .add("verify", _ -> new ReceiptCommands.Verify(surroundings))
                        .add("propose", rest -> proposing(rest, surroundings))
                        .add("proposals", _ -> new ProposalCommands.Ls(surroundings))
                        .add("show", _ -> new ProposalCommands.Show(surroundings))
                        .add("approve", _ -> new ProposalCommands.Approve(surroundings))
                        .add("reject", _ -> new ProposalCommands.Reject(surroundings))
                        .add("module", _ -> new ProposalCommands.SaveModule(surroundings))
                        .add("balances", _ -> new TokenCommands.Ls(surroundings))
                        .add("history", _ -> new TokenCommands.History(surroundings))
                        .add("transfer", _ -> new TokenCommands.Transfer(surroundings))
                        .add("bond", _ -> new TokenCommands.Bond(surroundings))
                        .add("send", _ -> new TokenCommands.Send(surroundings))
                        .add("import", _ -> new ReceiptCommands.Import(surroundings))
                        .below(new CommandLine(new Ledgers())));
    }

    private static CommandLine proposing(List<String> words, Surroundings surroundings) {
        return new CommandTree(words)
                .add("put", _ -> new ProposeCommands.Put(surroundings))
                .add("delete", _ -> new ProposeCommands.Delete(surroundings))
                .add("space", _ -> new ProposeCommands.Space(surroundings))
                .add("roster", _ -> new ProposeCommands.NextRoster(surroundings))
                .add("issue", _ -> new ProposeCommands.Issue(surroundings))
                .add("trust", _ -> new ProposeCommands.Trust(surroundings))
                .below(new CommandLine(new Proposing()));
    }

    @Override
    public Optional<String> refusal(Exception failure) {
        // Other members have written parts of it.
        return failure instanceof LedgerException
                ? Optional.ofNullable(failure.getMessage()).map(DisplayText::line)
                : Optional.empty();
    }

    @Command(
            name = "ledger",
            description = "Shares registers, approvals and tokens between organisations.",
            footer = {"", "docs/ledger.md is the guide."})
    private static final class Ledgers extends Help {}

    @Command(name = "propose", description = "Asks the members to approve a change, and prints the id of the proposal.")
    private static final class Proposing extends Help {}
}
