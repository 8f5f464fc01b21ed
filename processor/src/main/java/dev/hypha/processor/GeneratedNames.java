package dev.hypha.processor;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/// Chooses the names of the nested classes and constants of a generated class: `Count` and `COUNT` for the function
/// `count`, `Count2` and `COUNT_2` for its first overload.
///
/// No two classes differ only in case, because the names of their files must not. No variable has the name of a
/// class, because the name would then mean the variable. So a function `f` gets `FFunction` and `F_FUNCTION`, also
/// if its constant would hide a class `F` that the generated code has to name.
final class GeneratedNames {
    private final Set<String> taken = new HashSet<>();
    private final Set<String> variables;
    private final Set<String> classes;

    /// @param variables the names of parameters
    /// @param classes the names of classes that no constant may hide
    /// @param reserved names that are already in use
    GeneratedNames(Set<String> variables, Set<String> classes, String... reserved) {
        this.variables = Set.copyOf(variables);
        this.classes = Set.copyOf(classes);
        for (String each : reserved) {
            reserve(each);
        }
    }

    void reserve(String name) {
        taken.add(key(name));
    }

    /// The name of the nested class for a method.
    String next(String method) {
        String capital = method.substring(0, 1).toUpperCase(Locale.ROOT) + method.substring(1);
        boolean hides = constant(capital).equals(capital) || classes.contains(constant(capital));
        String stem = hides || variables.contains(capital) ? capital + "Function" : capital;
        String name = stem;
        for (int i = 2; variables.contains(name) || !taken.add(key(name)); i++) {
            name = stem + i;
        }
        return name;
    }

    /// The name of the constant beside a nested class: `CountWords2` gives `COUNT_WORDS_2`.
    static String constant(String className) {
        return className
                .replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Za-z])(?=[0-9]+$)|(?<=[A-Z])(?=[A-Z][a-z])", "_")
                .toUpperCase(Locale.ROOT);
    }

    private static String key(String name) {
        return constant(name).replace("_", "");
    }
}
