package dev.hypha;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Keeps the failure that came before a [Failure.TimedOut], as long as that object lives. A third component would break
/// the record patterns of programs.
final class EarlierFailures {
    private static final ReferenceQueue<Failure> COLLECTED = new ReferenceQueue<>();
    private static final Map<Reference<?>, Failure> ALL = new ConcurrentHashMap<>();

    private EarlierFailures() {}

    static void put(Failure.TimedOut timedOut, Failure earlier) {
        for (Reference<?> each = COLLECTED.poll(); each != null; each = COLLECTED.poll()) {
            ALL.remove(each);
        }
        ALL.put(new Key(timedOut, COLLECTED), earlier);
    }

    static Optional<Failure> of(Failure.TimedOut timedOut) {
        return Optional.ofNullable(ALL.get(new Key(timedOut, null)));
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
            return other == this || (other instanceof Key key && get() instanceof Failure own && key.refersTo(own));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }
}
