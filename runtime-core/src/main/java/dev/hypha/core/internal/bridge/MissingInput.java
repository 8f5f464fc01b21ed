package dev.hypha.core.internal.bridge;

import dev.hypha.Failure;

/// Ends a call that cannot get a value which another call has left on a worker. Only its pipeline can help, so the
/// call is not retried, and its node is not blamed.
public final class MissingInput extends RuntimeException {
    private static final long serialVersionUID = 1;

    public MissingInput(String message) {
        super(message);
    }

    public static boolean isCauseOf(Failure failure) {
        return failure instanceof Failure.Threw threw && threw.thrown().isOrWasCausedBy(MissingInput.class.getName());
    }
}
