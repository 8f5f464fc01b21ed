package dev.hypha.core;

import dev.hypha.Cancellation.Reason;
import dev.hypha.Failure;
import dev.hypha.core.NodeQueue.Entry;
import dev.hypha.core.internal.callee.CalleeState;
import dev.hypha.core.internal.callee.CalleeState.Wait;
import dev.hypha.core.internal.scheduling.FunctionProfile;
import dev.hypha.core.internal.scheduling.Ticket;
import dev.hypha.spi.internal.NodeThread;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The one way into the node for an [Execution], and out of its queue again.
///
/// A call with the key of another one gets its outcome. Any other enters the [NodeQueue], and gets a thread when that
/// has granted it all that it needs.
final class Admission implements ExecutionHost.Admitter {
    private final NodeQueue queue;
    private final KeyedOutcomes keys;
    private final LocalExecutions local;
    private final Evictions evictions;
    private final OperationThreads operations = new OperationThreads();

    Admission(NodeQueue queue, KeyedOutcomes keys, LocalExecutions local, Evictions evictions) {
        this.queue = queue;
        this.keys = keys;
        this.local = local;
        this.evictions = evictions;
    }

    // ---- entering

    /// Takes a call as far as it can go now.
    Entry admit(Execution execution) {
        if (!execution.key().isEmpty() && !keys.isFirst(execution)) {
            if (execution.place().depth() > 0 && execution.state().waitsFor(Wait.KEY)) {
                execution.profile().sharesOutcomes();
                queue.advance();
            }
            checkWaiting(execution);
            return Entry.TAKEN;
        }
        Map<String, Long> resources = execution.demands().resources();
        Optional<String> missing = queue.missing(resources);
        if (missing.isPresent()) {
            Endings.fail(
                    execution,
                    new Failure.NotStarted("node " + execution.node() + " has not as much of the resource "
                            + missing.get() + " as the " + resources.get(missing.get()) + " that are required"));
            return Entry.TAKEN;
        }
        evictions.admitted(execution); // first, because the queue may start it
        Entry entry = queue.enter(execution);
        if (entry == Entry.TAKEN) {
            checkQueued(execution);
        }
        return entry;
    }

    /// Admits a call that this node has spawned. The spawning thread waits while the queue is full.
    void admitOwn(Execution execution) {
        Entry entry = admit(execution);
        for (boolean isRepeated = false;
                entry == Entry.FULL && execution.demands().resources().isEmpty();
                isRepeated = true) {
            if (execution.isStopping()) {
                Endings.fail(execution, Stops.failure(execution, false));
                return;
            }
            if (NodeThread.isCurrent()) {
                Thread.startVirtualThread(() -> admitOwn(execution));
                return;
            }
            entry = admitWhenThereIsRoom(execution, isRepeated);
        }
        goOn(execution, entry);
    }

    /// Admits a call that has waited for its key or for a verdict.
    @Override
    public void admitAgain(Execution execution) {
        goOn(execution, admit(execution));
    }

    private void goOn(Execution execution, Entry entry) {
        if (entry == Entry.RUN) {
            startThread(execution);
        } else if (entry == Entry.FULL) {
            Endings.fail(execution, execution.host.node().full());
        }
    }

    /// Starts an operator's request immediately and without any limit, because it must also work on a full node.
    void admitOperation(Execution execution) {
        register(execution);
        operations.start(execution);
    }

    /// Waits for room in the queue. This slows down a program that spawns calls faster than the node runs them.
    /// An interrupt does not end the wait, but is kept for later code.
    private Entry admitWhenThereIsRoom(Execution execution, boolean isRepeated) {
        @Nullable Execution running = Execution.currentOrNull();
        if (running != null) {
            running.blocked();
        }
        boolean interrupted = queue.awaitRoom(execution, isRepeated);
        Entry entry = admit(execution); // first, as the lent slot may be the only room
        if (running != null) {
            running.unblocked();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return entry;
    }

    /// Returns whether the function of a call may begin on this thread. Thousands of calls can have a thread when the
    /// first of them show that their function computes or blocks. The others then wait in the queue.
    @Override
    public boolean confirm(Execution execution) {
        if (execution.ungated || execution.isStopping()) {
            return true;
        }
        FunctionProfile function = execution.profile();
        @Nullable Ticket<Execution> ticket = execution.ticket;
        @Nullable Failure refusal = ticket != null && ticket.needsChild() ? queue.children.refusalOf(execution) : null;
        if (refusal != null) {
            Endings.fail(execution, refusal);
            return false;
        }
        if (ticket == null ? function.isQuick() : !ticket.isOutdated()) {
            if (ticket == null || ticket.usage() == null) {
                function.countCall();
            }
            return true;
        }
        if (execution.isLocal()) {
            local.remove(execution);
        }
        queue.reconsider(execution);
        checkQueued(execution);
        return false;
    }

    private void checkQueued(Execution execution) {
        evictions.admitted(execution);
        checkWaiting(execution);
    }

    void startThread(Execution execution) {
        register(execution);
        execution.start();
    }

    private void register(Execution execution) {
        if (execution.isLocal()) {
            local.add(execution);
            evictions.admitted(execution);
        }
    }

    // ---- leaving a queue without starting

    /// Ends a call that has just entered a queue, if a request to stop, a drain or a fence has missed it while it was
    /// in none. Another thread does that, because its slot and resources go to the next call, and so on.
    ///
    /// @return whether the call may go on
    boolean checkWaiting(Execution execution) {
        if (execution.hasMissedCutOff()) {
            execution.state().stop(Reason.CANCELLED); // its files would never arrive
        }
        if (execution.isStopping()) {
            Thread.startVirtualThread(() -> withdraw(execution));
            return false;
        }
        @Nullable Failure refusal = execution.refusalToStart();
        if (refusal != null) {
            Thread.startVirtualThread(() -> giveBack(execution, refusal));
        }
        return refusal == null;
    }

    /// Ends a call that was asked to stop, if it waits.
    @Override
    public void withdraw(Execution execution) {
        if (leave(execution, execution.state().waiting())) {
            Endings.fail(execution, Stops.failure(execution, false));
        }
    }

    /// Ends a call that waits to start, because this node does not start it.
    ///
    /// @return false if the call does not wait for that
    @Override
    public boolean giveBack(Execution execution, Failure why) {
        Wait what = execution.state().waiting();
        if (what == Wait.KEY || !leave(execution, what)) {
            return false;
        }
        Endings.fail(execution, why);
        return true;
    }

    /// Lets a call that waits to start wait for a verdict instead.
    ///
    /// @return false if the call does not wait for that, or its caller does not know it
    boolean suspend(RemoteExecution execution) {
        Wait what = execution.state().waiting();
        if (what == Wait.KEY || what == Wait.VERDICT || !execution.awaitsConsent() || !leave(execution, what)) {
            return false;
        }

        execution.state().waitFor(Wait.VERDICT);
        if (execution.isStopping()) {
            withdraw(execution);
        }
        return true;
    }

    /// @return true if the call still waited there; it belongs to this thread now
    private boolean leave(Execution execution, Wait what) {
        return switch (what) {
            case NOTHING -> false;
            case KEY -> keys.remove(execution);
            case QUEUE -> queue.remove(execution);
            case VERDICT -> execution.state().leave(what);
        };
    }

    // ---- the slot of a running call

    /// Lends out the slot of a call whose function waits for another call. If several threads of the call wait,
    /// the first one lends the slot.
    @Override
    public void lendSlot(Execution execution) {
        Family members = execution.family();
        boolean lends;
        synchronized (members) {
            lends = members.beginsToWait() && execution.state().release(CalleeState.SLOT) != 0;
        }
        if (!lends) {
            return;
        }
        if (keepsTurn(execution)) {
            queue.waitsForChildren(execution);
        } else {
            Sampling.endsOwnWork(execution);
            queue.endTurn(execution);
        }
        queue.giveSlotBack();
    }

    /// Whether a call that waits still counts for the limit of its function. Without children it waits for a call that
    /// may be queued at any depth. A stored call may wait for days, and its children come from the store as roots.
    private boolean keepsTurn(Execution waiting) {
        return waiting.family().children().hasHadAny()
                && waiting.place().isKnown()
                && !waiting.queuedBy().isStore()
                && waiting.profile().countsParents();
    }

    /// Takes the slot of a call back when the last of its threads has stopped waiting, even if this exceeds
    /// the limit.
    @Override
    public void takeSlotBack(Execution execution) {
        Family members = execution.family();
        synchronized (members) {
            if (!members.endsToWait() || execution.ungated) {
                return;
            }
            queue.slots().takeAgain();
            if (execution.state().hold(CalleeState.SLOT)) {
                return;
            }
        }
        queue.giveSlotBack(); // the call was abandoned meanwhile
    }
}
