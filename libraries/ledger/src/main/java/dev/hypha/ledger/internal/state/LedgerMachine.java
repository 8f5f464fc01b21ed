package dev.hypha.ledger.internal.state;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.RegisterTable;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.ledger.Founding;
import dev.hypha.ledger.Handover;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.Motion;
import dev.hypha.ledger.Proposal;
import dev.hypha.ledger.Receipt;
import dev.hypha.ledger.Roster;
import dev.hypha.ledger.SpaceRules;
import dev.hypha.ledger.spi.Cells;
import dev.hypha.spi.WireException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.LongSupplier;

/// The state of a ledger. Its cells depend only on the commands and their authors: not on clocks, on messages, or on
/// whether it was loaded in between. For one thread at a time.
///
/// | cells | of |
/// |---|---|
/// | `r/SPACE/KEY`, `h/...` | [RegisterStore]; the space `ledger` has rosters, rules, proposals, accounts, imports |
/// | `l/NUMBER` | [LockStore] |
/// | `t/CELL` | [Timers] |
/// | `o/MEMBER/PAGE`, `i/...` | [Outcomes], [WriteIds] |
/// | `e/NUMBER` | [Rosters] |
public final class LedgerMachine implements AutoCloseable {

    private final ChangedCells changes = new ChangedCells();
    private final Budgets budgets = new Budgets();
    private final LongSupplier clock;
    private final StateFormat format;
    private final Payments payments;
    private final Outcomes outcomes;
    private final Rosters rosters;
    private final Operations operations;
    private final Motions motions;
    private final Proposals proposals;

    /// What has become of a command.
    public record Decided(long id, Result result) {}

    /// Loads a state.
    ///
    /// @param clock this member's monotonic milliseconds
    public LedgerMachine(Founding founding, Cells state, LongSupplier clock) {
        this.clock = clock;
        StoredCells stored = new StoredCells(state);
        format = new StateFormat(stored, changes);
        outcomes = new Outcomes(stored, changes);
        Timers timers = new Timers(stored, changes, clock);
        RegisterStore registers = new RegisterStore(founding.id(), stored, changes, timers);
        LockStore locks = new LockStore(stored, changes, timers, clock, registers::holdEnded);
        rosters = new Rosters(founding, registers, stored, changes);
        RuleModules modules = new RuleModules(registers, budgets);
        SpaceGuard guard = new SpaceGuard(registers, locks, modules);
        Balances balances = new Balances(registers, rosters, format);
        payments = new Payments(registers, balances);
        operations = new Operations(guard, registers, locks, new WriteIds(stored, changes, timers), timers, budgets);
        motions = new Motions(
                guard, rosters, modules, balances, new Imports(founding.id(), registers, guard, locks, balances));
        proposals = new Proposals(registers, motions, budgets, format);
        if (stored.isEmpty()) {
            format.store();
            founding.spaces().forEach(guard::set);
        }
    }

    /// Returns empty if the command cannot be read, or its author is no member or has used up its share of the round.
    public Optional<Decided> apply(String author, byte[] command) {
        if (rosters.current().member(author).isEmpty() || !budgets.begin(author)) {
            return Optional.empty();
        }
        budgets.spend(Budgets.COMMAND + 4L * command.length);
        LogEntry entry;
        try {
            entry = LogEntry.CODEC.decode(command);
        } catch (WireException e) {
            return Optional.empty();
        }
        Action action = entry.action();
        if (action instanceof Action.Pay && !format.isLatest()) { // a release cannot read it, and so changes nothing
            return Optional.of(new Decided(
                    entry.id(),
                    new Result.NotPossible(
                            "HYP-LEDGER-010 payments have ids once all members run a release that knows them; "
                                    + awaitedMembers() + " must start or be upgraded")));
        }
        boolean repeatable =
                action instanceof Action.Marker || action instanceof Action.Elapsed || action instanceof Action.Endorse;
        return Optional.of(new Decided(
                entry.id(),
                repeatable ? decide(author, action) : outcomes.once(author, entry, () -> decide(author, action))));
    }

    private Result decide(String author, Action action) {
        try {
            return run(author, action);
        } catch (Refusal e) {
            return e.result;
        } catch (LedgerException e) {
            return new Result.NotPossible(String.valueOf(e.getMessage()));
        } catch (CoordinationException e) {
            return new Result.Refused(e.kind(), String.valueOf(e.getMessage()).split(" ", 2)[1]);
        } catch (CancellationException e) {
            throw e;
        } catch (RuntimeException e) {
            // All members fail alike. If they stopped, one command could end the ledger for good.
            return new Result.NotPossible("HYP-LEDGER-003 the ledger cannot apply this command: " + e);
        }
    }

    private Result run(String author, Action action) {
        switch (action) {
            case Action.Operate(Command command) -> {
                Result result = operations.apply(author, command);
                if (action.equals(StateFormat.ANNOUNCEMENT)) {
                    format.advanceIfAllKnow(rosters.current(), operations.ids());
                }
                return result;
            }
            case Action.Marker() -> {}
            case Action.Elapsed(List<Long> timers) ->
                timers.forEach(each -> operations
                        .timers()
                        .report(author, each, rosters.current())
                        .ifPresent(operations::expire));
            case Action.Propose(Motion motion) -> {
                return new Result.Written(proposals.propose(author, motion));
            }
            case Action.Vote(long id, boolean approves) -> {
                proposals.vote(author, id, approves);
                return new Result.Written(id);
            }
            case Action.Endorse(Handover handover) -> {
                budgets.spend(Budgets.SIGNATURE * handover.proof().signatures().size());
                rosters.endorse(handover);
            }
            case Action.Upload piece -> motions.modules().upload(author, piece);
            case Action.Transfer(String to, long amount) -> motions.balances().transfer(author, to, amount, "");
            case Action.Pay payment -> {
                return new Result.Written(payments.pay(author, payment));
            }
            case Action.Bond(long amount) -> motions.balances().bond(author, amount);
            case Action.Send send -> {
                return new Result.Written(motions.balances().send(author, send, ""));
            }
            case Action.Import(Receipt receipt) -> {
                budgets.spend(Budgets.SIGNATURE
                        * (receipt.proof().signatures().size()
                                + receipt.rosters().stream()
                                        .mapToLong(each ->
                                                each.proof().signatures().size())
                                        .sum()));
                String key = motions.imports().take(author, receipt);
                return new Result.Values(0, List.of(new Result.Cell(key, Optional.empty(), receipt.revision())));
            }
        }
        return Result.DONE;
    }

    public void endRound(Cells state) {
        budgets.endRound();
        changes.writeTo(state);
    }

    public Roster changeRoster(Cells state) {
        Roster before = rosters.current();
        rosters.change();
        proposals.rosterChanged(before, rosters.current());
        changes.writeTo(state);
        return rosters.current();
    }

    /// Answers a query of a member's own client.
    public Result query(String member, Query query) {
        RegisterTable table = operations.registers().table;
        LockStore locks = operations.locks();
        return switch (query) {
            case Query.Get(String space, String key) -> table.get(space, key);
            case Query.Range(String space, String prefix) -> table.range(space, prefix);
            case Query.ChangesAfter after -> table.changes(after);
            case Query.Usage() -> table.usage();
            case Query.Turn(var claim) -> {
                Result status = locks.status(member, claim);
                yield status instanceof Result.Behind ? Result.NOT_YET : status;
            }
            case Query.AllLocks() -> new Result.Locks(locks.table.list(clock.getAsLong()));
            case Query.OneLock(String lock) ->
                new Result.Locks(
                        locks.table.describe(lock, clock.getAsLong()).stream().toList());
            case Query.Lasting _, Query.DigestOf _ ->
                new Result.NotPossible("HYP-LEDGER-003 a ledger does not answer " + query);
        };
    }

    /// How many outcomes a member has had, for [LogEntry#after].
    public long outcomes(String member) {
        return outcomes.count(member);
    }

    /// The timers that this member should report now.
    public List<Long> dueTimers() {
        return operations.timers().due();
    }

    /// The members that have not sent [StateFormat#ANNOUNCEMENT].
    public List<String> awaitedMembers() {
        return format.awaited(rosters.current(), operations.ids());
    }

    public Rosters rosters() {
        return rosters;
    }

    public List<SpaceRules> spaces() {
        return motions.guard().all();
    }

    public List<Proposal> openProposals() {
        return proposals.open();
    }

    @Override
    public void close() {
        motions.modules().close();
    }
}
