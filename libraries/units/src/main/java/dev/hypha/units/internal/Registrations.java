package dev.hypha.units.internal;

import dev.hypha.spi.internal.JacksonCaches;
import java.io.IOException;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/// Undoes what the libraries of a unit have registered with the JDK, which would keep its classes. Thread safe.
final class Registrations {
    private static final List<UnitClassLoader> OPEN = new CopyOnWriteArrayList<>();

    private Registrations() {}

    static void opened(UnitClassLoader classes) {
        OPEN.addFirst(classes);
    }

    /// A library registers its provider unless one of that name is there, so another version may rely on this one.
    /// The newest unit that has the class takes its place.
    ///
    /// @return whether there were any, whose objects others may still use
    static synchronized boolean replaceSecurityProviders(UnitClassLoader classes) {
        OPEN.remove(classes);
        boolean found = false;
        for (Provider each : Security.getProviders()) {
            if (classes.equals(each.getClass().getClassLoader())) {
                found = true;
                Optional<Provider> next = OPEN.stream()
                        .flatMap(other -> copyOf(each, other).stream())
                        .findFirst();
                int position = Stream.of(Security.getProviders())
                                .map(Provider::getName)
                                .toList()
                                .indexOf(each.getName())
                        + 1;
                Security.removeProvider(each.getName());
                next.ifPresent(it -> Security.insertProviderAt(it, position));
            }
        }
        return found;
    }

    private static Optional<Provider> copyOf(Provider provider, ClassLoader other) {
        try {
            return Optional.of(other.loadClass(provider.getClass().getName())
                    .asSubclass(Provider.class)
                    .getConstructor()
                    .newInstance());
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            return Optional.empty();
        }
    }

    static void removeOthers(UnitClassLoader classes) throws IOException, ReflectiveOperationException, JMException {
        JacksonCaches.clear();
        ResourceBundle.clearCache(classes);
        ((Runnable) classes.adopt(DriverRemoval.class).getConstructor().newInstance()).run();
        if (classes.hasLoaded("org.apache.logging.log4j.core.LoggerContext")) {
            stopLog4j(classes);
        }
        for (MBeanServer server : MBeanServerFactory.findMBeanServer(null)) {
            for (ObjectName each : server.queryNames(null, null)) {
                if (server.isRegistered(each) && classes.equals(server.getClassLoaderFor(each))) {
                    server.unregisterMBean(each);
                }
            }
        }
    }

    /// Its shutdown hook outlasts `LogManager.shutdown`.
    private static void stopLog4j(ClassLoader classes) throws ReflectiveOperationException {
        Object factory = invoke(classes.loadClass("org.apache.logging.log4j.LogManager"), null, "getFactory");
        Object hook = invoke(factory.getClass(), factory, "getShutdownCallbackRegistry");
        Object selector = invoke(factory.getClass(), factory, "getSelector");
        for (Object each : Stream.concat(
                        ((List<?>) invoke(selector.getClass(), selector, "getLoggerContexts")).stream(),
                        Stream.of(hook))
                .toList()) {
            each.getClass().getMethod("stop").invoke(each);
        }
    }

    private static Object invoke(Class<?> type, @Nullable Object target, String method)
            throws ReflectiveOperationException {
        return type.getMethod(method).invoke(target);
    }
}
