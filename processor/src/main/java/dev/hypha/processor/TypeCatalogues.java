package dev.hypha.processor;

import dev.hypha.annotations.WireType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/// Finds the listed types that need a catalogue of their own, because they can be values in functions of other
/// compilations.
final class TypeCatalogues {
    private final WireRules rules;
    private final Set<String> done = new HashSet<>();

    TypeCatalogues(WireRules rules) {
        this.rules = rules;
    }

    /// Returns the models that were not returned before.
    ///
    /// @param reached the names of the types in the catalogues of functions
    List<ClassModel> next(Set<String> reached, CompileErrors errors) {
        List<ClassModel> models = new ArrayList<>();
        for (TypeElement owner : rules.listed().annotated().toList()) {
            if (done.contains(owner.toString())) {
                continue;
            }
            CompileErrors problems = new CompileErrors();
            Map<String, TypeElement> listed = typesOf(owner, reached, problems);
            if (problems.incomplete()) {
                continue;
            }
            done.add(owner.toString());
            if (!problems.any() && !listed.isEmpty()) {
                models.add(new ClassModel(owner, List.of(), listed));
            } else if (!ListedTypes.listOf(owner).isEmpty()) {
                errors.addAll(problems);
            } else {
                errors.addAsNotes(problems); // released programs may have a marked class that they never send
            }
        }
        return models;
    }

    private Map<String, TypeElement> typesOf(TypeElement owner, Set<String> reached, CompileErrors problems) {
        TypeWalk walk = new TypeWalk(rules, problems, owner);
        if (owner.getAnnotation(WireType.class) != null
                && (hasOpenSupertype(owner) || !reached.contains(rules.text().wireName(owner)))) {
            walk.startListed(owner, owner);
        }
        for (Object each : ListedTypes.listOf(owner)) {
            switch (each) {
                case DeclaredType type -> walk.startListed((TypeElement) type.asElement(), owner);
                case TypeMirror other ->
                    problems.report(
                            owner, "@WireTypes lists " + other + "; list only classes, whose arrays then travel too");
                default -> problems.reportMissingType();
            }
        }
        return walk.applicationTypes();
    }

    /// A function that is compiled again without such a class no longer lists it.
    private static boolean hasOpenSupertype(TypeElement type) {
        return Stream.concat(Stream.of(type.getSuperclass()), type.getInterfaces().stream())
                .anyMatch(each -> each instanceof DeclaredType above
                        && !above.toString().startsWith("java.")
                        && !above.asElement().getModifiers().contains(Modifier.SEALED));
    }
}
