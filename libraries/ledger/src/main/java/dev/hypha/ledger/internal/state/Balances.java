package dev.hypha.ledger.internal.state;

import dev.hypha.ledger.Account;
import dev.hypha.ledger.Booking;
import dev.hypha.ledger.Member;
import dev.hypha.ledger.Motion;
import dev.hypha.ledger.Roster;
import dev.hypha.ledger.internal.proof.RegisterCell;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The tokens and bonds of the members.
public final class Balances {
    /// The beginning of the registers of accounts.
    public static final String ACCOUNT = "account/";

    /// The beginning of the registers of tokens that were locked for other ledgers.
    public static final String SENT = "sent/";

    /// These registers are never deleted, because their receipts may be needed at any time.
    private static final long SENDS_MAX = 100_000;

    /// The beginning of the registers of bookings, which the member, a slash and a number follow.
    public static final String BOOKING = "booking/";

    private static final String LAST_BOOKING = "last-booking/";
    private static final int BOOKINGS_KEPT = 10_000;
    private static final String SENDS = "sends/";
    private static final String TOO_FEW = "HYP-LEDGER-007 too few tokens";

    private final RegisterStore registers;
    private final Rosters rosters;
    private final StateFormat format;
    private final Map<String, Account> accounts = new TreeMap<>();

    Balances(RegisterStore registers, Rosters rosters, StateFormat format) {
        this.format = format;
        this.registers = registers;
        this.rosters = rosters;
        registers.listSystem(ACCOUNT, Account.class).forEach(each -> accounts.put(each.member(), each));
    }

    private Account of(String member) {
        return accounts.getOrDefault(member, new Account(member, 0, 0, 0));
    }

    private void store(Account account) {
        if (!account.equals(of(account.member()))) {
            accounts.put(account.member(), account);
            registers.putSystem(ACCOUNT + account.member(), account);
        }
    }

    private void add(String member, long amount) {
        Account before = of(member);
        store(new Account(member, before.balance() + amount, before.bonded(), before.bound()));
    }

    private void book(String member, String kind, long amount, String other, String id) {
        if (format.isLatest()) {
            long number = registers.getSystem(LAST_BOOKING + member, Long.class).orElse(0L) + 1;
            registers.putSystem(LAST_BOOKING + member, Long.toString(number));
            registers.putSystem(
                    BOOKING + member + "/" + number,
                    new Booking(number, kind, amount, of(member).balance(), other, id));
            if (number > BOOKINGS_KEPT) {
                registers.delete(RegisterCell.SYSTEM, BOOKING + member + "/" + (number - BOOKINGS_KEPT));
            }
        }
    }

    private void checkMember(String name) {
        if (rosters.current().member(name).isEmpty()) {
            throw Refusal.of(
                    "HYP-LEDGER-007 no such member",
                    "tokens go to one of " + rosters.current().names() + ", not to '" + name + "'");
        }
    }

    private void checkFree(String member, long amount) {
        Account account = of(member);
        if (account.free() < amount) {
            throw Refusal.of(
                    TOO_FEW,
                    member + " has " + account.free() + " free of " + account.balance() + ", and needs " + amount
                            + "; 'hypha ledger balances' shows what is bonded or bound");
        }
    }

    void checkIssue(String to, long amount) {
        checkMember(to);
        if (accounts.values().stream().mapToLong(Account::balance).sum() + amount > Member.WEIGHT_MAX) {
            throw Refusal.of("HYP-LEDGER-007 too many tokens", "a ledger has at most " + Member.WEIGHT_MAX);
        }
    }

    /// @param source the ledger that has sent them; empty for new ones
    void issue(String to, long amount, String source) {
        checkIssue(to, amount);
        add(to, amount);
        book(to, source.isEmpty() ? "issue" : "import", amount, source, "");
    }

    void transfer(String from, String to, long amount, String id) {
        checkMember(to);
        checkFree(from, amount);
        add(from, -amount);
        book(from, "transfer", -amount, to, id);
        add(to, amount);
        book(to, "transfer", amount, from, id);
    }

    void bond(String member, long amount) {
        Account before = of(member);
        if (amount > before.balance()) {
            throw Refusal.of(TOO_FEW, member + " has " + before.balance() + ", and cannot bond " + amount);
        }
        store(new Account(member, before.balance(), amount, before.bound()));
    }

    /// Returns the number that follows [#SENT] in the key of the new register.
    long send(String from, Action.Send send, String id) {
        checkFree(from, send.amount());
        long sends = registers.getSystem(SENDS + from, Long.class).orElse(0L);
        if (sends >= SENDS_MAX) {
            throw Refusal.overQuota(from + " has sent tokens " + SENDS_MAX + " times; transfer them to another member");
        }
        add(from, -send.amount());
        registers.putSystem(SENDS + from, Long.toString(sends + 1));
        long number = registers.table.revision() + 1;
        registers.putSystem(SENT + number, send);
        book(from, "send", -send.amount(), send.to(), id);
        return number;
    }

    void checkBonded(Roster roster) {
        for (Member each : roster.members()) {
            long bonded = of(each.name()).bonded();
            if (bonded < each.weight()) {
                throw Refusal.of(
                        "HYP-LEDGER-007 " + each.name() + " has bonded less than its weight",
                        bonded + " of " + each.weight() + "; propose the roster again");
            }
        }
    }

    /// Binds the weights of an approved roster. Those of the current one stay bound.
    void bind(Roster roster) {
        roster.members()
                .forEach(each -> setBound(each.name(), Math.max(of(each.name()).bound(), each.weight())));
    }

    /// Frees what the roster that has taken office does not need.
    void release(Motion.ChangeRoster done) {
        for (String member : List.copyOf(accounts.keySet())) {
            setBound(member, done.staked() ? done.roster().weightOf(List.of(member)) : 0);
        }
    }

    private void setBound(String member, long bound) {
        Account before = of(member);
        store(new Account(member, before.balance(), before.bonded(), bound));
    }
}
