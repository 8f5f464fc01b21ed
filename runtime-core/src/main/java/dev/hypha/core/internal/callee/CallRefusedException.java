package dev.hypha.core.internal.callee;

import dev.hypha.Failure;

/// Ends a call with the given failure instead of `Threw`, for example because its arguments cannot be read.
public final class CallRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Failure failure;

    public CallRefusedException(Failure failure) {
        super(failure.message(), null, false, false);
        this.failure = failure;
    }

    public Failure failure() {
        return failure;
    }
}
