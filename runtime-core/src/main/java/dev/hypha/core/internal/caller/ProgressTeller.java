package dev.hypha.core.internal.caller;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hypha.JoinHandle;
import dev.hypha.Progress;
import dev.hypha.core.internal.inspection.Listeners;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Reports the progress of a scope's calls to a listener, one report at a time. It uses a virtual thread that exists
/// only while there are reports. A call that reports progress never waits for the listener.
final class ProgressTeller<R> {
    private final BiConsumer<? super JoinHandle<R>, ? super Progress> listener;
    /// The calls with new progress. It is read just before the listener is called, so it is the latest.
    @GuardedBy("this")
    private final Set<Handle<R>> news = new LinkedHashSet<>();

    @GuardedBy("this")
    private @Nullable Thread listenerThread;

    @GuardedBy("this")
    private boolean closed;

    ProgressTeller(BiConsumer<? super JoinHandle<R>, ? super Progress> listener) {
        this.listener = listener;
    }

    /// Records that a call has new progress.
    synchronized void reported(Handle<R> call) {
        if (!closed && news.add(call) && listenerThread == null) {
            listenerThread = Thread.ofVirtual().name("hypha-progress").start(this::tell);
        }
    }

    /// Drops the progress of a call whose outcome has been read.
    synchronized void forget(Handle<R> call) {
        news.remove(call);
    }

    private void tell() {
        for (@Nullable Handle<R> call = next(); call != null; call = next()) {
            try {
                listener.accept(call, call.progress());
            } catch (Throwable e) {
                Listeners.failed(e);
            }
        }
    }

    private synchronized @Nullable Handle<R> next() {
        Iterator<Handle<R>> waiting = news.iterator();
        if (!waiting.hasNext()) {
            listenerThread = null;
            notifyAll();
            return null;
        }
        Handle<R> call = waiting.next();
        waiting.remove();
        return call;
    }

    /// Stops the reports, and waits until the listener has returned, unless the listener itself calls
    /// this method.
    synchronized void close() {
        closed = true;
        news.clear();
        boolean interrupted = false;
        while (listenerThread != null && !Thread.currentThread().equals(listenerThread)) {
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
