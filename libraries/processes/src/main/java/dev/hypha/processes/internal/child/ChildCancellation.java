package dev.hypha.processes.internal.child;

import dev.hypha.Cancellation;
import dev.hypha.core.internal.children.Uninterrupted;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// The request to stop, which a child gets at most once. Thread safe.
final class ChildCancellation implements Cancellation {
    /// As on a node, the function is interrupted after this time even if an action still runs.
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final Thread function;
    private final List<Runnable> actions = new ArrayList<>();
    private volatile @Nullable Reason reason;
    private volatile @Nullable Thread notifying;

    ChildCancellation(Thread function) {
        this.function = function;
    }

    void request(Reason why) {
        synchronized (this) {
            List<Runnable> due = List.copyOf(actions);
            Thread thread = Thread.ofPlatform()
                    .daemon()
                    .name("hypha-cancel-listeners")
                    .unstarted(() -> due.forEach(ChildCancellation::run));
            thread.setContextClassLoader(function.getContextClassLoader());
            notifying = thread;
            reason = why;
            thread.start();
        }
        awaitActions();
        notifying = null;
        function.interrupt();
    }

    private static void run(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error e) {
            LoggerFactory.getLogger(ChildCancellation.class)
                    .warn("an action for a cancellation has failed; the call is stopped all the same", e);
        }
    }

    /// Code that sees the request may rely on the actions.
    private void awaitActions() {
        @Nullable Thread thread;
        synchronized (this) {
            thread = notifying;
        }
        if (thread != null && !thread.equals(Thread.currentThread())) {
            Uninterrupted.await(PATIENCE, thread::join);
        }
    }

    synchronized void forgetActions() {
        actions.clear();
    }

    @Override
    public boolean isRequested() {
        return reason().isPresent();
    }

    @Override
    public Optional<Reason> reason() {
        Optional<Reason> found = Optional.ofNullable(reason);
        found.ifPresent(_ -> awaitActions());
        return found;
    }

    @Override
    public void onRequest(Runnable action) {
        synchronized (this) {
            if (reason == null) {
                actions.add(action);
                return;
            }
        }
        run(action);
    }
}
