package dev.hypha.processor;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.Elements;

/// The types that travel in a format of their own once a catalogue lists them: trees of Jackson, messages of Protobuf,
/// and `Properties`. Their fields do not matter.
final class LibraryTypes {
    private static final Pattern JSON_TREE =
            Pattern.compile("((?:com\\.fasterxml|tools)\\.jackson\\.databind)\\.(JsonNode|node\\.(Object|Array)Node)");

    private final Elements elements;

    LibraryTypes(Elements elements) {
        this.elements = elements;
    }

    /// The class that a catalogue lists for a type; empty if that is none of these.
    Optional<TypeElement> listedFor(TypeElement type) {
        Matcher tree = JSON_TREE.matcher(type.getQualifiedName());
        if (tree.matches()) {
            return Optional.ofNullable(elements.getTypeElement(tree.group(1) + ".JsonNode"));
        }
        return isMessage(type) || type.getQualifiedName().contentEquals("java.util.Properties")
                ? Optional.of(type)
                : Optional.empty();
    }

    /// Whether it is a generated message of Protobuf.
    static boolean isMessage(TypeElement type) {
        return type.getModifiers().contains(Modifier.FINAL)
                && type.getSuperclass() instanceof DeclaredType above
                && above.asElement()
                        .toString()
                        .matches("com\\.google\\.protobuf\\.GeneratedMessage\\w*(\\.ExtendableMessage)?");
    }
}
