package dev.hypha.processor;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.Threads;
import dev.hypha.spi.FunctionOptions;
import dev.hypha.spi.internal.Durations;
import java.util.Objects;
import javax.lang.model.element.ExecutableElement;

/// Reads and checks how a function declares that its calls run.
final class OptionsReader {
    private OptionsReader() {}

    static FunctionOptions read(ExecutableElement method, CompileErrors problems) {
        DistributedFunction declared =
                Objects.requireNonNull(method.getAnnotation(DistributedFunction.class), "the annotation");
        FunctionOptions options = FunctionOptions.DEFAULT;
        if (!declared.timeLimit().isEmpty()) {
            try {
                options = options.withTimeLimit(Durations.parse(declared.timeLimit()));
            } catch (IllegalArgumentException e) {
                problems.report(
                        method,
                        "timeLimit of function " + method.getSimpleName()
                                + " must be a positive time with a unit, such as 30s, was '" + declared.timeLimit()
                                + "'");
            }
        }
        if (declared.threads() == Threads.POOLED) {
            if (declared.nonBlocking()) {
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
