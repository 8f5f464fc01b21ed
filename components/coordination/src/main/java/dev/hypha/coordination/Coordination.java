package dev.hypha.coordination;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import dev.hypha.core.NodeServices;
import dev.hypha.core.internal.bridge.CoordinationPlaces;
import dev.hypha.core.internal.bridge.NodeBridge;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The registers, locks, elections and events of a cluster.
///
/// ```java
/// Coordination coordination = Coordination.of(runtime);
/// Registers<Long> stock = coordination.registers("shop", Long.class);
/// try (Hold hold = coordination.lock("shop/stock", Duration.ofSeconds(10), Duration.ofMinutes(1))) {
///     long apples = stock.get("apples").map(Versioned::value).orElse(0L);
///     stock.put("apples", apples + 1, hold.condition());
/// }
/// ```
///
/// Registers and locks belong to a *space*, here `shop`. The space of a lock is its name up to the first slash. One
/// consensus group orders all operations of a space, so a write can check a lock of the same space atomically.
///
/// Methods block, honour interruption, and throw a [CoordinationException] at their timeout. The object is thread
/// safe, and ends with its runtime. During an upgrade, an operation that a member's release lacks throws an
/// [IllegalStateException] with `HYP-COORD-010`, and has no effect.
public interface Coordination {

    /// Returns the coordination of a runtime.
    ///
    /// @param runtime a local runtime, or a worker or client of a cluster
    /// @return an object that needs no closing
    static Coordination of(DistributedRuntime runtime) {
        return (Coordination)
                NodeBridge.of(runtime).service("coordination", Supplier.class).get();
    }

    /// Returns the coordination of the node on which the current call runs.
    ///
    /// @return the same as `of(TaskContext.current().runtime())`
    static Coordination current() {
        return of(TaskContext.current().runtime());
    }

    /// Whether a node's configuration selects an engine with replicated state, such as Raft.
    ///
    /// @param runtime the node
    /// @return false without coordination, with the single-node engine, and for a local runtime
    static boolean isReplicated(DistributedRuntime runtime) {
        return runtime instanceof NodeServices.Owner
                && CoordinationPlaces.isReplicated(NodeBridge.of(runtime).settings());
    }

    /// Returns the registers of a space. Several types may share a space under different keys.
    ///
    /// @param <V> the type of the values
    /// @param space 1 to 128 of the characters `a-z A-Z 0-9 . _ -`
    /// @param type a record, string, number or other class that Jackson converts to JSON and back
    /// @return the registers
    <V> Registers<V> registers(String space, Class<V> type);

    /// Returns the registers of a space whose values have a generic type, such as `List<Long>`.
    ///
    /// @param <V> the type of the values
    /// @param space as for [#registers(String, Class)]
    /// @param type such as `new ValueType<List<Long>>() {}`
    /// @return the registers
    default <V> Registers<V> registers(String space, ValueType<V> type) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot read generic types");
    }

    /// Lists the spaces that have registers.
    ///
    /// @return in the order of their names
    default List<SpaceUsage> spaces() throws InterruptedException {
        throw new UnsupportedOperationException(getClass().getName() + " cannot list spaces");
    }

    /// Makes several writes in one space atomically. All conditions refer to the state before the first write.
    ///
    /// @param writes from [Registers#putting] and [Registers#deleting]
    /// @return the revision of the last write; the writes have consecutive revisions
    /// @throws CoordinationException if a condition does not hold; then nothing was written
    long commit(List<Write> writes) throws InterruptedException;

    /// Makes writes like [#commit(List)], at most once for an id. If the id has taken effect, nothing is written
    /// again and the result is that of the first time. So the call can be repeated after `UNAVAILABLE`.
    ///
    /// @param id at most an hour old
    /// @param writes in one space
    /// @return the revision of the last write
    /// @throws CoordinationException of the kind `CONFLICT` also if [#outcome] has ruled the id out
    default long commit(WriteId id, List<Write> writes) throws InterruptedException {
        throw new UnsupportedOperationException(getClass().getName() + " cannot identify writes");
    }

    /// Decides whether a write with an id has taken effect. The answer is final: a write that is still on its way is
    /// refused from now on.
    ///
    /// @param space the space of the write
    /// @param id at most an hour old
    /// @return what the commit returned, or would have; empty if it has not taken effect and never will
    default OptionalLong outcome(String space, WriteId id) throws InterruptedException {
        throw new UnsupportedOperationException(getClass().getName() + " cannot identify writes");
    }

    /// Takes a lock. Waiters get it in the order of their requests. A lock is not reentrant. One that is taken
    /// inside a distributed function is released when the function ends.
    ///
    /// @param name a space, optionally followed by a slash and any text
    /// @param ttl how long the lock stays taken after this node has stopped renewing it; from 500 ms to one day
    /// @param wait the longest time to wait for other holders
    /// @return the hold, which is renewed until it is closed
    /// @throws CoordinationException of the kind `BUSY` if others hold the lock for longer than `wait`
    Hold lock(String name, Duration ttl, Duration wait) throws InterruptedException;

    /// Takes a lock if it is free.
    ///
    /// @param name as for [#lock]
    /// @param ttl as for [#lock]
    /// @return empty if the lock is taken
    Optional<Hold> tryLock(String name, Duration ttl) throws InterruptedException;

    /// Lists the locks that are taken.
    ///
    /// @return in the order of their names
    List<LockInfo> locks() throws InterruptedException;

    /// Returns the holder and the waiters of one lock.
    ///
    /// @param name as for [#lock]
    /// @return empty if the lock is free
    default Optional<LockInfo> lockInfo(String name) throws InterruptedException {
        return locks().stream().filter(each -> each.name().equals(name)).findAny();
    }

    /// Takes a lock away from its holder, and gives it to the next waiter. Writes with the old token are refused
    /// at once. The holder learns of it only at its next renewal, so work that no token protects may overlap.
    ///
    /// @param name as for [#lock]
    /// @param token the holder's token, so that a later holder is not hit
    /// @return false if the lock is not held with this token
    default boolean forceRelease(String name, long token) throws InterruptedException {
        throw new UnsupportedOperationException(getClass().getName() + " cannot release locks by force");
    }

    /// Runs for leader, and runs the work on a thread of its own while this node leads. The work is interrupted
    /// when the leadership is lost. After that, or after an exception, the node runs for leader again and gets a
    /// new token. If the work returns while the node still leads, the candidacy ends. A runtime that closes
    /// interrupts the work, or runs its action of [Hold#beforeLoss] instead. It keeps the leadership until the work
    /// has ended, for up to the drain's timeout.
    ///
    /// @param name the name of the lock that the leader holds
    /// @param ttl as for [#lock]
    /// @param work what the leader does
    /// @return interrupts the work and ends the candidacy when it is closed
    Subscription stand(String name, Duration ttl, Work work);

    /// The work of a leader.
    @FunctionalInterface
    interface Work {
        /// Works until it is done or interrupted.
        ///
        /// @param hold the leadership, whose token protects the writes
        /// @throws Exception to give up the leadership and run for leader again
        void run(Hold hold) throws Exception;
    }

    /// Returns the bus for events. It needs no consensus, so it also works without a quorum or configuration.
    ///
    /// @return the bus of this node
    EventBus events();

    /// Compares the replicas of all groups now. A replica that differs from the majority withdraws and reloads.
    ///
    /// @return the digests of all replicas
    ConsistencyReport check() throws InterruptedException;

    /// Asks the nodes for the state of their replicas. This needs no quorum.
    ///
    /// @return the nodes, and which group is where
    Topology topology() throws InterruptedException;

    /// Reports the current topology, and then each change of nodes, regions, leaders or members within a second.
    ///
    /// @param listener called on a thread of its own
    /// @return ends the reports when it is closed
    Subscription watchTopology(Consumer<Topology> listener);

    /// Begins to move all groups away from a node, so that it can be switched off for good. [#topology] shows the
    /// progress. The node takes part again only with an empty folder.
    ///
    /// @param node a member, which may already be gone
    /// @throws IllegalArgumentException if the node is not a member or is the last one, or the state is in etcd or
    ///     Redis
    void retire(NodeId node) throws InterruptedException;

    /// Makes a member the leader of a group, until the next election.
    ///
    /// @param group its number, as in [#topology]
    /// @param node a node whose replica of the group runs
    /// @throws IllegalStateException with `HYP-COORD-011` if the node cannot lead the group
    default void moveLeader(int group, NodeId node) throws InterruptedException {
        throw new UnsupportedOperationException(getClass().getName() + " cannot move leaders");
    }

    /// Makes a replica leave its group, delete its files, and join again with the state of the others. Returns when it
    /// has withdrawn; [#topology] shows the progress.
    ///
    /// @param group its number, as in [#topology]
    /// @param node the node of the replica
    /// @throws IllegalStateException with `HYP-COORD-011` unless the group has other replicas, and all of them run
    default void reload(int group, NodeId node) throws InterruptedException {
        throw new UnsupportedOperationException(getClass().getName() + " cannot reload replicas");
    }

    /// Returns a view whose operations have another timeout than `coordination.proposal-timeout`.
    ///
    /// @param timeout at most ten minutes
    /// @return the view
    Coordination within(Duration timeout);

    /// Returns a view that reports the course of each write and each request for a lock.
    ///
    /// @param observer called by the thread that makes the request
    /// @return the view
    Coordination observing(Consumer<ProposalEvent> observer);
}
