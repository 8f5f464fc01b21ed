package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.core.internal.callee.CalleeState.Wait;
import dev.hypha.core.internal.support.FunctionNames;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.Features;
import dev.hypha.transport.PeerInfo;
import java.util.ArrayList;
import java.util.List;

/// The callee's side of detached calls that still wait when their connection ends. [UndecidedCalls] is the caller's.
///
/// | the caller | the calls |
/// |---|---|
/// | has closed the connection in good order | run here |
/// | is declared dead | run here: idempotent ones always, others if the [Witnesses] allow it |
/// | connects again | end, as it sends them again |
/// | has declared this node dead, or none of this happens in time | end with a warning |
///
/// Until that is known, they hold neither a slot nor resources.
final class OrphanedCalls {
    static final long VERDICT_MILLIS = 60_000;

    private enum Verdict {
        NONE,
        RUN_ALL,
        RUN_IDEMPOTENT,
        /// Idempotent calls run, and the others wait for the witnesses.
        ASK,
        CALLER_BACK,
        END
    }

    private final NodeBase node;
    private final Executions executions;
    private final Voting voting;
    private final PeerInfo caller;
    private final List<RemoteExecution> waiting = new ArrayList<>();
    private Verdict verdict = Verdict.NONE;
    private boolean timed;
    private boolean hasAsked;
    /// Whether the caller was only declared dead, and so may return and send its calls again.
    private volatile boolean mayReturn;

    OrphanedCalls(NodeBase node, Executions executions, Voting voting, PeerInfo caller) {
        this.node = node;
        this.executions = executions;
        this.voting = voting;
        this.caller = caller;
    }

    /// Takes a call out of its queue, if it waits in one.
    void add(RemoteExecution execution) {
        if (execution.adopted || !executions.admission().suspend(execution)) {
            return;
        }

        Verdict known;
        synchronized (this) {
            // libraries start their tasks again themselves
            known = FunctionNames.isInternal(execution.function().name()) ? Verdict.END : verdict;
            if (known == Verdict.NONE) {
                waiting.add(execution);
                if (!timed) {
                    timed = true;
                    var unusedTimer = node.timers().afterMillis(VERDICT_MILLIS, () -> decide(Verdict.END));
                }
            }
        }
        if (known != Verdict.NONE) {
            follow(known, execution);
        }
    }

    void closed(CloseReason reason) {
        switch (reason.kind()) {
            case REMOTE -> decide(node.status().isClosed() ? Verdict.END : Verdict.RUN_ALL);
            case LOCAL, DECLARED_DEAD, NOT_AUTHENTICATED -> decide(Verdict.END);
            default -> {} // the caller may be alive
        }
    }

    /// @param certain whether the caller's process is known to have ended, rather than to be silent
    void callerDead(boolean certain) {
        mayReturn = !certain;
        decide(
                certain
                        ? Verdict.RUN_ALL
                        : (caller.features() & Features.ORPHANS) != 0 ? Verdict.ASK : Verdict.RUN_IDEMPOTENT);
    }

    void callerBack() {
        decide(Verdict.CALLER_BACK);
        replace(Verdict.ASK, Verdict.CALLER_BACK);
    }

    synchronized boolean isCallerBack() {
        return verdict == Verdict.CALLER_BACK;
    }

    /// Only the first verdict counts.
    private void decide(Verdict first) {
        replace(Verdict.NONE, first);
    }

    private void replace(Verdict expected, Verdict next) {
        List<RemoteExecution> decided;
        synchronized (this) {
            if (verdict != expected) {
                return;
            }
            verdict = next;
            decided = List.copyOf(waiting);
            waiting.clear();
        }
        decided.forEach(each -> follow(next, each));
    }

    private void follow(Verdict known, RemoteExecution execution) {
        boolean isIdempotent = execution.function().traits().idempotent();
        if (known == Verdict.ASK && !isIdempotent) {
            awaitWitnesses(execution);
            return;
        }
        if (!execution.state().leave(Wait.VERDICT)) {
            return; // it was cancelled meanwhile
        }
        if (known == Verdict.RUN_ALL || known == Verdict.ASK || (known == Verdict.RUN_IDEMPOTENT && isIdempotent)) {
            execution.adopted = true;
            if (mayReturn) {
                executions.replayWindow(caller.hello()).keep(execution.id().sequence());
            }
            executions.admission().admitAgain(execution);
        } else {
            Endings.fail(
                    execution,
                    new Failure.NotStarted(
                            "the connection to its caller " + caller.hello().node()
                                    + " ended while it waited here, and that node may have placed it again"));
        }
    }

    /// Only a call that waits asks, so the death of a caller without any costs no frames.
    private void awaitWitnesses(RemoteExecution execution) {
        Verdict known;
        synchronized (this) {
            known = verdict;
            if (known == Verdict.ASK) {
                waiting.add(execution);
                if (!hasAsked) {
                    hasAsked = true;
                    Thread.startVirtualThread(this::askWitnesses);
                }
                return;
            }
        }
        follow(known, execution);
    }

    private void askWitnesses() {
        boolean allowed = voting.allowAdopting(caller.hello());
        replace(Verdict.ASK, allowed ? Verdict.RUN_ALL : Verdict.RUN_IDEMPOTENT);
    }
}
