package dev.hypha.spring.internal;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Makes beans that exist before the node does.
final class StandIn {
    private StandIn() {}

    /// Returns an object that asks for its target at each call.
    static <T> T of(Class<T> type, Supplier<? extends T> target) {
        return of(type, target, (_, _) -> Optional.empty());
    }

    /// The same with exceptions.
    ///
    /// @param early answers the calls that need no target
    @SuppressWarnings("ReferenceEquality") // it implements equals
    static <T> T of(Class<T> type, Supplier<? extends T> target, BiFunction<Method, Object[], Optional<?>> early) {
        Object identity = new Object();
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals("equals")) {
                        return proxy == arguments[0];
                    } else if (method.getDeclaringClass() == Object.class) {
                        return invoke(method, identity, arguments);
                    }
                    Optional<?> answer = early.apply(method, arguments);
                    return answer.isPresent() ? answer.get() : invoke(method, target.get(), arguments);
                }));
    }

    private static @Nullable Object invoke(Method method, Object target, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }
}
