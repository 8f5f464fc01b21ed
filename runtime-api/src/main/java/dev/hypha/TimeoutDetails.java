package dev.hypha;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Keeps one detail of each [Failure.TimedOut], as long as that object lives. A third component would break the record
/// patterns of programs.
final class TimeoutDetails<T> {
    static final TimeoutDetails<Failure> EARLIER_FAILURES = new TimeoutDetails<>();
    static final TimeoutDetails<List<StackTraceElement>> STACKS = new TimeoutDetails<>();

    private final ReferenceQueue<Failure> collected = new ReferenceQueue<>();
    private final Map<Reference<?>, T> all = new ConcurrentHashMap<>();

    private TimeoutDetails() {}

    void put(Failure.TimedOut timedOut, T detail) {
        for (Reference<?> each = collected.poll(); each != null; each = collected.poll()) {
            all.remove(each);
        }
        all.put(new Key(timedOut, collected), detail);
    }

    Optional<T> of(Failure.TimedOut timedOut) {
        return Optional.ofNullable(all.get(new Key(timedOut, null)));
    }

    /// Compares by identity, because the records of different calls are equal.
    private static final class Key extends WeakReference<Failure> {
        private final int hash;

        Key(Failure failure, @Nullable ReferenceQueue<Failure> queue) {
            super(failure, queue);
            hash = System.identityHashCode(failure);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            @Nullable Failure own = get();
            return other == this || (other instanceof Key key && own != null && key.refersTo(own));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }
}
