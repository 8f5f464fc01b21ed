package dev.hypha.processor;

import dev.hypha.annotations.Threads;
import dev.hypha.spi.FunctionOptions;
import dev.hypha.spi.internal.Durations;
import java.util.HashMap;
import java.util.Map;
import javax.lang.model.element.ExecutableElement;

/// Reads and checks how a function declares that its calls run.
final class OptionsReader {
    private OptionsReader() {}

    static FunctionOptions read(ExecutableElement method, CompileErrors problems) {
        // Only what is written: the annotation on the class path may be an older one, without these elements.
        Map<String, String> declared = new HashMap<>();
        method.getAnnotationMirrors().stream()
                .filter(NeedsReader::isDeclaration)
                .forEach(annotation -> annotation
                        .getElementValues()
                        .forEach((element, written) -> declared.put(
                                element.getSimpleName().toString(),
                                written.getValue().toString())));
        String timeLimit = declared.getOrDefault("timeLimit", "");
        FunctionOptions options = FunctionOptions.DEFAULT;
        if (!timeLimit.isEmpty()) {
            try {
                options = options.withTimeLimit(Durations.parse(timeLimit));
            } catch (IllegalArgumentException e) {
                problems.report(
                        method,
                        "timeLimit of function " + method.getSimpleName()
                                + " must be a positive time with a unit, such as 30s, was '" + timeLimit
                                + "'");
            }
        }
        if (Threads.POOLED.name().equals(declared.get("threads"))) {
            if ("true".equals(declared.get("nonBlocking"))) {
                problems.report(
                        method,
                        "function " + method.getSimpleName()
                                + " cannot have both nonBlocking = true and threads = POOLED; drop one of them");
            }
            options = options.withPooledThreads();
        }
        return options;
    }
}
