package dev.hypha.core.internal.bridge;

import dev.hypha.DistributedRuntime;
import dev.hypha.TaskContext;
import dev.hypha.spi.UnitNames;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CancellationException;

/// A part of a job that a unit provides, such as the stream program `shop/views` or the algorithm `shop:2/ranks`.
///
/// @param unit a name with or without a version
/// @param name the name under which the unit's extension offers the part
public record UnitPart(String unit, String name) {
    /// Returns empty if the text names no unit.
    public static Optional<UnitPart> parse(String text) {
        int slash = text.indexOf('/');
        return slash > 0 && UnitNames.isValid(text.substring(0, slash))
                ? Optional.of(new UnitPart(text.substring(0, slash), text.substring(slash + 1)))
                : Optional.empty();
    }

    /// The same part in the version that is active now, which a job keeps.
    ///
    /// @return this if no worker offers the unit; the class path may have a part of this name
    public UnitPart pinned(DistributedRuntime runtime) throws InterruptedException {
        try {
            return new UnitPart(NodeBridge.of(runtime).units().versionOf(unit), name);
        } catch (IllegalStateException e) {
            return this;
        }
    }

    /// Returns the unit's implementations of a service, and keeps the unit until the call on this thread ends.
    ///
    /// @throws IllegalArgumentException if this is no worker's thread, or the worker cannot load the unit
    public <T> List<T> servicesInTask(Class<T> service) {
        if (!TaskContext.isBound()) {
            throw new IllegalArgumentException(
                    "HYP-UNIT-001 only workers have '" + this + "'; submit the job to a cluster, also for a dry run");
        }
        try {
            return services(
                    NodeBridge.of(TaskContext.current().runtime()).units().useInTask(unit), service);
        } catch (IllegalStateException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while " + unit + " was being loaded");
        }
    }

    /// Returns the implementations of a service that a unit's own jars have.
    public static <T> List<T> services(ClassLoader classes, Class<T> service) {
        return ServiceLoader.load(service, classes).stream()
                .filter(each -> classes.equals(each.type().getClassLoader()))
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    /// Returns none for a kind of unit without classes.
    public static <T> List<T> services(InstalledUnit unit, Class<T> service) {
        return unit.classes() instanceof UnitLoader ? services(unit.classes(), service) : List.of();
    }

    @Override
    public String toString() {
        return unit + "/" + name;
    }
}
