package dev.hypha.core.internal.remember;

import dev.hypha.codec.CatalogueSet;
import dev.hypha.core.internal.reach.Reach;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/// What the caller's node knows about how a function runs.
///
/// @param settings those for setups
/// @param setups the classes of the setups that have run here
/// @param bindings the objects on which instance methods run here
/// @param runsInThisJvm false if this JVM's static fields are not to be read, as if no call can see them
public record Surroundings(
        CatalogueSet catalogues,
        Map<String, String> settings,
        List<Class<?>> setups,
        Map<Class<?>, Object> bindings,
        boolean runsInThisJvm) {
    /// Gives the subtypes and codecs that can come with a value of a type.
    Function<String, List<String>> companions() {
        Map<String, Set<String>> byType = new HashMap<>();
        catalogues.wireTypes().values().forEach(type -> add(byType, type, type));
        catalogues.codecs().forEach((type, codec) -> add(byType, type, codec.getClass()));
        return type -> List.copyOf(byType.getOrDefault(type, Set.of()));
    }

    private static void add(Map<String, Set<String>> byType, Class<?> type, Class<?> companion) {
        byType.computeIfAbsent(Reach.nameOf(type), _ -> new TreeSet<>()).add(Reach.nameOf(companion));
        Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .forEach(parent -> add(byType, parent, companion));
    }
}
