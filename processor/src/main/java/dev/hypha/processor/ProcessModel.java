package dev.hypha.processor;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.OwnProcess;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.NeedResources;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import org.jspecify.annotations.Nullable;

/// A class with [OwnProcess].
///
/// @param name its binary name
/// @param constructor makes the object of each child
record ProcessModel(
        String name,
        long memoryBytes,
        int calls,
        List<String> javaOptions,
        int children,
        List<String> environment,
        boolean limitsThreads,
        Optional<ExecutableElement> constructor) {
    /// A JVM with less has hardly any heap.
    private static final long MEMORY_MIN = 128 << 20;

    /// Reads and checks the annotation of a class, if it has one.
    static Optional<ProcessModel> read(
            TypeElement owner, List<FunctionModel> functions, Elements elements, CompileErrors problems) {
        @Nullable OwnProcess declared = owner.getAnnotation(OwnProcess.class);
        if (declared == null) {
            return Optional.empty();
        }
        Consumer<String> report =
                problem -> problems.report(owner, "@OwnProcess of " + owner.getSimpleName() + ": " + problem);
        if (declared.calls() < 1) {
            report.accept("calls must be at least 1, was " + declared.calls());
        }
        Stream.of(declared.javaOptions())
                .filter(each -> !each.startsWith("-"))
                .forEach(each -> report.accept(
                        "each of javaOptions must begin with '-', as --add-modules=java.sql does, was '" + each + "'"));
        if (declared.children() < 1) {
            report.accept("children must be at least 1, was " + declared.children());
        }
        Stream.of(declared.environment())
                .filter(each -> !each.matches("[^=\\s\\x00]+=[^\\x00]*"))
                .forEach(each -> report.accept(
                        "each of environment must be NAME=value, as OMP_NUM_THREADS=1 is, was '" + each + "'"));
        functions.stream()
                .filter(each -> each.traits().nonBlocking())
                .forEach(each -> problems.report(
                        each.method(),
                        "function " + each.methodName() + " waits for its @OwnProcess; drop nonBlocking = true"));
        return Optional.of(new ProcessModel(
                elements.getBinaryName(owner).toString(),
                memoryOf(declared, report),
                declared.calls(),
                List.of(declared.javaOptions()),
                declared.children(),
                List.of(declared.environment()),
                declared.limitThreads(),
                constructorOf(owner, !functions.stream().allMatch(FunctionModel::isStatic), report)));
    }

    /// Refuses the annotation where it would have no effect.
    static void checkUses(Set<? extends Element> annotated, CompileErrors problems) {
        annotated.stream()
                .filter(owner -> owner.getAnnotation(OwnProcess.class) != null)
                .filter(owner -> owner.getEnclosedElements().stream()
                        .allMatch(each -> each.getAnnotation(DistributedFunction.class) == null))
                .forEach(
                        owner -> problems.report(
                                owner,
                                owner.getSimpleName()
                                        + " has @OwnProcess, but no @DistributedFunction; annotate the class that declares the functions"));
    }

    private static long memoryOf(OwnProcess declared, Consumer<String> report) {
        try {
            long bytes = MemorySizes.parse(declared.memory());
            if (bytes < MEMORY_MIN) {
                report.accept("memory must be at least " + MemorySizes.text(MEMORY_MIN) + ", was '" + declared.memory()
                        + "'");
            }
            return bytes;
        } catch (IllegalArgumentException e) {
            report.accept("memory " + e.getMessage());
            return MEMORY_MIN;
        }
    }

    /// Static functions need none, but may rely on what one does.
    private static Optional<ExecutableElement> constructorOf(
            TypeElement owner, boolean isNeeded, Consumer<String> report) {
        Optional<ExecutableElement> found = ElementFilter.constructorsIn(owner.getEnclosedElements()).stream()
                .filter(each -> !owner.getModifiers().contains(Modifier.ABSTRACT)
                        && !each.getModifiers().contains(Modifier.PRIVATE))
                .filter(_ -> !owner.getNestingKind().isNested()
                        || owner.getModifiers().contains(Modifier.STATIC))
                .filter(each -> each.getParameters().isEmpty() || takesSettings(each))
                .max(Comparator.comparing(ProcessModel::takesSettings));
        if (isNeeded && found.isEmpty()) {
            report.accept(
                    "a child process has no bound objects and no beans, and cannot make this one; give the class a constructor that is not private, and takes nothing or the settings as a Map<String, String>");
        }
        return found;
    }

    private static boolean takesSettings(ExecutableElement constructor) {
        return constructor.getParameters().stream()
                .map(each -> TypeNames.plain(each.asType()))
                .toList()
                .equals(List.of(ProcessWriter.SETTINGS));
    }

    /// Adds what a child takes to the declared needs of a function.
    Map<String, Long> addedTo(Map<String, Long> needs) {
        Map<String, Long> all = new TreeMap<>(needs);
        all.putIfAbsent(NeedResources.PROCESSORS, 1L);
        all.put(NeedResources.PROCESS_MEMORY, memoryBytes);
        return all;
    }
}
