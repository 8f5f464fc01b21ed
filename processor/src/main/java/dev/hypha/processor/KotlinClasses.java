package dev.hypha.processor;

import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

/// Recognizes Kotlin's kinds of classes in the stubs that kapt writes, and in class files.
final class KotlinClasses {
    private KotlinClasses() {}

    static boolean isKotlin(Element element) {
        return element.getAnnotationMirrors().stream()
                .anyMatch(each -> each.getAnnotationType().toString().equals("kotlin.Metadata"));
    }

    /// Whether it is a data class or a data object. The copy of another object would not equal the original.
    static boolean isData(TypeElement type) {
        if (!isKotlin(type)) {
            return false;
        }
        Set<String> members = type.getEnclosedElements().stream()
                .map(each -> each.getSimpleName().toString())
                .collect(Collectors.toSet());
        return members.contains("equals")
                && (members.contains("INSTANCE") || members.stream().anyMatch(each -> each.matches("component\\d.*")));
    }
}
