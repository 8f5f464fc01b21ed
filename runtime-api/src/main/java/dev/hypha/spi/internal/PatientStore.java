package dev.hypha.spi.internal;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Repeats the requests for the files of calls while their store is away, as during its restart. A store that has
/// never answered is probably misnamed, so nothing waits for that. Thread safe.
public final class PatientStore {
    /// From the first failure of any request, so that a batch waits only once for a store that stays away.
    public static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private static volatile ObjectStore.@Nullable Provider provider;
    private static volatile @Nullable Thread exiting;
    private static @Nullable ObjectStore answering;
    private static OptionalLong awaySinceNanos = OptionalLong.empty();

    /// One that may be sent twice.
    @FunctionalInterface
    public interface Question<T> {
        T send(ObjectStore store) throws IOException;
    }

    /// One that may be made twice.
    @FunctionalInterface
    public interface Change {
        void send(ObjectStore store) throws IOException;
    }

    private PatientStore() {}

    /// The store of this process, without searching the class path each time.
    public static ObjectStore store() throws IOException {
        ObjectStore.@Nullable Provider known = provider;
        if (known == null) {
            known = ObjectStore.provider();
            provider = known;
        }
        return known.get();
    }

    /// Gives other threads no more answers, in a JVM that is about to halt. This one deletes objects that they still
    /// use, and a program must not take that for a failure of its calls.
    public static void reserveUntilExit() {
        exiting = Thread.currentThread();
    }

    public static <T> T ask(Question<T> question) throws IOException {
        try {
            return askPatiently(question);
        } finally {
            @Nullable Thread last = exiting;
            if (last != null && !last.equals(Thread.currentThread())) {
                pause(PATIENCE);
            }
        }
    }

    private static <T> T askPatiently(Question<T> question) throws IOException {
        while (true) {
            ObjectStore store = store();
            try {
                T answer = question.send(store);
                noteAnswer(store);
                return answer;
            } catch (ObjectStoreException e) {
                if (e.kind() != ObjectStoreException.Kind.UNAVAILABLE || !waitsFor(store, e)) {
                    throw e;
                }
                pause(PAUSE);
            }
        }
    }

    public static void change(Change change) throws IOException {
        var _ = ask(store -> {
            change.send(store);
            return true;
        });
    }

    private static synchronized void noteAnswer(ObjectStore store) {
        answering = store;
        awaySinceNanos = OptionalLong.empty();
    }

    private static synchronized boolean waitsFor(ObjectStore store, ObjectStoreException failure) {
        if (!store.equals(answering) || Thread.currentThread().isInterrupted()) {
            return false;
        } else if (awaySinceNanos.isEmpty()) {
            awaySinceNanos = OptionalLong.of(System.nanoTime());
            NodeLog.of(PatientStore.class)
                    .warn("{}. Files wait for the store for {} minutes", failure.getMessage(), PATIENCE.toMinutes());
        }
        return System.nanoTime() - awaySinceNanos.getAsLong() < PATIENCE.toNanos();
    }

    private static void pause(Duration time) throws InterruptedIOException {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the store");
        }
    }
}
