package dev.hypha.cli.internal.ledger;

import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Versioned;
import dev.hypha.ledger.Account;
import dev.hypha.ledger.Founding;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.Member;
import dev.hypha.ledger.Motion;
import dev.hypha.ledger.Proposal;
import dev.hypha.ledger.Roster;
import dev.hypha.ledger.SpaceRules;
import dev.hypha.spi.FileTrouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands of `hypha ledger propose`.
final class ProposeCommands {
    private ProposeCommands() {}

    @Command(name = "put", description = "Proposes to write a register.")
    static final class Put extends ProposalCommand {
        @Mixin
        private WriteOptions.WithValue write = new WriteOptions.WithValue();

        Put(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        Proposal proposal(Ledger ledger) throws InterruptedException {
            return ledger.propose(write.writes());
        }
    }

    @Command(name = "delete", description = "Proposes to delete a register.")
    static final class Delete extends ProposalCommand {
        @Mixin
        private WriteOptions write = new WriteOptions();

        Delete(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        Proposal proposal(Ledger ledger) throws InterruptedException {
            return ledger.propose(write.writes());
        }
    }

    @Command(name = "space", description = "Proposes a new space, or other rules for one. What is not named stays.")
    static final class Space extends ProposalCommand {
        @Parameters(paramLabel = "SPACE", description = "Its name, or * for all that have no rules.")
        private String space = "";

        @Option(
                names = "--writer",
                split = ",",
                paramLabel = "MEMBER",
                description = "Who may write and approve; * for all.")
        private List<String> writers = List.of();

        @Option(
                names = "--approvals",
                paramLabel = "N",
                description = "How many of them must approve a commit; 0: none.")
        private Optional<Integer> approvals = Optional.empty();

        @Option(
                names = "--rule",
                paramLabel = "FILE",
                description = "A WebAssembly module that must accept each commit.")
        private Optional<Path> module = Optional.empty();

        @Option(names = "--fuel", paramLabel = "N", description = "The most that the rule may use (default: 1000000).")
        private Optional<Long> fuel = Optional.empty();

        @Option(names = "--no-rule", description = "Remove the rule.")
        private boolean noRule;

        Space(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        Proposal proposal(Ledger ledger) throws InterruptedException {
            SpaceRules before = present(ledger);
            List<String> named = writers.contains("*") ? List.of() : writers;
            Proposal proposal = ledger.propose(new Motion.SetRules(new SpaceRules(
                    space,
                    writers.isEmpty() ? before.writers() : named,
                    approvals.orElse(before.approvals()),
                    rule(ledger, before))));
            if (!present(ledger).equals(before) && ledger.reject(proposal.id()).status() == Proposal.Status.WITHDRAWN) {
                throw new LedgerException(
                        "HYP-LEDGER-005 the rules of '" + space + "' have changed just now; propose it again");
            }
            return proposal;
        }

        private SpaceRules present(Ledger ledger) throws InterruptedException {
            Registers<SpaceRules> all = ledger.registers("ledger", SpaceRules.class);
            Optional<Versioned<SpaceRules>> own = all.get("space/" + space);
            return (own.isPresent() ? own : all.get("space/" + SpaceRules.OTHERS))
                    .map(Versioned::value)
                    .orElseGet(() -> SpaceRules.open(space));
        }

        private Optional<SpaceRules.Rule> rule(Ledger ledger, SpaceRules before) throws InterruptedException {
            if (noRule
                    ? module.isPresent() || fuel.isPresent()
                    : fuel.isPresent() && module.isEmpty() && before.rule().isEmpty()) {
                throw wrong("--fuel needs a rule, and --no-rule goes with neither --rule nor --fuel");
            } else if (module.isEmpty()) {
                return before.rule()
                        .filter(_ -> !noRule)
                        .map(old -> new SpaceRules.Rule(old.module(), fuel.orElse(old.fuel())));
            }
            try {
                return Optional.of(ledger.upload(Files.readAllBytes(resolve(module.get())), fuel.orElse(1_000_000L)));
            } catch (IOException e) {
                throw new LedgerException("HYP-LEDGER-001 " + module.get() + " cannot be read: " + FileTrouble.of(e));
            }
        }
    }

    @Command(name = "roster", description = "Proposes other members, addresses or weights. All members restart for it.")
    static final class NextRoster extends ProposalCommand {
        @Option(
                names = "--add",
                paramLabel = "FILE",
                description = "A newcomer's member.json. It replaces a member of the same name, and keeps its weight.")
        private List<Path> added = List.of();

        @Option(names = "--remove", paramLabel = "MEMBER", description = "A member that leaves.")
        private List<String> removed = List.of();

        @Option(names = "--weight", split = ",", paramLabel = "MEMBER=N", description = "A new weight.")
        private Map<String, Long> weights = new LinkedHashMap<>();

        @Option(names = "--address", paramLabel = "MEMBER=HOST:PORT", description = "A new address.")
        private Map<String, String> addresses = new LinkedHashMap<>();

        @Option(names = "--by-stake", description = "Each member's bonded tokens become its weight.")
        private boolean staked;

        NextRoster(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        Proposal proposal(Ledger ledger) throws InterruptedException {
            Roster before = ledger.roster();
            Map<String, Member> members = new LinkedHashMap<>();
            Stream.concat(before.members().stream(), added.stream().map(file -> Member.read(resolve(file))))
                    .forEach(each -> members.merge(each.name(), each, NextRoster::replacing));
            Stream.of(removed, weights.keySet(), addresses.keySet())
                    .flatMap(Collection::stream)
                    .filter(name -> !members.containsKey(name))
                    .forEach(name -> {
                        throw wrong("there is no member '" + name + "'; there are " + members.keySet());
                    });
            removed.forEach(members::remove);
            Map<String, Long> wanted = staked ? bonds(ledger, members.keySet()) : weights;
            List<Member> next = members.values().stream()
                    .map(each -> each.withWeight(wanted.getOrDefault(each.name(), each.weight()))
                            .withAddress(addresses.getOrDefault(each.name(), each.address())))
                    .toList();
            if (!staked && next.equals(before.members())) {
                throw wrong("nothing would change; give --add, --remove, --weight, --address or --by-stake");
            }
            Roster roster = new Roster(before.number() + 1, next);
            ledger.registers("ledger", SpaceRules.class).list("space/").all().values().stream()
                    .map(Versioned::value)
                    .filter(each -> Math.max(1, each.approvals())
                            > each.writersIn(roster).size())
                    .forEach(each -> err().println(
                                    "hypha: '" + each.space() + "' will have too few writers for a commit, "
                                            + each.writersIn(roster) + "; propose other rules for it"));
            return ledger.propose(new Motion.ChangeRoster(roster, staked));
        }

        /// A new key keeps its member's weight, unless its file asks for more than the default.
        private static Member replacing(Member old, Member added) {
            return added.weight() == 1 ? added.withWeight(old.weight()) : added;
        }

        private Map<String, Long> bonds(Ledger ledger, Set<String> members) throws InterruptedException {
            if (!weights.isEmpty()) {
                throw wrong("--by-stake sets all weights; leave --weight out");
            }
            Map<String, Long> bonds = ledger.accounts().stream()
                    .filter(each -> each.bonded() > 0)
                    .collect(Collectors.toMap(Account::member, Account::bonded));
            List<String> without =
                    members.stream().filter(each -> !bonds.containsKey(each)).toList();
            if (!without.isEmpty()) {
                throw new LedgerException("HYP-LEDGER-007 " + without
                        + " have bonded nothing; they must run 'hypha ledger bond', or be removed");
            }
            return bonds;
        }
    }

    @Command(name = "issue", description = "Proposes new tokens for a member.")
    static final class Issue extends ProposalCommand {
        @Parameters(index = "0", paramLabel = "MEMBER", description = "Who gets them.")
        private String to = "";

        @Parameters(index = "1", paramLabel = "AMOUNT", description = "A whole number.")
        private long amount;

        Issue(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        Proposal proposal(Ledger ledger) throws InterruptedException {
            return ledger.propose(new Motion.Issue(to, amount));
        }
    }

    @Command(name = "trust", description = "Proposes to accept the receipts of another ledger.")
    static final class Trust extends ProposalCommand {
        @Parameters(paramLabel = "FOUNDING", description = "The other ledger's founding file.")
        private Path founding = Path.of("");

        @Option(names = "--space", required = true, paramLabel = "SPACE", description = "Where its registers appear.")
        private String space = "";

        @Option(
                names = "--credit",
                paramLabel = "N",
                description = "The most tokens that it may send here (default: 0).")
        private long credit;

        Trust(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        Proposal proposal(Ledger ledger) throws InterruptedException {
            return ledger.propose(new Motion.Trust(Founding.read(resolve(founding)), space, credit));
        }
    }
}
