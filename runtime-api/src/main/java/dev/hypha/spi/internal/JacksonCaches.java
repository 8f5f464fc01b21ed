package dev.hypha.spi.internal;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Empties Hypha's static mappers when a unit is unloaded. They keep each class that they have converted. This module
/// does not depend on Jackson, and so uses reflection. Thread safe.
public final class JacksonCaches {
    private static final List<Object> MAPPERS = new CopyOnWriteArrayList<>();

    private JacksonCaches() {}

    /// Adds an `ObjectMapper` that may see the classes of units, and returns it.
    public static <M> M cleared(M mapper) {
        if (!(mapper.getClass().getClassLoader() instanceof Services.OfUnit)) {
            MAPPERS.add(mapper);
        }
        return mapper;
    }

    /// Before Jackson 2.19 this does nothing, and the worker reports the unit that stays.
    public static void clear() {
        try {
            for (Object each : MAPPERS) {
                each.getClass().getMethod("clearCaches").invoke(each);
            }
        } catch (ReflectiveOperationException e) {
            NodeLog.of(JacksonCaches.class).debug("the caches of Jackson stay", e);
        }
    }
}
