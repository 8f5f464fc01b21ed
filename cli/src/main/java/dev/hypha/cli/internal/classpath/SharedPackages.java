package dev.hypha.cli.internal.classpath;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Finds the packages that both a jar of the user and one of Hypha contain.
final class SharedPackages {
    static final String CODE = "HYP-PATH-002";
    private static final int NAMED_MAX = 3;

    /// Hypha's jars by package.
    private final Map<String, List<ClassPathEntry>> own = new LinkedHashMap<>();

    SharedPackages(List<ClassPathEntry> ownEntries) throws IOException {
        for (ClassPathEntry entry : ownEntries) {
            if (entry.problem().isEmpty()) {
                for (String name : entry.packages()) {
                    own.computeIfAbsent(name, _ -> new ArrayList<>()).add(entry);
                }
            }
        }
    }

    /// What an entry of the user has in common with Hypha's.
    ///
    /// @param user the entry of the user
    /// @param packages the common packages, by Hypha's jar
    record Overlap(ClassPathEntry user, Map<ClassPathEntry, NavigableSet<String>> packages) {
        /// Whether it is the same file as one of Hypha's, so that it makes no difference which one wins.
        boolean isCopy() throws IOException {
            for (ClassPathEntry own : packages.keySet()) {
                // The cache of classes has changed some jars. Their names are group, artifact and version.
                if (user.isCopyOf(own)
                        || (ClassJars.isConverted(own.path()) && own.name().endsWith("." + user.name()))) {
                    return true;
                }
            }
            return false;
        }

        Overlap only(Predicate<String> some) {
            Map<ClassPathEntry, NavigableSet<String>> left = new LinkedHashMap<>();
            packages.forEach((jar, names) -> names.stream()
                    .filter(some)
                    .forEach(name ->
                            left.computeIfAbsent(jar, _ -> new TreeSet<>()).add(name)));
            return new Overlap(user, left);
        }

        String warning(String userName) {
            NavigableSet<String> all = new TreeSet<>();
            packages.values().forEach(all::addAll);
            return CODE + " " + jars(userName) + " both contain the package "
                    + all.first().replace('/', '.') + (all.size() > 1 ? " and " + (all.size() - 1) + " more" : "")
                    + "; Hypha's wins, because your functions share it with Hypha, so they may fail with"
                    + " NoSuchMethodError; build with Hypha's version, and leave yours out, or give yours with --class-path-first";
        }

        String warningOfClient(String userName) {
            return CODE + " " + jars(userName) + " are versions of one client; yours only serves your functions, so"
                    + " give it with --class-path-first if Hypha's connectors should use it too";
        }

        /// Names the jars of both sides.
        private String jars(String userName) {
            return userName + " and Hypha's "
                    + some(packages.keySet().stream()
                            .map(Overlap::ownName)
                            .sorted()
                            .toList());
        }

        private static String ownName(ClassPathEntry own) {
            return own.name().startsWith("classes") ? own.toString() : own.name(); // as in a checkout
        }
    }

    Overlap with(ClassPathEntry user) throws IOException {
        Set<String> inJar = user.isFolder() ? Set.of() : user.packages();
        Map<ClassPathEntry, NavigableSet<String>> shared = new LinkedHashMap<>();
        for (String name : user.isFolder() ? own.keySet() : inJar) {
            List<ClassPathEntry> jars = own.get(name);
            if (jars != null && (inJar.contains(name) || user.hasPackage(name))) {
                jars.forEach(
                        jar -> shared.computeIfAbsent(jar, _ -> new TreeSet<>()).add(name));
            }
        }
        return new Overlap(user, shared);
    }

    /// The first few names, and how many more there are.
    static String some(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(names.size(), NAMED_MAX)))
                + (names.size() > NAMED_MAX ? " and " + (names.size() - NAMED_MAX) + " more" : "");
    }
}
