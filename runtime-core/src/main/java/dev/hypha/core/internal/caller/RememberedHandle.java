package dev.hypha.core.internal.caller;

import dev.hypha.Call;
import dev.hypha.Progress;
import dev.hypha.TaskId;
import dev.hypha.core.internal.remember.CallKey;
import org.jspecify.annotations.Nullable;

/// The handle of a call that was never spawned, because an earlier run has stored its result.
final class RememberedHandle<R> extends Handle<R> {
    private final TaskId id;

    RememberedHandle(Call<R> call, CallKey key, @Nullable R result) {
        super(call);
        id = new TaskId(key.high(), key.low());
        publish(result);
    }

    @Override
    public TaskId id() {
        return id;
    }

    @Override
    public void cancel() {}

    @Override
    public Progress progress() {
        return Progress.NONE;
    }

    @Override
    protected void ended() {}

    @Override
    public boolean isSettled() {
        return true;
    }

    @Override
    public void whenSettled(Runnable action) {
        action.run();
    }

    @Override
    public boolean waitsToStart() {
        return false;
    }

    @Override
    public boolean waitsInQueue() {
        return false;
    }
}
