package dev.hypha.compatibility;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import com.tngtech.archunit.library.dependencies.SliceRule;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The dependencies among compiled modules, and the rules for them. Each rule returns its violations.
///
/// Exceptions are lines of the form `name: name name`, in which packages and classes lack the leading `dev.hypha.`, and
/// `#` begins a comment. An exception that nothing needs is a violation too, so that the lists only shrink.
final class Boundaries {
    private static final String ROOT = "dev.hypha";
    private static final String ANY_MODULE = "*";

    private final JavaClasses classes;
    private final Map<JavaClass, String> modules = new HashMap<>();
    private final List<Dependency> betweenPackages;

    private record Pair(String left, String right) {
        static List<Pair> parse(String lines) {
            return lines.lines()
                    .map(line -> line.replaceFirst("#.*", "").strip())
                    .filter(line -> !line.isEmpty())
                    .map(line -> line.split(":", 2))
                    .flatMap(sides -> Stream.of(sides[1].strip().split("\\s+")).map(right -> new Pair(sides[0], right)))
                    .toList();
        }

        String unneeded() {
            return "nothing needs the exception '" + left + ": " + right + "'; remove it";
        }
    }

    /// Imports the classes of modules.
    ///
    /// @param classPath a jar or a folder of classes for each module
    Boundaries(List<Path> classPath) {
        Map<String, String> byLocation = new HashMap<>();
        List<Location> locations = new ArrayList<>();
        for (Path entry : classPath) {
            URI uri = entry.toAbsolutePath().normalize().toUri();
            Location location = Location.of(Files.isDirectory(entry) ? uri : URI.create("jar:" + uri + "!/"));
            locations.add(location);
            byLocation.put(pathOf(location.asURI()), moduleAt(entry.toAbsolutePath()));
        }
        // Otherwise ArchUnit would also read the classes of the JDK and of all libraries that ours use.
        classes = ArchConfiguration.withThreadLocalScope(configuration -> {
            configuration.setResolveMissingDependenciesFromClassPath(false);
            return new ClassFileImporter().importLocations(locations);
        });
        for (JavaClass type : classes) {
            String source = pathOf(type.getSource().orElseThrow().getUri());
            byLocation.forEach((location, module) -> {
                if (source.startsWith(location)) {
                    modules.put(type, module);
                }
            });
        }
        betweenPackages = classes.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(each -> modules.containsKey(target(each)))
                .filter(each -> !packageOf(each.getOriginClass()).equals(packageOf(target(each))))
                .toList();
    }

    private static String pathOf(URI uri) {
        return uri.getSchemeSpecificPart().replaceFirst("^(file:)?/+", "");
    }

    /// Both `MODULE/target/classes` and a repository's `MODULE/VERSION/x.jar` are two levels below the module.
    private static String moduleAt(Path entry) {
        return entry.getParent().getParent().getFileName().toString();
    }

    Set<String> modules() {
        return new TreeSet<>(modules.values());
    }

    /// Finds where a module uses an `internal` package of another one.
    ///
    /// @param exceptions a package or a class, and the modules that may use it; `*` for all
    List<String> usesOfInternals(String exceptions) {
        List<Pair> allowed = Pair.parse(exceptions);
        List<Pair> unneeded = new ArrayList<>(allowed);
        Set<String> violations = new TreeSet<>();
        for (Dependency each : betweenPackages) {
            JavaClass target = target(each);
            String user = modules.get(each.getOriginClass());
            if (user.equals(modules.get(target)) || !(target.getPackageName() + ".").contains(".internal.")) {
                continue;
            }
            String type = topLevelOf(target);
            List<Pair> matching = allowed.stream()
                    .filter(pair -> pair.left().equals(type) || pair.left().equals(packageOf(target)))
                    .filter(pair -> pair.right().equals(user) || pair.right().equals(ANY_MODULE))
                    .toList();
            unneeded.removeAll(matching);
            if (matching.isEmpty()) {
                violations.add(type + ": " + user + " may not use it, but "
                        + each.getOriginClass().getName() + " does");
            }
        }
        return Stream.concat(violations.stream(), unneeded.stream().map(Pair::unneeded))
                .toList();
    }

    /// Finds the cycles between packages.
    ///
    /// @param exceptions a package, and the packages on which it may depend although that closes a cycle
    List<String> cycles(String exceptions) {
        SliceRule rule = slices().assignedFrom(new Packages()).should().beFreeOfCycles();
        List<String> violations = new ArrayList<>();
        for (Pair pair : Pair.parse(exceptions)) {
            DescribedPredicate<JavaClass> from = isIn(pair.left());
            DescribedPredicate<JavaClass> to = isIn(pair.right());
            rule = rule.ignoreDependency(from, to);
            if (betweenPackages.stream().noneMatch(each -> from.test(each.getOriginClass()) && to.test(target(each)))) {
                violations.add(pair.unneeded());
            }
        }
        violations.addAll(rule.evaluate(classes).getFailureReport().getDetails());
        return violations;
    }

    /// Finds the groups of classes in a module that all depend on each other, and are too large. A nested class
    /// counts as a part of its top-level class.
    List<String> classCycles(String module, int classesMax) {
        Map<String, Set<String>> uses = new HashMap<>();
        classes.stream()
                .filter(type -> module.equals(modules.get(type)))
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(each -> module.equals(modules.get(target(each))))
                .forEach(each -> uses.computeIfAbsent(topLevelOf(each.getOriginClass()), _ -> new TreeSet<>())
                        .add(topLevelOf(target(each))));
        Map<String, Set<String>> reaches = new HashMap<>();
        uses.keySet().forEach(type -> reaches.put(type, reachableFrom(type, uses)));
        return reaches.keySet().stream()
                .map(type -> reaches.get(type).stream()
                        .filter(other -> reaches.getOrDefault(other, Set.of()).contains(type))
                        .toList())
                .filter(cycle -> cycle.size() > classesMax)
                .map(cycle -> cycle.size() + " classes form a cycle, but at most " + classesMax + " may: " + cycle)
                .distinct()
                .sorted()
                .toList();
    }

    private static Set<String> reachableFrom(String start, Map<String, Set<String>> uses) {
        Set<String> reached = new TreeSet<>();
        List<String> open = new ArrayList<>(List.of(start));
        while (!open.isEmpty()) {
            String next = open.removeLast();
            if (reached.add(next)) {
                open.addAll(uses.getOrDefault(next, Set.of()));
            }
        }
        return reached;
    }

    private static String topLevelOf(JavaClass type) {
        return shortName(type.getName()).replaceFirst("\\$.*", "");
    }

    private static DescribedPredicate<JavaClass> isIn(String name) {
        String full = name.equals(ROOT) ? ROOT : ROOT + "." + name;
        return DescribedPredicate.describe(name, type -> type.getPackageName().equals(full));
    }

    private static JavaClass target(Dependency dependency) {
        return dependency.getTargetClass().getBaseComponentType();
    }

    private static String packageOf(JavaClass type) {
        return shortName(type.getPackageName());
    }

    private static String shortName(String name) {
        return name.startsWith(ROOT + ".") ? name.substring(ROOT.length() + 1) : name;
    }

    private static final class Packages implements SliceAssignment {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return type.getPackageName().startsWith(ROOT)
                    ? SliceIdentifier.of(packageOf(type))
                    : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "the packages of Hypha";
        }
    }
}
