package dev.hypha.processor;

import dev.hypha.annotations.DistributedFunction;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.annotation.processing.SupportedAnnotationTypes;
import javax.annotation.processing.SupportedOptions;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import org.jspecify.annotations.Nullable;

/// Checks the methods annotated with [DistributedFunction], and generates for each class of them `<Class>Calls`,
/// which makes calls to them, and `<Class>Catalogue`, in which runtimes find them.
///
/// The processor has these options, each written `-A<name>=<value>`:
///
/// - `hypha.codecs`: [dev.hypha.spi.WireCodec] classes, separated by commas, whose types may be in signatures.
///   Needed only for codecs that are neither in this compilation nor in the first list of codecs on the class path.
/// - `hypha.lock`: the path of a file, usually `functions.lock` beside the build file, that records the functions
///   and types on which nodes built elsewhere rely. A build that breaks one of them fails. Use it only for the
///   compilation of main classes, because tests have other functions.
/// - `hypha.lock.accept`: `true` records incompatible changes instead of failing.
@SupportedAnnotationTypes({
    "dev.hypha.annotations.*",
    // These are in generated code, and no processor reads them. Claiming them avoids warnings of
    // -Xlint:processing.
    "javax.annotation.processing.Generated",
    "org.jspecify.annotations.*"
})
@SupportedOptions({DistributedFunctionProcessor.CODECS, LockFile.PATH, LockFile.ACCEPT})
public final class DistributedFunctionProcessor extends AbstractProcessor {
    /// The option with the names of [dev.hypha.spi.WireCodec] classes that are found in no other way, separated by
    /// commas.
    static final String CODECS = "hypha.codecs";

    private final Set<String> pending = new LinkedHashSet<>();
    private @Nullable Generation generation;

    /// Called by javac.
    public DistributedFunctionProcessor() {}

    @Override
    public SourceVersion getSupportedSourceVersion() {
        return SourceVersion.latestSupported();
    }

    @Override
    public synchronized void init(ProcessingEnvironment environment) {
        super.init(environment);
        generation = new Generation(environment);
    }

    /// Claims its annotations. Otherwise javac warns that no processor claims them, which fails strict builds.
    @SuppressWarnings("DoNotClaimAnnotations")
    @Override
    public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
        Generation current = Objects.requireNonNull(generation, "init comes first");
        if (!current.accepts(annotations, round)) {
            return true;
        }
        current.discover(round);
        for (Element each : round.getElementsAnnotatedWith(DistributedFunction.class)) {
            pending.add(FunctionModel.ownerOf(each).getQualifiedName().toString());
        }
        pending.removeIf(each -> current.generate(each, round.processingOver()));
        if (round.processingOver()) {
            current.finish();
        } else if (pending.isEmpty()) {
            current.generateListed();
        }
        return true;
    }
}
