package dev.hypha.coordination.ratis;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitForSignal;

/// Wakes the thread that applies a replica's entries, also if that is only about to wait. Ratis' own signal is lost
/// then, so it polls ten times a second, and has no setting for that.
final class CommitSignal extends AwaitForSignal {
    /// Ratis 3.3 signals all work of that thread. This only bounds the harm if another version does not.
    private static final long POLL_SECONDS = 5;

    private final BlockingQueue<Boolean> pending = new ArrayBlockingQueue<>(1);

    CommitSignal() {
        super("commits");
    }

    /// Replaces the signal of a running division. If this fails, the division works as before.
    static void install(RaftServer.Division division) throws ReflectiveOperationException {
        CommitSignal signal = new CommitSignal();
        signal.signal(); // for a commit that reaches the former signal meanwhile
        Object updater = call(call(division, "getState"), "getStateMachineUpdater");
        Field field = updater.getClass().getDeclaredField("awaitForSignal");
        field.setAccessible(true);
        field.set(updater, signal);
    }

    private static Object call(Object target, String getter) throws ReflectiveOperationException {
        Method method = target.getClass().getDeclaredMethod(getter);
        method.setAccessible(true);
        return method.invoke(target);
    }

    @Override
    public void await() throws InterruptedException {
        pending.take();
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        return pending.poll(POLL_SECONDS, TimeUnit.SECONDS) != null;
    }

    @Override
    public void signal() {
        pending.offer(true);
    }
}
