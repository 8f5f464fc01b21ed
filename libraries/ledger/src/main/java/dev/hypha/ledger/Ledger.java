package dev.hypha.ledger;

import dev.hypha.DistributedRuntime;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.LockInfo;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.ValueType;
import dev.hypha.coordination.Write;
import dev.hypha.coordination.WriteId;
import dev.hypha.core.internal.bridge.NodeBridge;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// A ledger, through the member of your own organisation.
///
/// ```java
/// Ledger ledger = Ledger.of(runtime, "partners");
/// Registers<String> releases = ledger.registers("releases", String.class);
/// Proposal proposal = ledger.propose(List.of(releases.putting("v7", "sha256:9f2c", Condition.absent())));
/// ledger.await(proposal.id(), Duration.ofHours(1));       // the others call approve
/// Receipt receipt = ledger.receipt("releases", "v7");
/// ```
///
/// Registers and locks are those of [dev.hypha.coordination.Coordination], and linearizable. An answer comes once more
/// than two thirds of the weight have signed the state behind it. Each call takes effect at most once.
///
/// Methods block and honour interruption. They throw a [LedgerException] if the ledger refuses, and a
/// [dev.hypha.coordination.CoordinationException] for a conflict or at their timeout of a minute. Thread safe; ends
/// with its runtime.
public interface Ledger {
    /// Returns a ledger whose member is a node of the runtime's cluster. The member need not run yet.
    ///
    /// @param runtime a worker or client
    /// @param name the name in the ledger's founding
    /// @return an object that needs no closing
    static Ledger of(DistributedRuntime runtime, String name) {
        Member.checkName("a ledger", name);
        return NodeBridge.of(runtime).service("ledger", LedgerFinder.class).ledger(name);
    }

    /// Lists the ledgers that have a member in the runtime's cluster.
    ///
    /// @param runtime a worker or client
    /// @return their names, in order
    static List<String> names(DistributedRuntime runtime) {
        return NodeBridge.of(runtime).service("ledger", LedgerFinder.class).names();
    }

    /// The service of a node behind [#of]. Not for applications.
    interface LedgerFinder {
        /// See [Ledger#of].
        Ledger ledger(String name);

        /// See [Ledger#names].
        List<String> names();
    }

    /// Describes a condition on a register that a commit does not write, such as an imported one.
    ///
    /// @param space the space of the commit
    /// @param key the key of the register
    /// @param condition such as `versioned.unchanged()`
    /// @return a part for [#commit] or [#propose]
    static Write requiring(String space, String key, Condition condition) {
        return new Write(space, key, Optional.of(""), condition);
    }

    /// Returns the registers of a space. Nobody can write the space `ledger`, or keys that begin with `@`.
    ///
    /// @param <V> the type of the values
    /// @param space the name of the space
    /// @param type as for [dev.hypha.coordination.Coordination#registers(String, Class)]
    /// @return the registers
    <V> Registers<V> registers(String space, Class<V> type);

    /// Returns the registers of a space whose values have a generic type.
    ///
    /// @param <V> the type of the values
    /// @param space the name of the space
    /// @param type such as `new ValueType<List<Long>>() {}`
    /// @return the registers
    <V> Registers<V> registers(String space, ValueType<V> type);

    /// Makes several writes atomically, in a space that needs no approvals.
    ///
    /// @param writes of one space
    /// @return the revision of the last write
    long commit(List<Write> writes) throws InterruptedException;

    /// Makes writes at most once for an id, like [dev.hypha.coordination.Coordination#commit(WriteId, List)]. Each
    /// member has its own ids.
    ///
    /// @param id at most an hour old
    /// @param writes of one space
    /// @return the revision of the last write
    long commit(WriteId id, List<Write> writes) throws InterruptedException;

    /// Decides whether a write with an id has taken effect, like [dev.hypha.coordination.Coordination#outcome].
    ///
    /// @param space the space of the write
    /// @param id at most an hour old
    /// @return its revision; empty if it has not taken effect and never will
    OptionalLong outcome(String space, WriteId id) throws InterruptedException;

    /// Takes a lock, like [dev.hypha.coordination.Coordination#lock]. No other member can release it. It expires when
    /// more than a third of the weight has seen its TTL pass.
    ///
    /// @param name a space, optionally followed by a slash and any text
    /// @param ttl up to a day; a hold outlasts a change of the roster only if this is longer than the pause
    /// @param wait the longest time to wait for other holders
    /// @return the hold, which is renewed until it is closed
    Hold lock(String name, Duration ttl, Duration wait) throws InterruptedException;

    /// Takes a lock if it is free.
    ///
    /// @param name as for [#lock]
    /// @param ttl as for [#lock]
    /// @return empty if the lock is taken
    Optional<Hold> tryLock(String name, Duration ttl) throws InterruptedException;

    /// Lists the locks that are taken. The node of each claimant is the name of its member.
    ///
    /// @return in the order of their names
    List<LockInfo> locks() throws InterruptedException;

    /// Returns the receipt of a register's current value.
    ///
    /// @param space its space
    /// @param key its key
    /// @return a receipt that anyone can verify
    /// @throws LedgerException if there is no such register
    Receipt receipt(String space, String key) throws InterruptedException;

    /// Proposes a commit, and approves it.
    ///
    /// @param writes of one space
    /// @return the proposal
    default Proposal propose(List<Write> writes) throws InterruptedException {
        return propose(new Motion.Commit(writes));
    }

    /// Proposes a motion, and approves it. A member can have 20 open proposals.
    ///
    /// @param motion at most 32 KB as JSON
    /// @return the proposal
    Proposal propose(Motion motion) throws InterruptedException;

    /// Approves a proposal. The last approval that it needs makes it take effect; a later one changes nothing.
    ///
    /// @param proposal its id
    /// @return the proposal after the vote
    Proposal approve(long proposal) throws InterruptedException;

    /// Rejects a waiting proposal, and takes an approval back. Its author withdraws it this way.
    ///
    /// @param proposal its id
    /// @return the proposal after the vote
    Proposal reject(long proposal) throws InterruptedException;

    /// Reads a proposal.
    ///
    /// @param id its id
    /// @return the proposal
    /// @throws LedgerException if the ledger has none with this id
    Proposal proposal(long id) throws InterruptedException;

    /// Waits until a proposal is no longer open.
    ///
    /// @param id its id
    /// @param wait the longest time to wait
    /// @return the proposal, which is still open if the time is up
    Proposal await(long id, Duration wait) throws InterruptedException;

    /// Lists proposals. The ledger keeps the last 100 of each member.
    ///
    /// @return in the order of their ids
    List<Proposal> proposals() throws InterruptedException;

    /// Reads the current roster.
    ///
    /// @return the members
    Roster roster() throws InterruptedException;

    /// Stores the module of a rule, for the next [Motion.SetRules] that this member proposes.
    ///
    /// @param module WebAssembly with an export `check`, of at most 1 MiB
    /// @param fuel the most that one check may use
    /// @return the rule
    SpaceRules.Rule upload(byte[] module, long fuel) throws InterruptedException;

    /// Reads the module of a space or an open proposal, to review it.
    ///
    /// @param module its SHA-256
    /// @return its bytes
    byte[] download(String module) throws InterruptedException;

    /// Reads all accounts at one moment.
    ///
    /// @return those that ever had tokens, in the order of their names
    List<Account> accounts() throws InterruptedException;

    /// Gives free tokens to another member.
    ///
    /// @param to its name
    /// @param amount at least 1
    void transfer(String to, long amount) throws InterruptedException;

    /// Does the same once for an id, so it is safe to repeat after a timeout. The ledger knows the last 100,000 ids
    /// of each member.
    ///
    /// @param id such as the number of an invoice: 1 to 100 of the characters `a-z A-Z 0-9 _ . / : @ -`
    /// @param to the name of the other member
    /// @param amount at least 1
    /// @throws LedgerException if the id belongs to another payment, or a member runs a release without ids
    default void transfer(String id, String to, long amount) throws InterruptedException {
        throw new UnsupportedOperationException("transfer");
    }

    /// Reads the last 10,000 changes of a balance, since all members run a release that records them.
    ///
    /// @param member its owner
    /// @return the oldest first
    default List<Booking> history(String member) throws InterruptedException {
        throw new UnsupportedOperationException("history");
    }

    /// Sets how many tokens this member offers as its weight. Tokens that are its weight now stay bound until the next
    /// roster.
    ///
    /// @param amount from 0 to its balance
    void bond(long amount) throws InterruptedException;

    /// Locks free tokens here for good, so that another ledger can credit them. There is no way back if that one does
    /// not trust this one.
    ///
    /// @param ledger the id of the other ledger
    /// @param to a member of the other ledger
    /// @param amount at least 1
    /// @return the key of a register in the space `ledger`, whose receipt the other ledger must import
    String send(String ledger, String to, long amount) throws InterruptedException;

    /// Does the same once for an id, like [#transfer(String, String, long)].
    ///
    /// @param id that of the payment
    /// @param ledger the id of the other ledger
    /// @param to a member of the other ledger
    /// @param amount at least 1
    /// @return the same key for each repetition
    default String send(String id, String ledger, String to, long amount) throws InterruptedException {
        throw new UnsupportedOperationException("send");
    }

    /// Imports a receipt of a ledger that a [Motion.Trust] has named. Sent tokens are credited the first time.
    ///
    /// @param receipt not older than what was imported before; the same one again changes nothing
    /// @return the key of the read-only register, in the space of the motion
    String importReceipt(Receipt receipt) throws InterruptedException;

    /// Asks the member what it knows. This needs no quorum.
    ///
    /// @return its status
    LedgerStatus status() throws InterruptedException;

    /// Returns a view whose operations have another timeout.
    ///
    /// @param timeout at most ten minutes
    /// @return the view
    Ledger within(Duration timeout);
}
