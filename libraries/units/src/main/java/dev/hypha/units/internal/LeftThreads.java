package dev.hypha.units.internal;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the platform threads that keep the classes of a closed unit in memory. Only `dumpThreads` would list virtual
/// ones, and it can crash JDK 25 while any of them parks (JDK-8364343).
final class LeftThreads {
    /// These may start within the first call that needs them.
    private static final Pattern NOT_OF_UNITS =
            Pattern.compile("(hypha-|fory-|ForkJoinPool|VirtualThread|process reaper).*");

    private LeftThreads() {}

    /// Returns their names. Threads of Hypha, Fory and the JDK that have only inherited the loader, or a child of it,
    /// lose that instead.
    static List<String> of(ClassLoader classes) {
        Set<String> names = new TreeSet<>();
        Thread.getAllStackTraces().forEach((thread, stack) -> {
            boolean hasInherited = Stream.iterate(
                            thread.getContextClassLoader(), Objects::nonNull, ClassLoader::getParent)
                    .anyMatch(classes::equals);
            if (Stream.of(stack).anyMatch(each -> classes.getName().equals(each.getClassLoaderName()))
                    || (hasInherited && !NOT_OF_UNITS.matcher(thread.getName()).matches())) {
                names.add(thread.getName());
            } else if (hasInherited) {
                thread.setContextClassLoader(LeftThreads.class.getClassLoader());
            }
        });
        return List.copyOf(names);
    }
}
