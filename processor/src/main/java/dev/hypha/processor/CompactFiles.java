package dev.hypha.processor;

import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import org.jspecify.annotations.Nullable;

/// Refuses functions and listed types in a compact source file. Generated code is in other files, and cannot name the
/// class that javac makes for such a file, nor anything within it.
final class CompactFiles {
    private CompactFiles() {}

    static void check(Set<? extends Element> annotated, Elements elements, CompileErrors problems) {
        for (Element each : annotated) {
            @Nullable TypeElement outermost = elements.getOutermostTypeElement(each);
            if (outermost != null
                    && elements.getTypeElement(elements.getModuleOf(outermost), outermost.getQualifiedName()) == null) {
                problems.report(
                        each,
                        each.getSimpleName() + " is in a compact source file, whose members generated code cannot name;"
                                + " declare a class around all that follows the imports: 'class "
                                + outermost.getSimpleName() + " { ... }', and add 'import module java.base;'");
            }
        }
    }
}
