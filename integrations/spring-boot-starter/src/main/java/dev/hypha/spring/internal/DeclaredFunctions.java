package dev.hypha.spring.internal;

import dev.hypha.annotations.DistributedFunction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.util.ClassUtils;

/// The methods of a class that have `@DistributedFunction`. Reflection does not see that annotation, so they are read
/// from the class file.
///
/// @param className the binary name; empty if the class has no functions
/// @param methods each as its name and descriptor
record DeclaredFunctions(String className, Set<String> methods) {
    private static final String ANNOTATION = DistributedFunction.class.descriptorString();
    private static final DeclaredFunctions NONE = new DeclaredFunctions("", Set.of());

    static DeclaredFunctions of(Class<?> type) {
        Resource file = new ClassPathResource(ClassUtils.getClassFileName(type), type);
        return file.exists() ? in(file) : NONE; // proxies and lambdas have no file
    }

    static DeclaredFunctions in(Resource file) {
        byte[] bytes;
        try {
            bytes = file.getContentAsByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be read", e);
        }
        if (!new String(bytes, StandardCharsets.ISO_8859_1).contains(ANNOTATION)) {
            return NONE;
        }
        ClassModel model = ClassFile.of().parse(bytes);
        Set<String> methods = model.methods().stream()
                .filter(DeclaredFunctions::isFunction)
                .map(method ->
                        method.methodName().stringValue() + method.methodType().stringValue())
                .collect(Collectors.toSet());
        return methods.isEmpty()
                ? NONE
                : new DeclaredFunctions(model.thisClass().asInternalName().replace('/', '.'), methods);
    }

    /// The compiler copies annotations to bridge methods, also to those in subclasses.
    private static boolean isFunction(MethodModel method) {
        return (method.flags().flagsMask() & ClassFile.ACC_BRIDGE) == 0
                && method.findAttribute(Attributes.runtimeInvisibleAnnotations()).stream()
                        .flatMap(attribute -> attribute.annotations().stream())
                        .anyMatch(annotation -> annotation.className().equalsString(ANNOTATION));
    }

    boolean contains(Method method) {
        return methods.contains(method.getName()
                + MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                        .descriptorString());
    }
}
