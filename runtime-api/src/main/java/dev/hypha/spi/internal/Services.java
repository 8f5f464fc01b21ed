package dev.hypha.spi.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds the implementations of a service. It searches with the context class loader of the current thread, and with
/// the class loader of Hypha. Usually they are the same. A thread of a common pool, however, has the JVM's own class
/// loader as its context. If the program is one jar that contains other jars, that loader finds no implementations.
public final class Services {
    private Services() {}

    /// Marks the class loader of a unit. A node would keep what it finds there after the unit is gone.
    public interface OfUnit {}

    /// Finds all implementations of a service. If both class loaders find a class with the same name, that of the
    /// context class loader is used.
    ///
    /// @param service the interface
    /// @param <T> the interface
    /// @return an instance of each, those of the context class loader first
    /// @throws java.util.ServiceConfigurationError if a service list is wrong
    public static <T> List<T> load(Class<T> service) {
        return load(service, loaders(service));
    }

    /// Like [#load], also in the unit whose code runs on this thread. The result must not outlast that code's
    /// request.
    public static <T> List<T> loadWithUnit(Class<T> service) {
        return load(service, loadersWithUnit(service));
    }

    private static <T> List<T> load(Class<T> service, List<ClassLoader> loaders) {
        List<T> all = new ArrayList<>();
        for (ClassLoader loader : loaders) {
            // by name, because a loader may have its own copy of a class that its parent also has
            Set<String> known =
                    all.stream().map(each -> each.getClass().getName()).collect(Collectors.toSet());
            ServiceLoader.load(service, loader).stream()
                    .filter(each -> !known.contains(each.type().getName()))
                    .forEach(each -> all.add(each.get()));
        }
        return all;
    }

    /// The class loaders that are searched: the context class loader if it finds this copy of the service's
    /// interface, then the one that has loaded the interface.
    ///
    /// @param service the interface
    /// @return one or two class loaders
    public static List<ClassLoader> loaders(Class<?> service) {
        return Thread.currentThread().getContextClassLoader() instanceof OfUnit
                ? List.of(service.getClassLoader())
                : loadersWithUnit(service);
    }

    /// The class loaders of [#loadWithUnit].
    public static List<ClassLoader> loadersWithUnit(Class<?> service) {
        ClassLoader own = service.getClassLoader();
        @Nullable ClassLoader context = Thread.currentThread().getContextClassLoader();
        return context == null || context.equals(own) || !knows(context, service)
                ? List.of(own)
                : List.of(context, own);
    }

    /// Whether a loader's implementations can be used here. Those of another copy of Hypha implement other
    /// interfaces.
    private static boolean knows(ClassLoader loader, Class<?> service) {
        try {
            return Class.forName(service.getName(), false, loader).equals(service);
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
