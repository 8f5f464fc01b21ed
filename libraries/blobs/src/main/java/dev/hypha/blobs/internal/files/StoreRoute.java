package dev.hypha.blobs.internal.files;

import dev.hypha.spi.internal.PatientStore;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/// Whether a worker's downloads, or its uploads, go to the store at present, and how long they wait for it. As with
/// the [PatientStore], only a store that has answered is waited for. Thread safe.
final class StoreRoute {
    /// After it has given up, files travel for so long before one tries again.
    private static final Duration AVOIDANCE = Duration.ofMinutes(1);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Consumer<String> warning;
    private boolean hasAnswered;
    private OptionalLong failingSinceNanos = OptionalLong.empty();
    private OptionalLong avoidedSinceNanos = OptionalLong.empty();

    /// One request, with a new address each time.
    @FunctionalInterface
    interface Request<T> {
        T send() throws IOException;
    }

    StoreRoute(Consumer<String> warning) {
        this.warning = warning;
    }

    synchronized boolean isOpen() {
        return avoidedSinceNanos.isEmpty() || System.nanoTime() - avoidedSinceNanos.getAsLong() > AVOIDANCE.toNanos();
    }

    /// Repeats a request while that may help.
    ///
    /// @throws IOException if the file must travel
    <T> T send(Request<T> request) throws IOException {
        for (boolean wasDenied = false; isOpen(); ) {
            try {
                T answer = request.send();
                noteSuccess();
                return answer;
            } catch (StoreFailure e) {
                if (e.kind == StoreFailure.Kind.OF_FILE) {
                    throw e;
                } else if (e.kind == StoreFailure.Kind.DENIED && !wasDenied) {
                    wasDenied = true;
                } else if (waitsAfter(e)) {
                    LockSupport.parkNanos(PAUSE.toNanos());
                } else {
                    warning.accept(String.valueOf(e.getMessage()));
                    throw e;
                }
            }
        }
        throw StoreFailure.ofFile();
    }

    private synchronized void noteSuccess() {
        hasAnswered = true;
        failingSinceNanos = OptionalLong.empty();
        avoidedSinceNanos = OptionalLong.empty();
    }

    /// A store that has answered others may deny only this object.
    private synchronized boolean waitsAfter(StoreFailure failure) {
        long now = System.nanoTime();
        if (failingSinceNanos.isEmpty()) {
            failingSinceNanos = OptionalLong.of(now);
        }
        boolean passes =
                failure.kind == StoreFailure.Kind.BUSY || (failure.kind == StoreFailure.Kind.SILENT && hasAnswered);
        if (passes && now - failingSinceNanos.getAsLong() < PatientStore.PATIENCE.toNanos()) {
            return true;
        } else if (failure.kind != StoreFailure.Kind.DENIED || !hasAnswered) {
            avoidedSinceNanos = OptionalLong.of(now);
        }
        return false;
    }
}
