package dev.hypha.durable.internal;

import dev.hypha.security.Identity;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/// The questions that a worker is answering, and its recent answers to changes. So a question that is sent again after
/// a change of connections is carried out once. Thread safe.
final class SeenQuestions {
    private static final long BYTES_MAX = 32 << 20;

    /// What an entry takes besides its answer.
    private static final int ENTRY_BYTES = 200;

    private final long beganNanos = System.nanoTime();
    private final Set<Key> open = new HashSet<>();
    private final Map<Key, byte[]> answers = new HashMap<>();
    private final Queue<Expiry> expiries = new PriorityQueue<>(Comparator.comparingLong(Expiry::nanos));
    private long bytes;

    /// @param incarnation that of the asking process, which numbers its questions
    record Key(Identity asker, long incarnation, long number) {}

    private record Expiry(Key key, long nanos) {}

    /// Returns false if the question is under way, or its answer is kept.
    synchronized boolean begin(Key key) {
        while (!expiries.isEmpty() && (bytes > BYTES_MAX || expiries.element().nanos() < nanos())) {
            bytes -= ENTRY_BYTES
                    + Objects.requireNonNull(answers.remove(expiries.remove().key())).length;
        }
        return !answers.containsKey(key) && open.add(key);
    }

    /// @param kept for how long a copy of the question gets this answer
    synchronized void end(Key key, byte[] answer, Duration kept) {
        open.remove(key);
        if (kept.isPositive()) {
            answers.put(key, answer);
            expiries.add(new Expiry(key, nanos() + kept.toNanos()));
            bytes += ENTRY_BYTES + answer.length;
        }
    }

    synchronized Optional<byte[]> answerOf(Key key) {
        return Optional.ofNullable(answers.get(key));
    }

    private long nanos() {
        return System.nanoTime() - beganNanos;
    }
}
