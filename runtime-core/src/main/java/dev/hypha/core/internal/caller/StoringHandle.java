package dev.hypha.core.internal.caller;

import dev.hypha.Failure;
import dev.hypha.Outcome;
import dev.hypha.Progress;
import dev.hypha.TaskId;
import java.util.function.Consumer;

/// The handle of a call whose result is remembered. The program gets the result only after it is encoded, because the
/// program may change it.
final class StoringHandle<R> extends Handle<R> {
    private final Handle<R> spawned;

    /// @param failing runs before the program sees a failure that is no cancel
    StoringHandle(Handle<R> spawned, Consumer<R> storing, Runnable failing) {
        super(spawned.call());
        this.spawned = spawned;
        spawned.whenEnded(new StackedWaiter() {
            @Override
            public void ended(Handle<?> unusedAsItIsKnown) {
                switch (spawned.outcomeNow()) {
                    case Outcome.Failed<R> failed -> {
                        if (!(failed.failure() instanceof Failure.Cancelled)) {
                            failing.run();
                        }
                        publish(failed);
                    }
                    // This may be an event loop, which must neither run a codec nor wait for the disk.
                    case Outcome.Success<R>(var result) -> Thread.startVirtualThread(() -> store(result, storing));
                }
            }

            @Override
            public void progressed(Handle<?> unusedAsItIsKnown) {
                tellProgress();
            }
        });
    }

    private void store(R result, Consumer<R> storing) {
        try {
            storing.accept(result);
        } finally {
            publish(result);
        }
    }

    @Override
    public TaskId id() {
        return spawned.id();
    }

    @Override
    public void cancel() {
        spawned.cancel();
    }

    @Override
    public Progress progress() {
        return spawned.progress();
    }

    @Override
    protected void ended() {}

    @Override
    public boolean isSettled() {
        return spawned.isSettled();
    }

    @Override
    public void whenSettled(Runnable action) {
        spawned.whenSettled(action);
    }

    @Override
    public boolean waitsToStart() {
        return spawned.waitsToStart();
    }

    @Override
    public boolean waitsInQueue() {
        return spawned.waitsInQueue();
    }
}
