package dev.hypha.ledger.internal.member;

import dev.hypha.coordination.Change;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.LockInfo;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.ValueType;
import dev.hypha.coordination.Versioned;
import dev.hypha.coordination.Write;
import dev.hypha.coordination.WriteId;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.internal.state.Spaces;
import dev.hypha.ledger.Account;
import dev.hypha.ledger.Booking;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.LedgerStatus;
import dev.hypha.ledger.Motion;
import dev.hypha.ledger.Proposal;
import dev.hypha.ledger.Receipt;
import dev.hypha.ledger.Roster;
import dev.hypha.ledger.SpaceRules;
import dev.hypha.ledger.internal.proof.Hashes;
import dev.hypha.ledger.internal.proof.RegisterCell;
import dev.hypha.ledger.internal.state.Action;
import dev.hypha.ledger.internal.state.Balances;
import dev.hypha.ledger.internal.state.Proposals;
import dev.hypha.ledger.internal.state.Rosters;
import dev.hypha.ledger.internal.state.RuleModules;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A ledger with one timeout. Its registers and locks are the clients of coordination, on other routes.
public final class LedgerView implements Ledger {
    private final MemberRoutes routes;
    private final Coordination coordination;
    private final Duration timeout;

    LedgerView(MemberRoutes routes, Coordination coordination, Duration timeout) {
        this.routes = routes;
        this.coordination = coordination;
        this.timeout = timeout;
    }

    /// Its registers and locks, without topology and events.
    public Coordination coordination() {
        return coordination;
    }

    private Answer ask(Question question) throws InterruptedException {
        Answer answer = routes.ask(question, timeout);
        return switch (answer) {
            case Answer.Decided(Result.Refused(var kind, String why), var _) ->
                throw new CoordinationException(kind, why);
            case Answer.Decided(Result.NotPossible(String message), var _) -> throw new LedgerException(message);
            default -> answer;
        };
    }

    private Result act(Action action) throws InterruptedException {
        return ((Answer.Decided) ask(MemberRoutes.act(action))).result();
    }

    private long numberOf(Action action) throws InterruptedException {
        return ((Result.Written) act(action)).revision();
    }

    private <V> List<V> listSystem(String prefix, Class<V> type) throws InterruptedException {
        return registers(RegisterCell.SYSTEM, type).list(prefix).all().values().stream()
                .map(Versioned::value)
                .toList();
    }

    @Override
    public <V> Registers<V> registers(String space, Class<V> type) {
        return coordination.registers(space, type);
    }

    @Override
    public <V> Registers<V> registers(String space, ValueType<V> type) {
        return coordination.registers(space, type);
    }

    @Override
    public long commit(List<Write> writes) throws InterruptedException {
        return coordination.commit(writes);
    }

    @Override
    public long commit(WriteId id, List<Write> writes) throws InterruptedException {
        return coordination.commit(id, writes);
    }

    @Override
    public OptionalLong outcome(String space, WriteId id) throws InterruptedException {
        return coordination.outcome(space, id);
    }

    @Override
    public Hold lock(String name, Duration ttl, Duration wait) throws InterruptedException {
        return coordination.lock(name, ttl, wait);
    }

    @Override
    public Optional<Hold> tryLock(String name, Duration ttl) throws InterruptedException {
        return coordination.tryLock(name, ttl);
    }

    @Override
    public List<LockInfo> locks() throws InterruptedException {
        return coordination.locks();
    }

    @Override
    public Receipt receipt(String space, String key) throws InterruptedException {
        Spaces.checkSpace(space);
        Spaces.checkKey(key);
        return ((Answer.Proven) ask(new Question.Prove(space, key))).receipt();
    }

    @Override
    public Proposal propose(Motion motion) throws InterruptedException {
        return proposal(numberOf(new Action.Propose(motion)));
    }

    @Override
    public Proposal approve(long proposal) throws InterruptedException {
        return proposal(numberOf(new Action.Vote(proposal, true)));
    }

    @Override
    public Proposal reject(long proposal) throws InterruptedException {
        return proposal(numberOf(new Action.Vote(proposal, false)));
    }

    @Override
    public Proposal proposal(long id) throws InterruptedException {
        return stored(id).value();
    }

    private Versioned<Proposal> stored(long id) throws InterruptedException {
        return registers(RegisterCell.SYSTEM, Proposal.class)
                .get(Proposals.PREFIX + id)
                .orElseThrow(() -> Proposals.missing(id));
    }

    @Override
    public Proposal await(long id, Duration wait) throws InterruptedException {
        Versioned<Proposal> first = stored(id);
        Proposal latest = first.value();
        if (!latest.open()) {
            return latest;
        }
        long begun = System.nanoTime();
        String key = Proposals.PREFIX + id;
        BlockingQueue<Change<Proposal>> changes = new LinkedBlockingQueue<>();
        try (var _ = registers(RegisterCell.SYSTEM, Proposal.class).watch(key, first.revision(), changes::add)) {
            while (latest.open()) {
                long left = TimeUnit.NANOSECONDS.convert(wait) - (System.nanoTime() - begun);
                @Nullable Change<Proposal> change = changes.poll(left, TimeUnit.NANOSECONDS);
                if (change == null) {
                    break;
                }
                latest = change instanceof Change.Put<Proposal> put
                        ? (put.key().equals(key) ? put.value() : latest)
                        : proposal(id);
            }
        }
        return latest;
    }

    @Override
    public List<Proposal> proposals() throws InterruptedException {
        return listSystem(Proposals.PREFIX, Proposal.class).stream()
                .sorted(Comparator.comparingLong(Proposal::id))
                .toList();
    }

    @Override
    public Roster roster() throws InterruptedException {
        return registers(RegisterCell.SYSTEM, Roster.class)
                .get(Rosters.CURRENT)
                .orElseThrow()
                .value();
    }

    @Override
    public SpaceRules.Rule upload(byte[] module, long fuel) throws InterruptedException {
        SpaceRules.Rule rule = new SpaceRules.Rule(Hashes.nameOf(module), fuel);
        if (module.length > SpaceRules.Rule.BYTES_MAX) {
            throw new LedgerException("HYP-LEDGER-004 the module has " + module.length + " bytes, and a rule at most "
                    + SpaceRules.Rule.BYTES_MAX + "; build it with optimizations, and strip it");
        }
        RuleModules.load(module, fuel, key -> key).close();
        int size = Action.Upload.PIECE_BYTES;
        for (int from = 0; from < module.length; from += size) {
            byte[] piece = Arrays.copyOfRange(module, from, Math.min(module.length, from + size));
            act(new Action.Upload(from / size, Base64.getEncoder().encodeToString(piece)));
        }
        return rule;
    }

    @Override
    public byte[] download(String module) throws InterruptedException {
        List<String> pieces = listSystem(RuleModules.PREFIX + module + "/", String.class);
        if (pieces.isEmpty()) {
            throw new LedgerException("HYP-LEDGER-004 no space and no open proposal has the module '" + module
                    + "'; 'hypha ledger status' shows their hashes");
        }
        return RuleModules.join(pieces);
    }

    @Override
    public List<Account> accounts() throws InterruptedException {
        return listSystem(Balances.ACCOUNT, Account.class);
    }

    @Override
    public void transfer(String to, long amount) throws InterruptedException {
        act(new Action.Transfer(to, amount));
    }

    @Override
    public void transfer(String id, String to, long amount) throws InterruptedException {
        act(new Action.Pay(id, "", to, amount));
    }

    @Override
    public String send(String id, String ledger, String to, long amount) throws InterruptedException {
        Action.Send checked = new Action.Send(ledger, to, amount);
        return Balances.SENT + numberOf(new Action.Pay(id, checked.ledger(), to, amount));
    }

    @Override
    public List<Booking> history(String member) throws InterruptedException {
        return listSystem(Balances.BOOKING + member + "/", Booking.class).stream()
                .sorted(Comparator.comparingLong(Booking::number))
                .toList();
    }

    @Override
    public void bond(long amount) throws InterruptedException {
        act(new Action.Bond(amount));
    }

    @Override
    public String send(String ledger, String to, long amount) throws InterruptedException {
        return Balances.SENT + numberOf(new Action.Send(ledger, to, amount));
    }

    @Override
    public String importReceipt(Receipt receipt) throws InterruptedException {
        return ((Result.Values) act(new Action.Import(receipt)))
                .cells()
                .getFirst()
                .key();
    }

    @Override
    public LedgerStatus status() throws InterruptedException {
        return ((Answer.Report) ask(new Question.Status())).status();
    }

    @Override
    public Ledger within(Duration other) {
        return new LedgerView(routes, coordination.within(other), other);
    }
}
