package dev.hypha.cli.internal.run.ssh;

import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.spi.internal.Durations;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Spaces the logins at a host that has begun to refuse them, as when a certificate has expired. Many in a row could
/// get the user locked out. Used by one thread after the other.
final class LoginPauses {
    /// With these, three logins fall into the usual grace.
    private static final Duration FIRST = Duration.ofMinutes(1);

    private static final int GROWTH = 3;
    private static final Duration MAX = Duration.ofMinutes(30);

    private final LongSupplier nanos;
    private final Consumer<String> say;
    private boolean hasLoggedIn;
    private Optional<LaunchException> refusal = Optional.empty();
    private Duration pause = Duration.ZERO;
    private long refusedNanos;

    LoginPauses(LongSupplier nanos, Consumer<String> say) {
        this.nanos = nanos;
        this.say = say;
    }

    /// @throws LaunchException the last refusal, during its pause
    void checkTurn() {
        if (refusal.isPresent() && nanos.getAsLong() - refusedNanos < pause.toNanos()) {
            throw refusal.get();
        }
    }

    void loggedIn() {
        hasLoggedIn = true;
        refusal = Optional.empty();
    }

    /// A host that refuses the first login gets no second one, which its supervisor reports.
    void failed(LaunchException failure) {
        if (hasLoggedIn && !failure.mayPass()) {
            pause = refusal.isEmpty() ? FIRST : Collections.min(List.of(pause.multipliedBy(GROWTH), MAX));
            refusal = Optional.of(failure);
            refusedNanos = nanos.getAsLong();
            say.accept(failure.getMessage() + ". The next login is in " + Durations.text(pause));
        }
    }
}
