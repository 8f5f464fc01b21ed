package dev.hypha.processor;

import java.util.Optional;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.NestingKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/// Finds the error message for a class or interface outside the closed set: why this type is refused, and what
/// developers usually want instead.
final class TypeRefusals {
    private final Elements elements;
    private final Types types;

    TypeRefusals(Elements elements, Types types) {
        this.elements = elements;
        this.types = types;
    }

    /// The refusal of a type that no list can admit.
    Optional<Refusal> byKind(TypeElement type) {
        if (is(type, "java.nio.file.Path") || is(type, "java.io.File")) {
            return Optional.of(new Refusal(
                    "it names a file of one machine",
                    "pass its text as a String if the file is there on every node, or a DataFile, whose content"
                            + " travels"));
        }
        if (is(type, "java.util.stream.BaseStream")) {
            return Optional.of(new Refusal(
                    "a stream can be read only on its own machine", "collect it to a List, or use a channel"));
        }
        if (is(type, "java.io.InputStream")
                || is(type, "java.io.OutputStream")
                || is(type, "java.io.Reader")
                || is(type, "java.io.Writer")
                || is(type, "java.nio.channels.Channel")) {
            return Optional.of(new Refusal(
                    "it reads or writes data of this machine", "pass a byte[] or a String, or use a channel"));
        }
        if (is(type, "java.util.concurrent.CompletionStage") || is(type, "java.util.concurrent.Future")) {
            return Optional.of(new Refusal(
                    "it is completed in one JVM",
                    "pass its value; only a result may be a CompletionStage or CompletableFuture, and it is awaited"));
        }
        if (is(type, "java.lang.Thread")
                || is(type, "java.util.concurrent.Executor")
                || is(type, "java.lang.ClassLoader")) {
            return Optional.of(new Refusal(
                    "it belongs to one JVM", "make the function an instance method of an object bound on the node"));
        }
        if (isFunction(type)) {
            return Optional.of(new Refusal(
                    "code cannot be sent", "pass the data it needs, and make it a distributed function of its own"));
        }
        if (is(type, "java.lang.Throwable")) {
            return Optional.of(new Refusal(
                    "exceptions are sent only as data", "throw it, or pass a record of the data that you need"));
        }
        if (type.getKind() == ElementKind.ANNOTATION_TYPE) {
            return Optional.of(new Refusal("it is an annotation", "use a record of its values"));
        }
        String codec = "register a WireCodec<" + type.getSimpleName() + ">";
        if (type.getQualifiedName().contentEquals("java.lang.Iterable")
                || is(type, "java.util.Collection")
                || is(type, "java.util.Map")) {
            return Optional.of(new Refusal(
                    "nodes do not know this collection",
                    "use List, Set, Map or their classes in java.util, or " + codec));
        }
        if (is(type, "com.google.protobuf.MessageLiteOrBuilder")
                || is(type, "com.fasterxml.jackson.core.TreeNode")
                || is(type, "tools.jackson.core.TreeNode")) {
            return Optional.of(
                    new Refusal("", "declare the generated class of a message, or JsonNode, ObjectNode or ArrayNode"));
        }
        if (fromJdk(type)) {
            return Optional.of(new Refusal("", "use a record or a JDK value type, or " + codec));
        }
        return Optional.empty();
    }

    /// Makes the refusal of a type that no rule admits.
    Refusal of(TypeElement type) {
        return byKind(type).orElseGet(() -> unlisted(type));
    }

    private Refusal unlisted(TypeElement type) {
        if (type.getModifiers().contains(Modifier.ABSTRACT) && !isInner(type)) {
            return new Refusal(
                    "no implementation of it is listed",
                    "annotate its implementations with @WireType, and " + type.getSimpleName()
                            + " too if they are in other modules, or make it sealed");
        }
        if (isInner(type)) {
            return new Refusal(
                    "it contains an object of the class around it",
                    "make " + type.getSimpleName() + " static, or a record");
        }
        return new Refusal(
                "",
                "use a record or a JDK value type, annotate " + type.getSimpleName()
                        + " with @WireType, list it with @WireTypes(" + type.getSimpleName()
                        + ".class), or register a WireCodec<" + type.getSimpleName() + ">");
    }

    /// Whether objects of a class refer to an object of the enclosing class.
    boolean isInner(TypeElement type) {
        return type.getNestingKind() == NestingKind.LOCAL
                || (type.getNestingKind() == NestingKind.MEMBER
                        && type.getKind() == ElementKind.CLASS
                        && !type.getModifiers().contains(Modifier.STATIC));
    }

    private boolean isFunction(TypeElement type) {
        return elements.getPackageOf(type).getQualifiedName().contentEquals("java.util.function")
                || is(type, "java.lang.Runnable")
                || is(type, "java.util.concurrent.Callable")
                || type.getAnnotation(FunctionalInterface.class) != null;
    }

    private boolean is(TypeElement type, String superclass) {
        TypeElement other = elements.getTypeElement(superclass);
        return other != null && types.isSubtype(types.erasure(type.asType()), types.erasure(other.asType()));
    }

    private boolean fromJdk(TypeElement type) {
        String name = type.getQualifiedName().toString();
        return name.startsWith("java.") || name.startsWith("javax.");
    }
}
