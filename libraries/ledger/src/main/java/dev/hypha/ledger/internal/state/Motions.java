package dev.hypha.ledger.internal.state;

import dev.hypha.ledger.Motion;
import dev.hypha.ledger.Proposal;
import dev.hypha.ledger.Roster;
import dev.hypha.ledger.SpaceRules;
import java.util.List;

/// Checks and carries out what proposals say.
record Motions(SpaceGuard guard, Rosters rosters, RuleModules modules, Balances balances, Imports imports) {
    /// Refuses what could not take effect now, so that nobody is asked to approve it.
    void check(String author, Motion motion) {
        switch (motion) {
            case Motion.Commit commit -> {
                var _ = guard.rulesFor(author, commit.space());
                SpaceGuard.checkForm(commit.writes());
            }
            case Motion.SetRules(SpaceRules rules) -> rules.checkAgainst(rosters.current());
            case Motion.ChangeRoster(Roster roster, boolean staked) -> {
                rosters.checkFollows(roster);
                if (staked) {
                    balances.checkBonded(roster);
                }
            }
            case Motion.Issue(String to, long amount) -> balances.checkIssue(to, amount);
            case Motion.Trust terms -> imports.check(terms);
        }
    }

    Proposal.Status carryOut(String author, Motion motion) {
        check(author, motion);
        switch (motion) {
            case Motion.Commit commit -> guard.commit(author, guard.rulesOf(commit.space()), commit.writes());
            case Motion.SetRules(SpaceRules rules) -> {
                rules.rule().ifPresent(modules::moduleOf);
                guard.set(rules);
            }
            case Motion.ChangeRoster(Roster roster, boolean staked) -> {
                if (staked) {
                    balances.bind(roster);
                }
                rosters.announce(roster);
                return Proposal.Status.APPROVED;
            }
            case Motion.Issue(String to, long amount) -> balances.issue(to, amount, "");
            case Motion.Trust terms -> imports.trust(terms);
        }
        return Proposal.Status.COMMITTED;
    }

    List<String> votersOn(Motion motion) {
        Roster roster = rosters.current();
        return motion instanceof Motion.Commit commit
                ? guard.rulesOf(commit.space()).writersIn(roster)
                : roster.names();
    }

    boolean isCarried(Motion motion, List<String> approvals) {
        return motion instanceof Motion.Commit commit
                ? votersOn(motion).stream().filter(approvals::contains).count()
                        >= Math.max(1, guard.rulesOf(commit.space()).approvals())
                : rosters.current().hasQuorum(approvals);
    }
}
