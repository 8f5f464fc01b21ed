package dev.hypha.core.internal.caller;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.support.TimeLimit;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
/// The search for a node that accepts a spawned call. It goes in rounds, in each of which a node is asked once.
///
/// Only the thread that places the call, or ends its attempt, changes it. Any thread may read it, and direct it.

public final class NodeSearch {
    private static final Failure NOT_PLACED = new Failure.NotStarted("not placed");

    /// Replaced, not changed, so most calls need no set.
    private volatile Set<Object> refusingNodes = Set.of();

    private volatile Failure lastRefusal = NOT_PLACED;
    private volatile boolean isCapacityPromised;
    private volatile boolean isChildPromised;
    private volatile boolean hasNodeLeft;
    private volatile @Nullable NodeId nextNode;

    // For a call that waits for a child process.
    private volatile long queuedNanos;
    private volatile int impatientMoves;

    /// When a call with a locality wait was last queued.
    private volatile long nearSinceNanos;

    /// Null until the call has to wait for a node.
    private @Nullable Timeout timeout;

    private record Timeout(long untilNanos, boolean includesDrain) {}

    /// Leaves a node out for the rest of the round.
    public void refusedBy(NodeId node, Failure why) {
        Set<Object> all = new HashSet<>(refusingNodes);
        all.add(node);
        refusingNodes = all;
        lastRefusal = why;
    }

    /// Records a refusal after which the same node may be asked again.
    public void handedBack(Failure why) {
        lastRefusal = why;
    }

    /// Records that a refusing node will accept the call later: see [WaitReason.Capacity].
    public void capacityPromised() {
        isCapacityPromised = true;
    }

    /// Records that a refusing node will try again to start a child process for the call.
    public void childPromised() {
        isChildPromised = true;
    }

    /// Records that the call has come back from a node.
    ///
    /// @param nodeLeaves whether that is because the node drains or was lost, and another one may replace it
    public void cameBack(boolean nodeLeaves) {
        hasNodeLeft = nodeLeaves;
    }

    /// Lets all nodes be asked again, and goes on expecting what the call has expected.
    public void nextRound() {
        refusingNodes = Set.of();
    }

    /// Lets all nodes be asked again, and expects nothing of them.
    public void startOver() {
        nextRound();
        hasNodeLeft = false;
        isCapacityPromised = false;
        isChildPromised = false;
    }

    /// Gives the next wait for a node the whole timeout.
    public void restartWait() {
        timeout = null;
    }

    /// Names the node for which the call is taken back. It is asked first.
    public void directTo(NodeId node) {
        nextNode = node;
    }

    /// Records that a call with a child process begins to wait at a node.
    @SuppressWarnings("NonAtomicVolatileUpdate") // a call waits at one node at a time
    public void queued(long now) {
        if (queuedNanos != 0 && isImpatient(now)) {
            impatientMoves++;
        }
        queuedNanos = now;
    }

    /// Whether it has waited there for its [patience][WarmNodes#patienceNanos].
    public boolean isImpatient(long now) {
        return now - queuedNanos >= WarmNodes.patienceNanos(impatientMoves);
    }

    /// Records that a call with a locality wait begins to wait at a node.
    public void queuedNear(long now) {
        nearSinceNanos = now;
    }

    public boolean hasWaitedNear(Duration time, long now) {
        return Duration.ofNanos(now - nearSinceNanos).compareTo(time) >= 0;
    }

    /// Returns the node of [#directTo], if any, and forgets it.
    public @Nullable NodeId takeDirection() {
        @Nullable NodeId node = nextNode;
        if (node != null) {
            nextNode = null;
        }
        return node;
    }

    /// Starts the timeout of the wait for a node, unless it runs.
    ///
    /// @param drain the time that a draining node may take before it can return; it is added once
    /// @return the nanoseconds that remain; zero or less if the call has waited long enough
    public long startOrContinueWait(Duration most, Duration drain) {
        long now = System.nanoTime();
        Timeout running = timeout == null ? new Timeout(TimeLimit.of(most).untilNanos(), false) : timeout;
        if (!running.includesDrain && drain.isPositive() && most.isPositive()) {
            running = new Timeout(running.untilNanos + TimeLimit.saturatedNanos(drain), true);
        }
        timeout = running;
        return running.untilNanos - now;
    }

    /// The ids of the nodes that have refused the call in this round.
    public Set<Object> refusingNodes() {
        return refusingNodes;
    }

    public Failure lastRefusal() {
        return lastRefusal;
    }

    public boolean expectsCapacity() {
        return isCapacityPromised;
    }

    public boolean expectsChild() {
        return isChildPromised;
    }

    public boolean expectsSuccessor() {
        return hasNodeLeft;
    }
}
