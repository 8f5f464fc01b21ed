package dev.hypha.cli.internal.ledger;

import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.LedgerStatus;
import dev.hypha.ledger.Proposal;
import dev.hypha.ledger.Roster;
import dev.hypha.ledger.SpaceRules;
import java.util.Map;
import picocli.CommandLine.Command;

/// `hypha ledger status`.
@Command(name = "status", description = "Shows members, weights and spaces. Exits with 1 if the member cannot serve.")
final class ShowStatus extends LedgerCommand {
    ShowStatus(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    int run(Ledger ledger) throws InterruptedException {
        LedgerStatus status = ledger.status();
        Map<String, Object> json = Map.of(
                "name",
                status.name(),
                "ledger",
                status.id(),
                "member",
                status.member(),
                "state",
                status.state(),
                "serving",
                status.serving(),
                "signedRound",
                status.signedRound(),
                "roster",
                status.roster(),
                "heard",
                status.heard(),
                "spaces",
                status.spaces(),
                "openProposals",
                status.open().stream().map(Proposal::id).toList());
        print(json, () -> print(status));
        return status.serving() ? OK : NOT_WELL;
    }

    private void print(LedgerStatus status) {
        Roster roster = status.roster();
        out().println("ledger " + status.name() + " " + status.id());
        out().println(status.member() + " is " + status.state() + (status.serving() ? "" : ", and cannot serve")
                + "; roster " + roster.number() + ", signed round " + status.signedRound() + ", open proposals "
                + status.open().size());
        out().println();
        Table members = new Table("MEMBER", "WEIGHT", "SHARE", "ADDRESS", "HEARD");
        roster.members()
                .forEach(each -> members.add(
                        each.name(),
                        Long.toString(each.weight()),
                        100 * each.weight() / roster.weight() + "%",
                        each.address(),
                        status.heard().contains(each.name()) ? "yes" : "no"));
        members.print(out());
        out().println();
        Table spaces = new Table("SPACE", "WRITERS", "APPROVALS", "RULE");
        status.spaces()
                .forEach(each -> spaces.add(
                        each.space(),
                        each.writers().isEmpty() ? "all" : String.join(",", each.writers()),
                        Integer.toString(each.approvals()),
                        each.rule().map(SpaceRules.Rule::module).orElse("-")));
        spaces.print(out());
    }
}
