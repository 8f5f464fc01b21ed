package dev.hypha.core.internal.callee;

import dev.hypha.spi.FunctionDescriptor;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/// Waits for the result of a function that returns a `CompletionStage`.
public final class Stages {
    private Stages() {}

    public static @Nullable Object await(FunctionDescriptor<?, ?> function, @Nullable Object stage) throws Throwable {
        if (stage == null) {
            throw new NullPointerException(function.name() + " returned null instead of a CompletionStage");
        }
        try {
            return ((CompletionStage<?>) stage).toCompletableFuture().get();
        } catch (ExecutionException e) {
            @Nullable Throwable cause = e.getCause();
            throw cause == null ? e : cause;
        }
    }
}
