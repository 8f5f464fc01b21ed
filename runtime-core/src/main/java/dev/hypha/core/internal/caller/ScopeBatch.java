package dev.hypha.core.internal.caller;

import dev.hypha.Call;
import dev.hypha.JoinScope;
import dev.hypha.ProgressLine;
import dev.hypha.core.internal.bridge.Batch;
import dev.hypha.core.internal.bridge.BatchBoard;
import dev.hypha.core.internal.bridge.BatchCall;
import dev.hypha.core.internal.bridge.BatchInput;
import dev.hypha.spi.internal.CallName;
import java.lang.ref.WeakReference;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Shows a scope on a [BatchBoard], and finds its total.
///
/// That is the total of the program's progress line. Without one, it is the size of the collections that the scope has
/// got, with its single calls. Single calls alone, and inputs that cannot be counted, give none.
final class ScopeBatch {
    /// Weak, because a program may drop a scope with its unread results, and never close it.
    private final WeakReference<JoinScope<?>> scope;
    private final Batch batch;
    private final AtomicLong inCollections = new AtomicLong();
    private final AtomicLong spawned = new AtomicLong();
    private final AtomicLong single = new AtomicLong();
    private volatile boolean hasUncountedInputs;
    private volatile long ofLine;

    ScopeBatch(JoinScope<?> scope, BatchBoard board) {
        this.scope = new WeakReference<>(scope);
        batch = board.ofScope(this::state);
    }

    private ProgressLine.Calls state() {
        @Nullable JoinScope<?> live = scope.get();
        return live == null
                ? batch.afterAll(spawned.get(), total())
                : new ProgressLine.Calls(live.counts(), total(), live.remembered(), List.of());
    }

    private long total() {
        long counted = inCollections.get() == 0 ? 0 : inCollections.get() + single.get();
        // A program may give a scope several rounds of inputs, each with a line of its own.
        return ofLine > 0 ? Math.max(ofLine, counted) : hasUncountedInputs ? 0 : counted;
    }

    void expect(long total) {
        ofLine = total;
    }

    void expect(Iterable<?> inputs) {
        if (inputs instanceof Collection<?> all) {
            inCollections.addAndGet(all.size());
        } else {
            hasUncountedInputs = true;
        }
    }

    void expectOne() {
        single.incrementAndGet();
    }

    <R> Handle<R> spawn(Call<R> call, @Nullable Object input, Supplier<Handle<R>> spawning) {
        BatchCall shown =
                input instanceof BatchInput ofStep ? ofStep.batchCall().orElseGet(() -> add(call)) : add(call);
        return shown.spawn(spawning, Handle::waitsToStart);
    }

    private BatchCall add(Call<?> call) {
        CallName name = new CallName(call);
        long position = spawned.incrementAndGet();
        return batch.add(call, () -> name.text().orElse("input " + position));
    }

    void end() {
        batch.end();
    }
}
