package dev.hypha.core;

import dev.hypha.Call;
import dev.hypha.Cancellation;
import dev.hypha.Failure;
import dev.hypha.Progress;
import dev.hypha.core.internal.bridge.StoredRun;
import dev.hypha.core.internal.caller.SpawnContext;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.Checkpoint;
import dev.hypha.spi.TraceContext;
import dev.hypha.spi.WireReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One attempt of a call that a library has stored. It runs on this node, and its first failure is its outcome.
final class HostedCall<R> extends SpawnedCall<R> implements StoredRun.Control {

    private final StoredRun run;

    HostedCall(Call<R> call, Dispatcher dispatcher, long sequence, StoredRun run) {
        super(call, dispatcher, sequence, null, false);

        this.run = run;
        if (!run.callerContext().equals(known().context().callerContext())) {
            extras().spawnedIn(new SpawnContext(null, null, null, 0, run.callerContext()));
        }
        Callers callers = node().guard().callersOf(run, call.function().name());
        if (!callers.isNone()) {
            extras().actFor(callers);
        }
        if (run.attempt() > 1) {
            extras().history().resumeAt(run.attempt());
        }
        run.checkpoint()
                .ifPresent(bytes -> extras().resumeFrom(Checkpoint.read(new WireReader(node().values(), bytes))));
    }

    @Override
    void dispatch() {
        if (dispatcher.attempts().runHere(this) != null) {
            fail(new Failure.NotStarted("node " + node().id() + " has unloaded the unit"));
        }
    }

    /// Ends the call if it waits. If the process died meanwhile, nobody could prove that it had not started.
    void returnToStore(LocalExecution here) {
        boolean unusedWaited = dispatcher
                .executions()
                .admission()
                .giveBack(here, new Failure.NotStarted("node " + node().id() + " has no room"));
    }

    @Override
    @Nullable
    TraceContext trace() {
        return run.trace().orElse(null);
    }

    /// Its store may run it again at any time.
    @Override
    boolean decidesOutcome() {
        return false;
    }

    @Override
    boolean mayRunAgain() {
        return false;
    }

    @Override
    void attemptFailed(Failure failure, Object source) {
        fail(failure);
    }

    /// Ends the call only when its function has stopped, because the next call of its key may start then.
    @Override
    public void expire() {
        if (target() instanceof LocalExecution here) {
            here.expire();
        } else {
            super.expire();
        }
    }

    @Override
    public void move() {
        if (target() instanceof LocalExecution here) {
            Stops.stop(here, Cancellation.Reason.MOVED);
        }
    }

    @Override
    public void unload() {
        if (target() instanceof LocalExecution here) {
            List<Runnable> unusedListeners = here.family().takeListeners();
        }
        move();
    }

    @Override
    public boolean hasSpawned() {
        return target() instanceof LocalExecution here && here.hasChildren();
    }

    @Override
    void progressed(Progress progress) {
        super.progressed(progress);
        run.progressed();
    }

    @Override
    void checkpointed(Checkpoint checkpoint, Object source) {
        run.checkpointed(checkpoint.asBuffer());
    }

    @Override
    protected void ended() {
        known().release();
        try {
            run.ended(outcomeNow());

        } finally {
            dispatcher.open().end();
        }
    }

    @Override
    StoredRun storedRun() {
        return run;
    }
}
