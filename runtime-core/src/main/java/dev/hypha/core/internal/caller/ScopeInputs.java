package dev.hypha.core.internal.caller;

import dev.hypha.Call;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ObjLongConsumer;

/// The inputs that wait beyond the windows of a node's scopes. Thread safe.
public final class ScopeInputs {
    private final Queue<Rest> waiting = new ConcurrentLinkedQueue<>();

    /// What is left of the inputs of one loop.
    final class Rest {
        private final ScopeCalls<?> calls;
        private final AtomicInteger left;
        private volatile boolean isListed;

        Rest(ScopeCalls<?> calls, int inputs) {
            this.calls = calls;
            this.left = new AtomicInteger(inputs);
        }

        /// Called only by the thread of the loop, so it needs no fence.
        void spawned() {
            left.setRelease(Math.max(0, left.getPlain() - 1));
        }

        void windowIsFull() {
            if (!isListed && left.getPlain() > 0) {
                isListed = true;
                waiting.add(this);
            }
        }
    }

    /// Gives for each loop that more workers would speed up one of its calls, and the number of its inputs. It forgets
    /// the loops that have ended or were left.
    public void count(ObjLongConsumer<Call<?>> counter) {
        for (Iterator<Rest> all = waiting.iterator(); all.hasNext(); ) {
            Rest each = all.next();
            if (each.left.get() == 0 || each.calls.running().isEmpty()) {
                all.remove();
                each.isListed = false;
            } else {
                each.calls.heldUpByWorkers().ifPresent(call -> counter.accept(call, each.left.get()));
            }
        }
    }
}
