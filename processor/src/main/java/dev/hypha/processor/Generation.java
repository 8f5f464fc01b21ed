package dev.hypha.processor;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeSpec;
import dev.hypha.annotations.DistributedFunction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.annotation.processing.Filer;
import javax.annotation.processing.FilerException;
import javax.annotation.processing.Messager;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;
import javax.tools.Diagnostic;
import javax.tools.StandardLocation;

/// One compilation. It takes classes with functions one by one, and writes sources, the index and errors.
final class Generation {
    private final Elements elements;
    private final Types types;
    private final Filer filer;
    private final Messager messager;
    private final Codecs codecs;
    private final WireRules rules;
    private final TypeCatalogues typeCatalogues;
    private final FunctionChecker checker;
    private final FunctionIds ids = new FunctionIds(FunctionModel::id);
    private final IndexWriter index;
    private final Optional<LockFile> lock;
    private final List<FunctionModel> functions = new ArrayList<>();
    private boolean failed;

    Generation(ProcessingEnvironment environment) {
        elements = environment.getElementUtils();
        types = environment.getTypeUtils();
        filer = environment.getFiler();
        messager = environment.getMessager();
        codecs = new Codecs(elements, types);
        rules = WireRules.of(elements, types, codecs);
        typeCatalogues = new TypeCatalogues(rules);
        checker = new FunctionChecker(elements, types, rules);
        lock = LockFile.of(environment.getOptions());
        index = new IndexWriter(filer, elements);
        discoverCodecs(environment.getOptions().getOrDefault(DistributedFunctionProcessor.CODECS, ""));
    }

    private void discoverCodecs(String option) {
        CompileErrors problems = new CompileErrors();
        ServiceFile.read(filer, StandardLocation.CLASS_PATH, Codecs.SERVICE).forEach(codecs::discoverNamed);
        ServiceFile.read(filer, StandardLocation.CLASS_OUTPUT, Codecs.SERVICE).forEach(codecs::discoverNamed);
        for (String each : option.split(",", -1)) {
            if (!each.isBlank() && !codecs.discoverNamed(each.strip())) {
                problems.report("the processor option " + DistributedFunctionProcessor.CODECS + " names " + each.strip()
                        + ", which is not a class that implements WireCodec");
            }
        }
        print(problems);
    }

    /// Whether code can be generated for the classes of a round. If not, it reports why.
    ///
    /// @param annotations those that occur in it. The class path may be too old to have the others
    boolean accepts(Set<? extends TypeElement> annotations, RoundEnvironment round) {
        Set<? extends Element> annotated = round.getElementsAnnotatedWithAny(annotations.stream()
                .filter(each -> each.toString().startsWith(DistributedFunction.class.getPackageName()))
                .toArray(TypeElement[]::new));
        CompileErrors problems = new CompileErrors();
        CompactFiles.check(annotated, elements, problems);
        ProcessModel.checkUses(annotated, problems);
        print(problems);
        return !problems.any();
    }

    /// Notes the codecs and the listed types among the classes of a round.
    void discover(RoundEnvironment round) {
        codecs.discover(round.getRootElements());
        rules.listed().discover(round.getRootElements());
    }

    /// Checks a class, and generates its sources.
    ///
    /// @param className a class with functions
    /// @param lastRound whether this is the last round, in which nothing can be generated
    /// @return false if the class uses types that do not exist yet, and may exist in the next round
    boolean generate(String className, boolean lastRound) {
        TypeElement owner = Objects.requireNonNull(elements.getTypeElement(className), className);
        CompileErrors problems = new CompileErrors();
        List<FunctionModel> declared = ElementFilter.methodsIn(owner.getEnclosedElements()).stream()
                .filter(each -> each.getAnnotation(DistributedFunction.class) != null)
                .map(each -> checker.check(each, problems))
                .flatMap(Optional::stream)
                .toList();
        if (problems.incomplete() && !lastRound) {
            return false;
        }
        declared.forEach(each -> ids.add(each, problems));
        functions.addAll(declared);
        if (!problems.incomplete()) {
            write(new ClassModel(owner, declared, Map.of()), problems);
        }
        print(problems);
        return true;
    }

    /// Generates the catalogues of listed types, after those of the functions.
    void generateListed() {
        CompileErrors problems = new CompileErrors();
        Set<String> reached = functions.stream()
                .flatMap(each -> each.signature().applicationTypes().keySet().stream())
                .collect(Collectors.toSet());
        typeCatalogues.next(reached, problems).forEach(each -> writeCatalogue(each, List.of(), problems));
        print(problems);
    }

    /// Writes the files that belong to the whole compilation.
    void finish() {
        if (failed) {
            return;
        }
        CompileErrors problems = new CompileErrors();
        LockCheck check = new LockCheck(elements, types, rules, functions, problems);
        boolean partial = index.kept().stream().anyMatch(each -> !each.endsWith(CatalogueWriter.TYPES_SUFFIX));
        lock.ifPresent(each -> each.update(check, partial, problems));
        print(problems);
        index.write();
        ModuleCheck.notes(elements, index.names()).forEach(each -> messager.printMessage(Diagnostic.Kind.NOTE, each));
    }

    private void print(CompileErrors problems) {
        problems.print(messager);
        failed |= problems.any();
    }

    /// Also writes classes with errors. Otherwise the errors would be lost among those about missing classes.
    private void write(ClassModel model, CompileErrors problems) {
        CallsWriter calls = new CallsWriter(
                elements, types, model, ProcessModel.read(model.owner(), model.functions(), elements, problems));
        write(calls.write(), model.owner(), problems);
        writeCatalogue(model, calls.constants(), problems);
    }

    private void writeCatalogue(ClassModel model, List<CodeBlock> descriptors, CompileErrors problems) {
        CatalogueWriter catalogue =
                new CatalogueWriter(elements, model, new Deprecations(elements).of(model), descriptors);
        write(catalogue.write(), model.owner(), problems);
        index.add(model);
    }

    private void write(TypeSpec type, TypeElement owner, CompileErrors problems) {
        try {
            new SourceFile(elements, filer).write(type, owner);
        } catch (FilerException e) {
            problems.report(
                    owner,
                    "the class " + type.name() + ", to be generated for " + owner.getSimpleName()
                            + ", already exists; rename one of the two");
        }
    }
}
