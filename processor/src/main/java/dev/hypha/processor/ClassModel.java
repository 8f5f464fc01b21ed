package dev.hypha.processor;

import com.palantir.javapoet.ClassName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

/// A class that declares functions, or lists types.
///
/// @param owner the class
/// @param functions its functions, in the order of their declaration
/// @param listed the types that its annotations list, with all that they contain
record ClassModel(TypeElement owner, List<FunctionModel> functions, Map<String, TypeElement> listed) {
    ClassModel {
        functions = List.copyOf(functions);
    }

    /// The name of a class generated for this one, in the same package. It joins the names of the enclosing classes
    /// and of the class by `_`, and adds a suffix: `Outer_InnerCalls`.
    ClassName generated(String suffix) {
        ClassName name = ClassName.get(owner);
        return ClassName.get(name.packageName(), String.join("_", name.simpleNames()) + suffix);
    }

    /// The name of its catalogue.
    ClassName catalogue() {
        return generated(listed.isEmpty() ? CatalogueWriter.SUFFIX : CatalogueWriter.TYPES_SUFFIX);
    }

    /// Whether the class and all enclosing classes are public.
    boolean isPublic() {
        for (Element each = owner; each instanceof TypeElement; each = each.getEnclosingElement()) {
            if (!each.getModifiers().contains(Modifier.PUBLIC)) {
                return false;
            }
        }
        return true;
    }

    /// The first parts of names by which generated code refers to the class. A constant of such a name would hide
    /// the class.
    Set<String> namesInInvocations() {
        if (functions.stream().noneMatch(FunctionModel::isStatic)) {
            return Set.of();
        }
        ClassName name = ClassName.get(owner);
        return Set.of(name.topLevelClassName().simpleName(), name.packageName().replaceFirst("\\..*", ""));
    }

    /// The application's types in all signatures, sorted by name.
    Map<String, TypeElement> wireTypes() {
        Map<String, TypeElement> all = new TreeMap<>(listed);
        functions.forEach(each -> all.putAll(each.signature().applicationTypes()));
        return all;
    }

    /// Whether the class, or a type of its signatures, is in a top-level class of this name without a package.
    boolean usesUnnamed(String simpleName) {
        return Stream.concat(Stream.of(owner), wireTypes().values().stream())
                .anyMatch(each ->
                        ClassName.get(each).topLevelClassName().canonicalName().equals(simpleName));
    }
}
