package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.core.internal.callee.CalleeState;
import dev.hypha.core.internal.callee.CalleeState.Wait;
import dev.hypha.core.internal.callee.Gate;
import dev.hypha.core.internal.frames.Demands;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeThread;
import org.jspecify.annotations.Nullable;

/// The one way into the node for an [Execution], and out of its queues again.
///
/// A call waits, as far as it must, for the node's program, for its key, for resources, for a slot and for its caller's
/// consent. Then it gets a thread, on which it asks the [Processors].
final class Admission {
    private final Executions executions;
    private final LocalExecutions local;
    private final OperationThreads operations = new OperationThreads();

    Admission(Executions executions, LocalExecutions local) {
        this.executions = executions;
        this.local = local;
    }

    // ---- entering

    /// Takes a call as far as it can go now.
    ///
    /// @return RUN or FULL if it still belongs to this thread, which must start or end it
    Gate.Entry admit(Execution execution) {
        Gate.Entry entry = enter(execution);
        if (entry == Gate.Entry.WAIT || entry == Gate.Entry.SETTLED) {
            checkWaiting(execution);
        }
        if (entry == Gate.Entry.WAIT || entry == Gate.Entry.RUN) {
            execution.node.evictions().admitted(execution);
        }
        return entry;
    }

    private Gate.Entry enter(Execution execution) {
        Gate.Entry entry = executions.held().isHolding() && execution instanceof RemoteExecution
                ? executions.held().enter(execution)
                : Gate.Entry.RUN;
        if (entry != Gate.Entry.RUN) {
            return entry;
        }
        if (!execution.key().isEmpty() && !executions.keys().isFirst(execution)) {
            return Gate.Entry.SETTLED;
        }
        entry = reserve(execution);
        return entry != Gate.Entry.RUN || execution.ungated
                ? entry
                : executions.gate().enter(execution, execution.priority());
    }

    private Gate.Entry reserve(Execution execution) {
        Demands demands = execution.demands();
        if (demands.resources().isEmpty()) {
            return Gate.Entry.RUN;
        }
        @Nullable String missing = executions.reservations().missing(demands);
        if (missing != null) {
            Endings.fail(
                    execution,
                    new Failure.NotStarted("node " + execution.node() + " has not as much of the resource " + missing
                            + " as the " + demands.resources().get(missing) + " that are required"));
            return Gate.Entry.SETTLED;
        }
        return executions.reservations().enter(execution, demands, execution.priority());
    }

    /// Admits a call that this node has spawned. The spawning thread waits while the queue is full.
    void admitOwn(LocalExecution execution) {
        Gate.Entry entry = admit(execution);
        while (entry == Gate.Entry.FULL && execution.demands().resources().isEmpty()) {
            if (execution.isStopping()) {
                Endings.fail(execution, Stops.failure(execution, false));
                return;
            }
            if (NodeThread.isCurrent()) {
                Thread.startVirtualThread(() -> admitOwn(execution));
                return;
            }
            entry = admitWhenThereIsRoom(execution);
        }
        goOn(execution, entry);
    }

    /// Admits a call that has waited for the node's program, for its key or for a verdict.
    void admitAgain(Execution execution) {
        goOn(execution, admit(execution));
    }

    private void goOn(Execution execution, Gate.Entry entry) {
        if (entry == Gate.Entry.RUN) {
            start(execution);
        } else if (entry == Gate.Entry.FULL) {
            Endings.fail(execution, execution.node.full());
        }
    }

    /// Admits the calls that wait for the node's program, and from now on all others.
    void acceptHeld() {
        executions.held().end().forEach(this::admitAgain);
    }

    /// Starts an operator's request immediately and without any limit, because it must also work on a full node.
    void admitOperation(Execution execution) {
        register(execution);
        operations.start(execution);
    }

    /// Requests a slot for a call that has waited for resources and now holds them.
    void reserved(Execution execution) {
        if (execution.ungated || executions.gate().enterQueued(execution, execution.priority()) == Gate.Entry.RUN) {
            start(execution);
        } else {
            checkWaiting(execution);
        }
    }

    /// Waits for room in the queue. This slows down a program that spawns calls faster than the node runs them.
    /// An interrupt does not end the wait, but is kept for later code.
    private Gate.Entry admitWhenThereIsRoom(LocalExecution execution) {
        @Nullable Execution running = Execution.currentOrNull();
        if (running != null) {
            running.blocked();
        }
        boolean interrupted = false;
        while (true) {
            try {
                executions.gate().awaitRoom(execution);
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        Gate.Entry entry = admit(execution); // first, as the lent slot may be the only room
        if (running != null) {
            running.unblocked();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return entry;
    }

    /// Records that a call waits for a processor instead of running.
    ///
    /// @return whether it must give its slot back
    boolean setAside(Execution execution) {
        if (execution instanceof LocalExecution here) {
            local.remove(here);
        }
        return executions.gate().setAside(execution);
    }

    /// Starts a call that was set aside, and now holds a processor.
    void resume(Execution execution) {
        // Made first: if there is no memory after the slot is taken, only the rest may be repeated.
        Runnable start = () -> startThread(execution);
        Runnable check = () -> checkWaiting(execution);
        ErrorGuard.untilMemory(executions.gate().resume(execution) == Gate.Entry.RUN ? start : check);
    }

    /// Lets a call that holds a processor, but gets no slot, wait like a new one. It can then move to another node.
    void requeue(Execution execution) {
        if (executions.gate().remove(execution)) {
            executions.processors().leave(execution);
            ErrorGuard.untilMemory(execution::reportWaitForSlot); // first, so that its STARTED cannot overtake this
            executions.gate().requeue(execution);
            checkWaiting(execution);
        }
    }

    /// Starts a call that has waited and now holds a slot.
    void start(Execution execution) {
        if (execution instanceof RemoteExecution remote && remote.ticket == null) { // else its caller has consented
            try {
                StartConsent.ask(remote);
            } catch (OutOfMemoryError e) {
                ErrorGuard.untilMemory(() -> StartConsent.ask(remote)); // else it would keep its slot for ever
            }
        } else {
            startThread(execution);
        }
    }

    void startThread(Execution execution) {
        register(execution);
        execution.start();
    }

    private void register(Execution execution) {
        if (execution instanceof LocalExecution here) {
            local.add(here);
            here.node.evictions().admitted(here);
        }
    }

    // ---- leaving a queue without starting

    /// Ends a call that has just entered a queue, if a request to stop, a drain or a fence has missed it while it was
    /// in none. Another thread does that, because its slot and resources go to the next call, and so on.
    ///
    /// @return whether the call may go on
    boolean checkWaiting(Execution execution) {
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
    void withdraw(Execution execution) {
        if (leave(execution, execution.state().waiting())) {
            Endings.fail(execution, Stops.failure(execution, false));
        }
    }

    /// Ends a call that waits to start, because this node does not start it.
    ///
    /// @return false if the call does not wait for that
    boolean giveBack(Execution execution, Failure why) {
        Wait what = execution.state().waiting();
        if (what == Wait.KEY || !leave(execution, what)) {
            return false;
        }
        Endings.fail(execution, why);
        return true;
    }

    /// Lets a call that waits to start wait for a verdict instead, without its slot and its resources.
    ///
    /// @return false if the call does not wait for that, or its caller does not know it
    boolean suspend(RemoteExecution execution) {
        Wait what = execution.state().waiting();
        if (what == Wait.KEY
                || what == Wait.VERDICT
                || executions.processors().hasConsent(execution)
                || !leave(execution, what)) {
            return false;
        }
        Endings.freeRoom(execution);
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
            case PROGRAM -> executions.held().remove(execution);
            case KEY -> executions.keys().remove(execution);
            case RESOURCES -> executions.reservations().remove(execution);
            case SLOT -> executions.gate().remove(execution);
            case PROCESSOR -> executions.processors().remove(execution);
            case PROCEED, VERDICT -> execution.state().leave(what);
        };
    }

    // ---- the slot of a running call

    /// Lends out the slot of a call whose function waits for another call. If several threads of the call wait,
    /// the first one lends the slot.
    void lendSlot(Execution execution) {
        Family members = execution.family();
        boolean lends;
        synchronized (members) {
            lends = members.beginsToWait() && execution.state().release(CalleeState.SLOT) != 0;
        }
        if (lends) {
            Sampling.endsOwnWork(execution);
            executions.gate().leave();
        }
    }

    /// Takes the slot of a call back when the last of its threads has stopped waiting, even if this exceeds
    /// the limit.
    void takeSlotBack(Execution execution) {
        Family members = execution.family();
        synchronized (members) {
            if (!members.endsToWait() || execution.ungated || executions.gate().reenter(execution)) {
                return;
            }
        }
        executions.gate().leave(); // the call was abandoned meanwhile
    }
}
