package dev.hypha.processor;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.NeedResources;
import java.util.Map;
import java.util.TreeMap;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/// Reads and checks what a function declares to need.
final class NeedsReader {
    private NeedsReader() {}

    /// Returns the amounts by resource, sorted. It reads only the values that are written, so that `maxPerNode =
    /// 0` is an error and not the default.
    ///
    /// @param function the name that identifies the function on all nodes
    static Map<String, Long> read(ExecutableElement method, String function, CompileErrors problems) {
        Map<String, Long> needs = new TreeMap<>();
        method.getAnnotationMirrors().stream()
                .filter(NeedsReader::isDeclaration)
                .forEach(annotation -> annotation.getElementValues().forEach((element, written) -> {
                    String key = element.getSimpleName().toString();
                    Object value = written.getValue();
                    try {
                        switch (key) {
                            case "processors" -> needs.put(NeedResources.PROCESSORS, count(value));
                            case "memory" -> needs.put(NeedResources.MEMORY, MemorySizes.parse(value.toString()));
                            case "maxPerNode" -> needs.put(NeedResources.limitOf(function), count(value));
                            default -> {}
                        }
                    } catch (IllegalArgumentException e) {
                        problems.report(method, key + " of function " + method.getSimpleName() + " " + e.getMessage());
                    }
                }));
        return needs;
    }

    static boolean isDeclaration(AnnotationMirror annotation) {
        return annotation.getAnnotationType().asElement() instanceof TypeElement type
                && type.getQualifiedName().contentEquals(DistributedFunction.class.getName());
    }

    private static long count(Object value) {
        if (value instanceof Integer count && count >= 1) {
            return count.longValue();
        }
        throw new IllegalArgumentException("must be at least 1, was " + value);
    }
}
