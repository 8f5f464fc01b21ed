package dev.hypha.cli.internal.ledger;

import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.Proposal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands that review proposals, and vote.
final class ProposalCommands {
    private static final int SUMMARY_MAX = 80;

    private ProposalCommands() {}

    abstract static class ById extends ProposalCommand {
        @Parameters(paramLabel = "ID", description = "The number of the proposal.")
        long id;

        ById(Surroundings surroundings) {
            super(surroundings);
        }
    }

    @Command(name = "show", description = "Shows all that a proposal would do, and its votes.")
    static final class Show extends ById {
        Show(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        Proposal proposal(Ledger ledger) throws InterruptedException {
            return ledger.proposal(id);
        }
    }

    @Command(name = "approve", description = "Approves a proposal in the name of your organisation.")
    static final class Approve extends ById {
        Approve(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        Proposal proposal(Ledger ledger) throws InterruptedException {
            return ledger.approve(id);
        }
    }

    @Command(name = "reject", description = "Rejects a waiting proposal, or withdraws your own.")
    static final class Reject extends ById {
        Reject(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        Proposal proposal(Ledger ledger) throws InterruptedException {
            return ledger.reject(id);
        }
    }

    @Command(name = "proposals", description = "Lists the open proposals.")
    static final class Ls extends LedgerCommand {
        @Option(names = "--all", description = "Also those that have ended.")
        private boolean all;

        Ls(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Ledger ledger) throws InterruptedException {
            List<ProposalCommand.Row> rows = ledger.proposals().stream()
                    .filter(each -> all || each.open())
                    .map(ProposalCommand.Row::of)
                    .toList();
            Table table = new Table("ID", "AUTHOR", "STATUS", "APPROVED BY", "MOTION");
            rows.forEach(row -> table.add(
                    Long.toString(row.id()),
                    row.author(),
                    DisplayText.lower(row.status()),
                    String.join(",", row.approvals()),
                    row.summary().length() > SUMMARY_MAX
                            ? row.summary().substring(0, SUMMARY_MAX) + "... (see show)"
                            : row.summary()));
            return rows.isEmpty()
                    ? print(rows, all ? "no proposals" : "no open proposals")
                    : print(rows, () -> table.print(out()));
        }
    }

    @Command(name = "module", description = "Saves the module of a rule, so that you can review it.")
    static final class SaveModule extends LedgerCommand {
        @Parameters(index = "0", paramLabel = "SHA-256", description = "From 'show' or 'status'.")
        private String module = "";

        @Parameters(index = "1", paramLabel = "FILE", description = "Where to write it.")
        private Path file = Path.of("");

        SaveModule(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Ledger ledger) throws InterruptedException {
            byte[] bytes = ledger.download(module);
            save(resolve(file), bytes);
            return print(
                    Map.of("file", file.toString(), "bytes", bytes.length),
                    "wrote " + bytes.length + " bytes to " + file);
        }
    }
}
