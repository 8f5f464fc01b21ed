package dev.hypha.spi.internal;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The declarations of the runtime and of every [Library] on the class path. Immutable.
public final class Libraries {
    /// Weak, so that it keeps no class loader of an application alive.
    private static volatile WeakReference<@Nullable Libraries> last = new WeakReference<>(null);

    private final List<ClassLoader> loaders;
    private final List<Library> all;
    private final Map<String, DeclaredFunction> functions = new HashMap<>();
    private final Map<String, DeclaredMetric> metrics = new LinkedHashMap<>();

    Libraries(List<ClassLoader> loaders, List<Library> found) {
        this.loaders = loaders;
        Map<String, Library> bySection = new TreeMap<>();
        for (Library library : found) {
            putOnce(bySection, library.section(), library, library);
        }
        List<Library> ordered = new ArrayList<>(List.of(new RuntimeLibrary()));
        ordered.addAll(bySection.values());
        all = List.copyOf(ordered);
        for (Library library : all) {
            for (DeclaredFunction function : library.functions()) {
                putOnce(functions, function.name(), function, library);
            }
            for (DeclaredMetric metric : library.metrics()) {
                putOnce(metrics, metric.name(), metric, library);
            }
        }
    }

    private static <T> void putOnce(Map<String, T> known, String name, T value, Library library) {
        if (known.putIfAbsent(name, value) != null) {
            throw refusal(library.getClass().getName() + " declares '" + name
                    + "', which is declared already; remove one of the two libraries, or rename it");
        }
    }

    /// Finds the libraries as [Services] does.
    ///
    /// @return those that the current thread sees
    /// @throws IllegalStateException if two declare the same section, function or metric
    public static Libraries find() {
        List<ClassLoader> loaders = Services.loaders(Library.class);
        @Nullable Libraries known = last.get();
        if (known == null || !known.loaders.equals(loaders)) {
            known = new Libraries(loaders, Services.load(Library.class));
            last = new WeakReference<>(known);
        }
        return known;
    }

    /// Reports a mistake in what a library declares.
    ///
    /// @param problem names the declaration, and says what to do
    /// @return the exception to throw
    public static IllegalStateException refusal(String problem) {
        return new IllegalStateException("HYP-RUN-011 " + problem);
    }

    /// All libraries.
    ///
    /// @return the [RuntimeLibrary], then the others in the order of their sections
    public List<Library> all() {
        return all;
    }

    /// Returns how a function is treated.
    ///
    /// @param name the function's name
    /// @return that of an application's function, if no library declares it
    public DeclaredFunction function(String name) {
        @Nullable DeclaredFunction declared = functions.get(name);
        return declared == null ? DeclaredFunction.named(name) : declared;
    }

    /// Whether operators' lists show a function. Allocates nothing, since a node asks at the end of each call.
    ///
    /// @param name the function's name
    /// @return [DeclaredFunction#listed]
    public boolean isListed(String name) {
        @Nullable DeclaredFunction declared = functions.get(name);
        return declared == null || declared.listed();
    }

    /// All declared metrics.
    ///
    /// @return in the order of [#all]
    public Collection<DeclaredMetric> metrics() {
        return Collections.unmodifiableCollection(metrics.values());
    }

    /// Returns the declaration of a metric.
    ///
    /// @param name the metric's name
    /// @return empty if no library declares it
    public Optional<DeclaredMetric> metric(String name) {
        return Optional.ofNullable(metrics.get(name));
    }

    /// Calls [Library#prepare] for each section that has values.
    public static void prepare(Map<String, String> values) {
        if (!values.isEmpty()) {
            find().all.stream()
                    .filter(each -> values.keySet().stream().anyMatch(key -> key.startsWith(each.section() + ".")))
                    .forEach(each -> each.prepare(values));
        }
    }
}
