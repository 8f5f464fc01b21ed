package dev.hypha.ledger;

import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Write;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Spaces;
import java.util.List;
import java.util.stream.Collectors;

/// What a [Proposal] would do. A [Commit] needs the approvals of its space; all others need more than two thirds of
/// the weight.
public sealed interface Motion {
    /// Writes registers of one space atomically. Conditions and the space's rule are checked at the last approval.
    ///
    /// @param writes from `Registers.putting`, `Registers.deleting` and [Ledger#requiring]
    record Commit(List<Write> writes) implements Motion {
        /// Checks the writes.
        public Commit {
            writes = new Command.Transaction(writes).writes();
        }

        /// The space of the writes.
        ///
        /// @return its name
        public String space() {
            return writes.getFirst().space();
        }
    }

    /// Creates a space, or replaces its rules. Its registers stay.
    ///
    /// @param rules the new rules
    record SetRules(SpaceRules rules) implements Motion {}

    /// Changes members, addresses, keys or weights. All members restart for it, by themselves.
    ///
    /// @param roster the whole next roster, with the next number
    /// @param staked whether each weight must be bonded, and then stays bound until the next roster
    record ChangeRoster(Roster roster, boolean staked) implements Motion {}

    /// Creates tokens.
    ///
    /// @param to the member that gets them
    /// @param amount at least 1
    record Issue(String to, long amount) implements Motion {
        /// Checks the components.
        public Issue {
            Member.checkName("a member", to);
            Account.checkAmount(amount);
        }
    }

    /// Lets members import the receipts of another ledger, or changes the terms for that.
    ///
    /// @param founding that of the other ledger
    /// @param space where its registers appear, as `@NAME/SPACE/KEY`
    /// @param credit the most tokens that it may send here in all
    record Trust(Founding founding, String space, long credit) implements Motion {
        /// Checks the components.
        public Trust {
            Spaces.checkSpace(space);
            if (credit != 0) {
                Account.checkAmount(credit);
            }
        }
    }

    /// Says what it would do.
    ///
    /// @return for people, with a line for each write or member; its author cannot add lines
    default String describe() {
        return switch (this) {
            case Commit commit -> commit.writes.stream().map(Motion::describe).collect(Collectors.joining("\n"));
            case SetRules(SpaceRules rules) ->
                "space " + rules.space() + ": written by "
                        + (rules.writers().isEmpty() ? "all" : String.join(", ", rules.writers()))
                        + (rules.approvals() == 0 ? " directly" : " with " + rules.approvals() + " approvals")
                        + rules.rule()
                                .map(rule -> ", if module " + rule.module() + " accepts with fuel " + rule.fuel())
                                .orElse(", without a rule");
            case ChangeRoster(Roster roster, boolean staked) ->
                "roster " + roster.number() + (staked ? " by stake:" : ":")
                        + roster.members().stream()
                                .map(each -> "\n" + each.name() + " with weight " + each.weight() + " at "
                                        + each.address() + ", key " + each.key())
                                .collect(Collectors.joining());
            case Issue(String to, long amount) -> "issue " + amount + " tokens to " + to;
            case Trust(Founding other, String space, long credit) ->
                "import from " + other.name() + " (" + other.id() + ") into " + space + ", with a credit of " + credit;
        };
    }

    private static String describe(Write write) {
        String name = write.space() + "/"
                + (write.key().matches("[\\w./@:-]+") ? write.key() : Documents.canonical(write.key()));
        String conditions = write.condition().parts().stream()
                .map(each -> switch (each) {
                    case Condition.Absent() -> ", if absent";
                    case Condition.Unchanged(long revision) -> ", if at revision " + revision;
                    case Condition.Held(var _, long token) -> ", while hold " + token + " lasts";
                    default -> "";
                })
                .collect(Collectors.joining());
        return write.json()
                        .map(json -> json.isEmpty()
                                ? "require " + name
                                : "put " + name + " = " + json.replaceAll("[\\r\\n]", " "))
                        .orElse("delete " + name)
                + conditions;
    }
}
