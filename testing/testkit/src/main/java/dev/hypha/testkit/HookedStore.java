package dev.hypha.testkit;

import dev.hypha.checkpoint.CheckpointStore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;

/// A store of which each step is preceded by something, such as a failure.
public final class HookedStore {
    private HookedStore() {}

    /// What happens first.
    @FunctionalInterface
    public interface Hook {
        /// Waits, fails, or watches.
        ///
        /// @param step the name of a method of the store
        /// @param arguments its arguments
        void before(String step, List<?> arguments);
    }

    /// Puts a hook before each step of a store.
    ///
    /// @param store performs the steps
    /// @param hook is called before each of them, on the same thread
    /// @return the store with the hook
    public static CheckpointStore around(CheckpointStore store, Hook hook) {
        return around(store, hook, false);
    }

    /// Like [#around(CheckpointStore, Hook)], for a store that others continue to use: it is never closed.
    ///
    /// @param store performs the steps
    /// @param hook is called before each of them, on the same thread
    /// @return the store with the hook
    public static CheckpointStore aroundShared(CheckpointStore store, Hook hook) {
        return around(store, hook, true);
    }

    private static CheckpointStore around(CheckpointStore store, Hook hook, boolean isShared) {
        return (CheckpointStore) Proxy.newProxyInstance(
                HookedStore.class.getClassLoader(), new Class<?>[] {CheckpointStore.class}, (_, method, arguments) -> {
                    hook.before(method.getName(), arguments == null ? List.of() : List.of(arguments));
                    if (isShared && method.getName().equals("close")) {
                        return null;
                    }
                    try {
                        return method.invoke(store, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause() == null ? e : e.getCause();
                    }
                });
    }
}
