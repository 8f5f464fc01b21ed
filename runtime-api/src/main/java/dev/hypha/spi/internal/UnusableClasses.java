package dev.hypha.spi.internal;

import dev.hypha.CallFailedException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Recognizes a class whose initializer has run out of memory. The JVM never runs an initializer twice, so each later
/// use throws a `NoClassDefFoundError`, and only a restart helps. Nor does it link a lambda twice.
public final class UnusableClasses {
    private static final String PREFIX = "Could not initialize class ";
    private static final int CAUSES_MAX = 16;

    /// In other code, a lambda may fail to link because of a bug.
    private static final List<String> LINKABLE = List.of("dev.hypha.", "hypha.shaded.", "java.");

    private UnusableClasses() {}

    /// Returns the name of such a class of this JVM, if an exception or one of its causes reports one. Never throws.
    public static Optional<String> in(Throwable thrown) {
        try {
            return search(thrown);
        } catch (Throwable unreadable) { // an application's exception may throw, and the heap may still be full
            return Optional.empty();
        }
    }

    private static Optional<String> search(Throwable thrown) {
        @Nullable Throwable each = thrown;
        for (int i = 0; each != null && !(each instanceof CallFailedException) && i < CAUSES_MAX; i++) {
            if (each instanceof NoClassDefFoundError) {
                String message = String.valueOf(each.getMessage());
                if (message.startsWith(PREFIX) && lackedMemory(each.getCause()) && !isFromAnotherCall(thrown, i)) {
                    return Optional.of(message.substring(PREFIX.length()));
                }
            } else if (each instanceof BootstrapMethodError
                    && each.getCause() == null
                    && !isFromAnotherCall(thrown, i)) {
                return withUnlinkedLambda(each.getStackTrace());
            }
            each = each.getCause();
        }
        return Optional.empty();
    }

    /// The JVM repeats the error at the lambda's place, without its cause. Uses no lambda itself.
    private static Optional<String> withUnlinkedLambda(StackTraceElement[] stack) {
        for (String prefix : LINKABLE) {
            if (stack.length > 0 && stack[0].getClassName().startsWith(prefix)) {
                return Optional.of(stack[0].getClassName());
            }
        }
        return Optional.empty();
    }

    /// The JVM keeps the first error as text in the cause. There is no cause if it had no memory even for that.
    private static boolean lackedMemory(@Nullable Throwable cause) {
        return cause == null || String.valueOf(cause.getMessage()).contains("java.lang.OutOfMemoryError");
    }

    /// The rethrown exception of another call has a frame that names its node, and says nothing about this JVM.
    private static boolean isFromAnotherCall(Throwable thrown, int causes) {
        @Nullable Throwable each = thrown;
        for (int i = 0; each != null && i <= causes; i++) {
            for (StackTraceElement frame : each.getStackTrace()) {
                if (frame.getClassName().startsWith("[node ")) {
                    return true;
                }
            }
            each = each.getCause();
        }
        return false;
    }
}
