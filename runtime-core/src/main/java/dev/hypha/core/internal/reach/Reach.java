package dev.hypha.core.internal.reach;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// All code that can change the result of a function, and what that code may read. If in doubt, it has more. It keeps
/// no class alive.
///
/// @param parts a hash for each method, class, resource and library, by a name for people
/// @param ownTypes the classes that it uses and that are no library's, with slashes
/// @param properties the names of system properties
/// @param variables the names of environment variables
/// @param fields the static fields that other code sets, each with whether the reached code changes it too
/// @param readsData whether the program's own code reads files, a database or the web
/// @param startsPrograms whether that code starts programs through its `TaskContext`
public record Reach(
        Map<String, Long> parts,
        Set<String> ownTypes,
        Set<String> properties,
        Set<String> variables,
        Map<String, Boolean> fields,
        Variation variation,
        boolean readsData,
        boolean startsPrograms) {
    /// Marks a jar whose resources are whatever lay beside its sources.
    public static final String BESIDE_SOURCES = "META-INF/hypha-beside-sources";

    /// How much of the code counts.
    public enum Extent {
        /// With nested calls, setups and libraries.
        ALL,
        /// Only the program's own code that runs on the function's thread, which takes far less time to read.
        FUNCTION
    }

    /// Reads the code.
    ///
    /// @param function the class of its descriptor
    /// @param objects the classes of objects that it can use without making them
    /// @param companions gives the subtypes and codecs that can come with a value of a type; all names have slashes
    public static Reach of(
            Class<?> function, Extent extent, Collection<String> objects, Function<String, List<String>> companions)
            throws IOException {
        try (Archives archives = new Archives(function.getClassLoader())) {
            return new ReachSearch(archives, nameOf(function), extent, companions).from(objects);
        }
    }

    /// The name of a class with slashes. That of a lambda is the same in all runs, and has its interface.
    public static String nameOf(Class<?> type) {
        String name = type.getName().replace('.', '/');
        int lambda = name.indexOf(ReachSearch.LAMBDA);
        return lambda < 0 ? name : name.substring(0, lambda) + ReachSearch.LAMBDA + nameOf(type.getInterfaces()[0]);
    }
}
