package dev.hypha.processor;

import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.FunctionOptions;
import dev.hypha.spi.FunctionTraits;
import java.util.Map;
import java.util.Objects;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

/// A distributed function, with everything that the generators need.
///
/// @param method the annotated method
/// @param declaration the values of its annotation
/// @param signature the types of parameters and result
/// @param traits the properties that the runtime uses
/// @param needs the amounts of the resources that stand for its declared needs
/// @param options how its calls run
record FunctionModel(
        ExecutableElement method,
        Declaration declaration,
        Signature signature,
        FunctionTraits traits,
        Map<String, Long> needs,
        FunctionOptions options) {
    /// The class that declares it.
    TypeElement owner() {
        return ownerOf(method);
    }

    /// The class that declares a method.
    static TypeElement ownerOf(Element method) {
        return (TypeElement) Objects.requireNonNull(method.getEnclosingElement(), "the class around a method");
    }

    /// The name of the method.
    String methodName() {
        return method.getSimpleName().toString();
    }

    /// Whether the method is static.
    boolean isStatic() {
        return method.getModifiers().contains(Modifier.STATIC);
    }

    /// The stable id.
    long id() {
        return FunctionDescriptor.idOf(declaration.name(), signature.text(), declaration.version());
    }

    /// Name and signature, for messages.
    String title() {
        return declaration.name() + signature.text();
    }
}
