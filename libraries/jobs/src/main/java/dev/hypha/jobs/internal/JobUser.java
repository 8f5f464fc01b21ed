package dev.hypha.jobs.internal;

import dev.hypha.security.Identity;
import java.util.Optional;

/// The user for whom the console makes the requests of this thread. They carry the user to the node that decides them.
public final class JobUser {
    private static final ScopedValue<Identity> CURRENT = ScopedValue.newInstance();

    private JobUser() {}

    /// Makes requests for a user.
    public static <T> T call(Identity user, ScopedValue.CallableOp<T, InterruptedException> requests)
            throws InterruptedException {
        return ScopedValue.where(CURRENT, user).call(requests);
    }

    /// The user; empty if the process asks for itself.
    public static Optional<Identity> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }
}
