package dev.hypha.ledger;

import dev.hypha.coordination.internal.state.Spaces;
import dev.hypha.ledger.internal.proof.Hashes;
import dev.hypha.ledger.internal.proof.RegisterCell;
import java.util.List;
import java.util.Optional;

/// Who may write to a space, and how. All members can read all spaces.
///
/// @param space its name, or `*` for all spaces that have no rules of their own
/// @param writers the members that may write, lock, propose and approve; empty for all
/// @param approvals how many of them must approve each commit, including its author; 0 lets them write directly
/// @param rule the module that must accept each commit
public record SpaceRules(String space, List<String> writers, int approvals, Optional<Rule> rule) {
    /// The name that stands for all spaces without rules.
    public static final String OTHERS = "*";

    /// A WebAssembly module whose export `check` accepts or refuses commits.
    ///
    /// @param module the SHA-256 of its bytes, in lower case
    /// @param fuel the most that one check may use, up to [#FUEL_MAX]
    public record Rule(String module, long fuel) {
        /// The size of the largest module.
        public static final int BYTES_MAX = 1 << 20;

        /// All members run each check before they go on, so it must be short.
        public static final long FUEL_MAX = 5_000_000;

        /// Checks the components.
        public Rule {
            if (!Hashes.isName(module) || fuel < 1 || fuel > FUEL_MAX) {
                throw new LedgerException("HYP-LEDGER-004 a rule has the SHA-256 of its module and 1 to " + FUEL_MAX
                        + " of fuel, not '" + module + "' and " + fuel);
            }
        }
    }

    /// Checks the components.
    public SpaceRules {
        writers = List.copyOf(writers);
        writers.forEach(each -> Member.checkName("a writer", each));
        if (!space.equals(OTHERS)) {
            Spaces.checkSpace(space);
        }
        if (space.equals(RegisterCell.SYSTEM)) {
            throw Member.wrong("the space 'ledger' belongs to the ledger itself; take another name");
        } else if (approvals < 0) {
            throw Member.wrong("the approvals of '" + space + "' must be at least 0, were " + approvals);
        }
    }

    /// Describes a space to which all members write directly.
    ///
    /// @param space its name, or `*`
    /// @return the rules
    public static SpaceRules open(String space) {
        return approvedBy(space, 0);
    }

    /// Describes a space whose commits need approvals.
    ///
    /// @param space its name, or `*`
    /// @param approvals of how many members
    /// @return the rules
    public static SpaceRules approvedBy(String space, int approvals) {
        return new SpaceRules(space, List.of(), approvals, Optional.empty());
    }

    /// The same space with a rule.
    ///
    /// @param checking from [Ledger#upload]
    /// @return the rules
    public SpaceRules with(Rule checking) {
        return new SpaceRules(space, writers, approvals, Optional.of(checking));
    }

    /// The members of a roster that may write.
    ///
    /// @param roster the roster
    /// @return their names
    public List<String> writersIn(Roster roster) {
        return roster.names().stream()
                .filter(each -> writers.isEmpty() || writers.contains(each))
                .toList();
    }

    /// Checks that the members of a roster can meet the rules.
    ///
    /// @param roster the roster
    /// @throws LedgerException if a writer is no member, or there are too few
    public void checkAgainst(Roster roster) {
        if (!roster.names().containsAll(writers)) {
            throw Member.wrong("the writers of '" + space + "' are " + writers + ", but the members " + roster.names());
        } else if (approvals > writersIn(roster).size()) {
            throw Member.wrong("'" + space + "' would need " + approvals + " approvals, and has only the writers "
                    + writersIn(roster));
        }
    }
}
