package dev.hypha;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/// Makes a function's exception again, as a class that its caller names.
final class OwnExceptions {
    private OwnExceptions() {}

    /// Suppressed by such an exception: says which call has failed, and keeps whether that was given up.
    static final class FailedCall extends Throwable {
        private static final long serialVersionUID = 1;

        final boolean givenUp;

        FailedCall(CallFailedException failed) {
            super(failed.getMessage(), null, false, false);
            givenUp = failed.isGivenUp()
                    || (failed.failure() instanceof Failure.Threw threw
                            && threw.thrown().isGivenUp());
        }
    }

    static <E extends Throwable> Optional<E> of(CallFailedException failed, Class<E> named) {
        if (!(failed.failure() instanceof Failure.Threw threw)) {
            return Optional.empty();
        }
        List<StackTraceElement> stack = new ArrayList<>(List.of(failed.getStackTrace()));
        ThrowableData data = threw.thrown();
        while (data.type().equals(CallFailedException.class.getName())) { // a function has let it pass
            if (data.cause().isEmpty()) {
                return Optional.empty();
            }
            stack.addAll(0, data.frames());
            data = data.cause().get();
        }
        if (!isInstance(data, named)) {
            return Optional.empty();
        }
        stack.addAll(0, data.frames());
        try {
            Throwable made = make(narrowed(named, data), data, stack);
            made.addSuppressed(new FailedCall(failed));
            return Optional.of(named.cast(made));
        } catch (ReflectiveOperationException | RuntimeException e) {
            String problem = "HYP-CALL-020 " + data.type() + " cannot be thrown here as " + named.getName() + ": "
                    + Objects.requireNonNullElse(e.getMessage(), e.toString());
            LoggerFactory.getLogger(CallFailedException.class).warn(problem);
            failed.addSuppressed(new IllegalArgumentException(problem, e));
            return Optional.empty();
        }
    }

    private static boolean isInstance(ThrowableData data, Class<?> type) {
        return data.type().equals(type.getName()) || data.superclasses().contains(type.getName());
    }

    /// A sealed class names its subclasses itself.
    private static Class<?> narrowed(Class<?> type, ThrowableData data) {
        return !type.isSealed()
                ? type
                : Stream.of(type.getPermittedSubclasses())
                        .filter(each -> isInstance(data, each))
                        .findAny()
                        .<Class<?>>map(each -> narrowed(each, data))
                        .orElse(type);
    }

    private static Throwable make(Class<?> type, ThrowableData data, List<StackTraceElement> stack)
            throws ReflectiveOperationException {
        if (Modifier.isAbstract(type.getModifiers())) {
            throw new IllegalArgumentException("that is abstract; name the subclass, or make the class sealed");
        }
        Throwable made = ThrowableState.create(type, data);
        made.setStackTrace(stack.toArray(StackTraceElement[]::new));
        if (data.cause().isPresent()) {
            ThrowableData cause = data.cause().get();
            Class<?> promised = type.getMethod("getCause").getReturnType(); // as by UncheckedIOException
            made.initCause(
                    promised == Throwable.class ? new RemoteCause(cause) : make(promised, cause, cause.frames()));
        }
        data.suppressed().forEach(each -> made.addSuppressed(new RemoteCause(each)));
        return made;
    }
}
