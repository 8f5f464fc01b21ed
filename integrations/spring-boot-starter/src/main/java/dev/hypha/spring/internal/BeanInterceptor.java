package dev.hypha.spring.internal;

import dev.hypha.core.internal.hosting.FunctionInterceptor;
import dev.hypha.spi.FunctionDescriptor;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Gives a call the object that the scope of its bean has for it, and keeps a call from succeeding after a stop has
/// rolled back its transaction.
final class BeanInterceptor implements FunctionInterceptor {
    /// By the bound object and not by its class, so that a customizer can still bind another one.
    private final IdentityHashMap<Object, Supplier<Object>> scoped = new IdentityHashMap<>();

    BeanInterceptor(List<FunctionBean<?>> beans) {
        beans.forEach(each -> each.lookup().ifPresent(lookup -> scoped.put(each.bean(), lookup)));
    }

    @Override
    public @Nullable Object invoke(FunctionDescriptor<?, ?> function, @Nullable Object bound, Body body)
            throws Throwable {
        @Nullable Supplier<Object> lookup = scoped.get(bound);
        @Nullable Object receiver = lookup == null ? bound : lookup.get();
        RunningCall call = new RunningCall(function);
        @Nullable Object result = ScopedValue.where(RunningCall.CURRENT, call).call(() -> body.runOn(receiver));
        if (call.isRolledBack()) {
            throw RunningCall.rollbackException();
        }
        return result;
    }
}
