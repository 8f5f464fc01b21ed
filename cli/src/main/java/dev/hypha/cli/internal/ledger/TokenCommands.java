package dev.hypha.cli.internal.ledger;

import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.ledger.Account;
import dev.hypha.ledger.Booking;
import dev.hypha.ledger.Founding;
import dev.hypha.ledger.Ledger;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands for tokens.
final class TokenCommands {
    private TokenCommands() {}

    @Command(name = "balances", description = "Lists the tokens of all members.")
    static final class Ls extends LedgerCommand {
        Ls(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Ledger ledger) throws InterruptedException {
            List<Account> accounts = ledger.accounts();
            Table table = new Table("MEMBER", "BALANCE", "BONDED", "BOUND", "FREE");
            accounts.forEach(each -> table.add(
                    each.member(), "" + each.balance(), "" + each.bonded(), "" + each.bound(), "" + each.free()));
            return accounts.isEmpty()
                    ? print(accounts, "no tokens; 'hypha ledger propose issue' creates some")
                    : print(accounts, () -> table.print(out()));
        }
    }

    @Command(name = "history", description = "Lists the changes of a member's balance, the oldest first.")
    static final class History extends LedgerCommand {
        @Parameters(paramLabel = "MEMBER", arity = "0..1", description = "Whose (default: your own).")
        private Optional<String> member = Optional.empty();

        History(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Ledger ledger) throws InterruptedException {
            String name = member.isPresent() ? member.get() : ledger.status().member();
            List<Booking> all = ledger.history(name);
            Table table = new Table("NUMBER", "KIND", "AMOUNT", "BALANCE", "OTHER", "ID");
            all.forEach(each -> table.add(
                    "" + each.number(), each.kind(), "" + each.amount(), "" + each.balance(), each.other(), each.id()));
            return all.isEmpty()
                    ? print(
                            all,
                            "no bookings of " + name
                                    + "; they are recorded once all members run a release that has them")
                    : print(all, () -> table.print(out()));
        }
    }

    abstract static class Payment extends LedgerCommand {
        @Parameters(index = "0", paramLabel = "MEMBER", description = "Who gets them.")
        String to = "";

        @Parameters(index = "1", paramLabel = "AMOUNT", description = "A whole number.")
        long amount;

        @Option(
                names = "--id",
                paramLabel = "ID",
                description = "Pay only once for this id, so that it is safe to repeat.")
        Optional<String> id = Optional.empty();

        Payment(Surroundings surroundings) {
            super(surroundings);
        }
    }

    @Command(name = "transfer", description = "Gives tokens to another member.")
    static final class Transfer extends Payment {
        Transfer(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Ledger ledger) throws InterruptedException {
            if (id.isPresent()) {
                ledger.transfer(id.get(), to, amount);
            } else {
                ledger.transfer(to, amount);
            }
            return print(Map.of("to", to, "amount", amount), "transferred " + amount + " to " + to);
        }
    }

    @Command(name = "send", description = "Locks tokens for good, so that another ledger can credit them.")
    static final class Send extends Payment {
        @Option(
                names = "--to-ledger",
                required = true,
                paramLabel = "FOUNDING",
                description = "The founding file of a ledger that trusts this one.")
        private Path founding = Path.of("");

        Send(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Ledger ledger) throws InterruptedException {
            Founding other = Founding.read(resolve(founding));
            if (other.roster().member(to).isEmpty()) {
                err().println(DisplayText.line("hypha: '" + to + "' is none of the founders "
                        + other.roster().names() + "; the tokens arrive only when " + other.name()
                        + " has a member of that name"));
            }
            String register = "ledger/"
                    + (id.isPresent()
                            ? ledger.send(id.get(), other.id(), to, amount)
                            : ledger.send(other.id(), to, amount));
            return print(
                    Map.of("register", register),
                    "locked " + amount + " for " + to + "; " + other.name()
                            + " must import the output of: hypha ledger receipt " + register);
        }
    }

    @Command(name = "bond", description = "Sets how many tokens you offer as your weight in a later roster.")
    static final class Bond extends LedgerCommand {
        @Parameters(paramLabel = "AMOUNT", description = "From 0 to your balance.")
        private long amount;

        Bond(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        int run(Ledger ledger) throws InterruptedException {
            ledger.bond(amount);
            return print(Map.of("bonded", amount), "bonded " + amount);
        }
    }
}
