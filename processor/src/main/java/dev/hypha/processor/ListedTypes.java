package dev.hypha.processor;

import dev.hypha.annotations.WireType;
import dev.hypha.annotations.WireTypes;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/// The types of one compilation that may travel without standing in a signature: those with [WireType] or in
/// [WireTypes], and data classes of Kotlin. It keeps names, because javac makes new elements in each round.
final class ListedTypes {
    private final Elements elements;
    private final Types types;
    private final Set<String> annotated = new TreeSet<>();
    private final Set<String> dataClasses = new TreeSet<>();

    ListedTypes(Elements elements, Types types) {
        this.elements = elements;
        this.types = types;
    }

    /// Looks at classes and their nested classes.
    void discover(Collection<? extends Element> classes) {
        for (TypeElement each : ElementFilter.typesIn(classes)) {
            if (each.getAnnotation(WireType.class) != null || !listOf(each).isEmpty()) {
                annotated.add(each.getQualifiedName().toString());
            }
            if (KotlinClasses.isData(each)) {
                dataClasses.add(each.getQualifiedName().toString());
            }
            discover(each.getEnclosedElements());
        }
    }

    /// The classes that have one of the two annotations.
    Stream<TypeElement> annotated() {
        return annotated.stream().map(elements::getTypeElement);
    }

    /// The values of a class's [WireTypes]: a type each, or a text if the type does not exist yet.
    /// `getAnnotation` would fail then.
    static List<Object> listOf(TypeElement owner) {
        return owner.getAnnotationMirrors().stream()
                .filter(each -> each.getAnnotationType().toString().equals(WireTypes.class.getName()))
                .flatMap(each -> each.getElementValues().values().stream())
                .<Object>flatMap(each -> each.getValue() instanceof List<?> values ? values.stream() : Stream.of(each))
                .map(each -> ((AnnotationValue) each).getValue())
                .toList();
    }

    private Stream<TypeElement> inLists() {
        return annotated()
                .flatMap(each -> listOf(each).stream())
                .filter(DeclaredType.class::isInstance)
                .map(each -> (TypeElement) ((DeclaredType) each).asElement());
    }

    boolean isInList(TypeElement type) {
        return inLists().anyMatch(type::equals);
    }

    /// Whether the fields of a class are known to be its whole value.
    boolean isMarked(TypeElement type) {
        return type.getAnnotation(WireType.class) != null || KotlinClasses.isData(type) || isInList(type);
    }

    /// The types that can be values of another one. An `Object` does not bring all data classes along.
    List<TypeElement> subtypesOf(TypeElement type) {
        Stream<TypeElement> marked =
                Stream.concat(annotated().filter(each -> each.getAnnotation(WireType.class) != null), inLists());
        return (type.getQualifiedName().contentEquals(KnownTypes.OBJECT)
                        ? marked
                        : Stream.concat(marked, dataClasses.stream().map(elements::getTypeElement)))
                .filter(each -> !each.equals(type)
                        && types.isSubtype(types.erasure(each.asType()), types.erasure(type.asType())))
                .distinct()
                .toList();
    }
}
