package dev.hypha.ledger.internal.state;

import dev.hypha.coordination.internal.json.Json;
import dev.hypha.coordination.internal.state.Spaces;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.Member;
import dev.hypha.ledger.Motion;
import dev.hypha.ledger.Proposal;
import dev.hypha.ledger.Roster;
import dev.hypha.ledger.SpaceRules;
import dev.hypha.ledger.internal.proof.RegisterCell;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The proposals and their votes.
public final class Proposals {
    /// The beginning of their registers.
    public static final String PREFIX = "proposal/";

    private static final int OPEN_MAX = 20;
    private static final int KEPT = 100;
    private static final int BYTES_MAX = 32 << 10;
    private static final long FUEL = 200_000;

    // They are stored, and so never change.
    private static final String OUTDATED =
            "HYP-LEDGER-005 the rules have changed since it was proposed; propose it again";
    private static final String TOO_FEW =
            "HYP-LEDGER-003 the space needs more approvals than it has writers; propose other rules";

    private static final String LAST = "last-proposal";

    private final RegisterStore registers;
    private final Motions motions;
    private final Budgets budgets;
    private final StateFormat format;
    private final NavigableMap<Long, Proposal> byId = new TreeMap<>();

    Proposals(RegisterStore registers, Motions motions, Budgets budgets, StateFormat format) {
        this.format = format;
        this.registers = registers;
        this.motions = motions;
        this.budgets = budgets;
        registers.listSystem(PREFIX, Proposal.class).forEach(each -> byId.put(each.id(), each));
    }

    public static LedgerException missing(long id) {
        return new LedgerException(
                "HYP-LEDGER-005 there is no proposal " + id + "; 'hypha ledger proposals --all' lists them");
    }

    List<Proposal> open() {
        return byId.values().stream().filter(Proposal::open).toList();
    }

    long propose(String author, Motion motion) {
        budgets.spend(FUEL);
        List<Proposal> own = byId.values().stream()
                .filter(each -> each.author().equals(author))
                .toList();
        if (own.stream().filter(Proposal::open).count() >= OPEN_MAX) {
            throw Refusal.overQuota(
                    author + " has " + OPEN_MAX + " open proposals; withdraw some with 'hypha ledger reject'");
        }
        int bytes = Spaces.bytes(Json.write(motion, Json.typeOf(Motion.class), "the motion"));
        if (bytes > BYTES_MAX) {
            throw Refusal.overQuota("the motion has " + bytes + " bytes, and the limit is " + BYTES_MAX
                    + "; propose the hash of large data");
        }
        motions.check(author, motion);
        ruleOf(motion).ifPresent(rule -> motions.modules().keep(author, rule));
        if (own.size() >= KEPT) {
            long oldest = own.stream()
                    .filter(each -> !each.open())
                    .findFirst()
                    .orElseThrow()
                    .id();
            byId.remove(oldest);
            registers.delete(RegisterCell.SYSTEM, PREFIX + oldest);
        }
        long id = registers.getSystem(LAST, Long.class).orElse(0L) + 1;
        registers.putSystem(LAST, Long.toString(id));
        count(new Proposal(id, author, motion, Proposal.Status.WAITING, List.of(author), List.of(), ""));
        return id;
    }

    void vote(String voter, long id, boolean approves) {
        budgets.spend(FUEL);
        @Nullable Proposal before = byId.get(id);
        if (before == null) {
            throw missing(id);
        } else if (before.status() != Proposal.Status.WAITING) {
            return;
        } else if (!approves && voter.equals(before.author())) {
            store(with(before, Proposal.Status.WITHDRAWN, ""));
            return;
        }
        List<String> voters = motions.votersOn(before.motion());
        if (!voters.contains(voter)) {
            throw Refusal.notAllowed("only " + voters + " vote on proposal " + id);
        }
        count(withVotes(
                before, listing(before.approvals(), voter, approves), listing(before.rejections(), voter, !approves)));
    }

    private static List<String> listing(List<String> names, String name, boolean listed) {
        return Stream.concat(names.stream(), Stream.of(name))
                .distinct()
                .filter(each -> listed || !each.equals(name))
                .toList();
    }

    private void count(Proposal proposal) {
        Motion motion = proposal.motion();
        if (!motions.isCarried(motion, proposal.approvals())) {
            List<String> possible = motions.votersOn(motion).stream()
                    .filter(each -> !proposal.rejections().contains(each))
                    .toList();
            String reason = format.isLatest() && !motions.isCarried(motion, motions.votersOn(motion)) ? TOO_FEW : "";
            store(motions.isCarried(motion, possible) ? proposal : with(proposal, Proposal.Status.REJECTED, reason));
            return;
        }
        Proposal decided;
        try {
            decided = with(proposal, motions.carryOut(proposal.author(), motion), "");
        } catch (Refusal e) {
            decided = with(proposal, Proposal.Status.REFUSED, e.reason);
        } catch (LedgerException e) {
            decided = with(proposal, Proposal.Status.REFUSED, e.code() + " the motion is not valid");
        }
        store(decided);
        if (format.isLatest()
                && decided.status() == Proposal.Status.COMMITTED
                && motion instanceof Motion.SetRules(SpaceRules rules)) {
            refuseOutdated(rules);
        }
    }

    /// A proposal has all fields of the rules as they were, so it would put back what these have changed.
    private void refuseOutdated(SpaceRules changed) {
        for (Proposal each : open()) {
            if (each.motion() instanceof Motion.SetRules(SpaceRules other)
                    && !other.equals(changed)
                    && motions.guard().find(other.space()).equals(Optional.of(changed))) {
                store(with(each, Proposal.Status.REFUSED, OUTDATED));
            }
        }
    }

    /// Ends the proposal of the roster that has taken office, and those of members that have left. An approval was
    /// given with a key, so it does not pass to another organisation that gets the same name.
    void rosterChanged(Roster before, Roster roster) {
        Predicate<String> stays = name ->
                before.member(name).map(Member::key).equals(roster.member(name).map(Member::key));
        for (Proposal each : open()) {
            if (each.status() == Proposal.Status.APPROVED) {
                motions.balances().release((Motion.ChangeRoster) each.motion());
                store(with(each, Proposal.Status.COMMITTED, ""));
            } else if (!stays.test(each.author())) {
                store(with(each, Proposal.Status.WITHDRAWN, ""));
            } else {
                store(withVotes(
                        each,
                        each.approvals().stream().filter(stays).toList(),
                        each.rejections().stream().filter(stays).toList()));
            }
        }
        if (format.isLatest()) {
            countAgain();
        }
    }

    /// The votes may decide a proposal under the new roster.
    private void countAgain() {
        var _ = budgets.begin(RegisterCell.SYSTEM);
        for (Proposal each : open()) {
            if (each.equals(byId.get(each.id()))) {
                count(each);
            }
        }
        budgets.endRound();
    }

    private static Proposal with(Proposal old, Proposal.Status status, String reason) {
        return new Proposal(old.id(), old.author(), old.motion(), status, old.approvals(), old.rejections(), reason);
    }

    private static Proposal withVotes(Proposal old, List<String> approvals, List<String> rejections) {
        return new Proposal(old.id(), old.author(), old.motion(), old.status(), approvals, rejections, old.reason());
    }

    private void store(Proposal proposal) {
        if (!proposal.equals(byId.put(proposal.id(), proposal))) {
            registers.putSystem(PREFIX + proposal.id(), proposal);
        }
        if (proposal.motion() instanceof Motion.SetRules && !proposal.open()) {
            motions.modules()
                    .keepOnly(Stream.concat(
                                    motions.guard().all().stream().map(SpaceRules::rule),
                                    open().stream().map(each -> ruleOf(each.motion())))
                            .flatMap(Optional::stream)
                            .collect(Collectors.toSet()));
        }
    }

    private static Optional<SpaceRules.Rule> ruleOf(Motion motion) {
        return motion instanceof Motion.SetRules(SpaceRules rules) ? rules.rule() : Optional.empty();
    }
}
