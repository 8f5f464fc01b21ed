package dev.hypha.testkit;

import dev.hypha.ContextPropagator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Lets the tenant of a thread travel, for tests.
public final class TenantPropagator implements ContextPropagator {
    /// The tenant of this thread.
    public static final ScopedValue<String> TENANT = ScopedValue.newInstance();

    /// Has no state.
    public TenantPropagator() {}

    /// The tenant of this thread, or `nobody`.
    public static String current() {
        return TENANT.orElse("nobody");
    }

    @Override
    public String name() {
        return "tenant";
    }

    @Override
    public Optional<String> capture() {
        return TENANT.isBound() ? Optional.of(TENANT.get()) : Optional.empty();
    }

    @Override
    public <R extends @Nullable Object, X extends Throwable> R callWith(
            String value, ScopedValue.CallableOp<R, X> function) throws X {
        return ScopedValue.where(TENANT, value).call(function);
    }
}
