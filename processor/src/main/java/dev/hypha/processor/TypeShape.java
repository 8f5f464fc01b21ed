package dev.hypha.processor;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.Types;

/// The parts of a type on which nodes rely: a record's components and a class's fields with their types, an enum's
/// constants, or the subtypes that a sealed type permits.
///
/// @param kind `record`, `class`, `enum`, `sealed`, or `open` for a type with listed subtypes
/// @param members its parts, in the order of declaration
record TypeShape(String kind, List<String> members) {
    TypeShape {
        members = List.copyOf(members);
    }

    /// The shape of a type of this compilation.
    static TypeShape of(TypeElement type, Types types, WireRules rules) {
        TypeText text = rules.text();
        if (type.getKind() == ElementKind.ENUM) {
            return new TypeShape("enum", constants(type));
        }
        if (type.getModifiers().contains(Modifier.ABSTRACT)
                && !type.getModifiers().contains(Modifier.SEALED)) {
            return new TypeShape(
                    "open",
                    rules.listed().subtypesOf(type).stream().map(text::wireName).toList());
        }
        if (type.getModifiers().contains(Modifier.ABSTRACT)) {
            return new TypeShape(
                    "sealed",
                    type.getPermittedSubclasses().stream()
                            .map(each -> text.wireName((TypeElement) types.asElement(each)))
                            .toList());
        }
        List<String> members = new ArrayList<>();
        new Members(types)
                .of((DeclaredType) type.asType())
                .forEach((name, member) -> members.add(name + ":" + text.of(member)));
        return new TypeShape(type.getKind() == ElementKind.RECORD ? "record" : "class", members);
    }

    /// Whether a type may change to the `later` shape. Members may be added, because they are sent by name.
    boolean allows(TypeShape later) {
        return (kind.equals(later.kind) || (hasSubtypes() && later.hasSubtypes()))
                && new HashSet<>(later.members).containsAll(members);
    }

    private boolean hasSubtypes() {
        return kind.equals("sealed") || kind.equals("open");
    }

    /// Adds to an open type those of its recorded subtypes that still exist.
    TypeShape withStillExisting(TypeShape recorded, Predicate<String> exists) {
        return kind.equals("open")
                ? new TypeShape(
                        kind,
                        Stream.concat(
                                        members.stream(),
                                        recorded.members.stream().filter(exists))
                                .toList())
                : this;
    }

    private static List<String> constants(TypeElement type) {
        return type.getEnclosedElements().stream()
                .filter(each -> each.getKind() == ElementKind.ENUM_CONSTANT)
                .map(Element::getSimpleName)
                .map(Object::toString)
                .toList();
    }
}
