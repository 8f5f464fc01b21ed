package dev.hypha.processor;

import dev.hypha.annotations.OwnProcess;
import dev.hypha.spi.FunctionOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/// Checks an annotated method, and makes its model for the generators.
final class FunctionChecker {
    private static final Set<String> STAGES =
            Set.of("java.util.concurrent.CompletionStage", "java.util.concurrent.CompletableFuture");

    private final Elements elements;
    private final Types types;
    private final WireRules rules;

    FunctionChecker(Elements elements, Types types, WireRules rules) {
        this.elements = elements;
        this.types = types;
        this.rules = rules;
    }

    /// Reports all errors of a method.
    ///
    /// @param problems collects the errors
    /// @return the model, or empty if not even the factory of its calls could be written
    Optional<FunctionModel> check(ExecutableElement method, CompileErrors problems) {
        boolean callable = checkShape(method, problems);
        Declaration declaration = checkDeclaration(method, problems);
        Map<String, Long> needs = NeedsReader.read(method, declaration.name(), problems);
        FunctionOptions options = OptionsReader.read(method, problems);
        if (!callable) {
            return Optional.empty();
        }
        return checkTypes(method, declaration, problems)
                .map(signature -> new FunctionModel(
                        method,
                        declaration,
                        signature,
                        signature.traits(declaration, new Plainness(elements, types), new Immutability(types)),
                        needs,
                        options));
    }

    private boolean checkShape(ExecutableElement method, CompileErrors problems) {
        List<String> wrong = new ArrayList<>();
        Set<Modifier> modifiers = method.getModifiers();
        if (modifiers.contains(Modifier.PRIVATE)) {
            wrong.add("is private, so generated code cannot call it; make it package-private");
        }
        if (modifiers.contains(Modifier.ABSTRACT)) {
            wrong.add("is abstract; annotate the method that implements it");
        }
        if (!method.getTypeParameters().isEmpty()) {
            wrong.add("is generic: a node that receives a call cannot know the types for its type parameters;"
                    + " declare a function for each type that you need, and let them share a generic method");
        }
        TypeElement owner = FunctionModel.ownerOf(method);
        if (!rules.access().allows(owner, method)) {
            wrong.add("is in a private class, so generated code cannot call it; make the class package-private");
        }
        if (!modifiers.contains(Modifier.STATIC) && rules.refusals().isInner(owner)) {
            wrong.add("is an instance method of an inner class; make the class static, or a class of its own");
        }
        wrong.forEach(each -> problems.report(method, "function " + method.getSimpleName() + " " + each));
        return wrong.isEmpty();
    }

    private Declaration checkDeclaration(ExecutableElement method, CompileErrors problems) {
        Declaration declaration = Declaration.of(method, elements);
        if (declaration.version() < 1) {
            problems.report(
                    method,
                    "the version of function " + method.getSimpleName() + " must be at least 1, was "
                            + declaration.version());
        }
        if (declaration.name().chars().anyMatch(each -> Character.isWhitespace(each) || each == '(')) {
            problems.report(
                    method,
                    "the name of function " + method.getSimpleName() + " must not contain whitespace or '(', was '"
                            + declaration.name() + "'");
        }
        checkCheckpoint(method, declaration, problems);
        return declaration;
    }

    private static void checkCheckpoint(ExecutableElement method, Declaration declaration, CompileErrors problems) {
        if (declaration.checkpoint().isEmpty()) {
            return;
        }
        if (!declaration.idempotent()) {
            problems.report(
                    method,
                    "function " + method.getSimpleName() + " declares a checkpoint but is not idempotent, so no later"
                            + " attempt would ever get it; set idempotent = true if the steps after a checkpoint may"
                            + " run twice, or remove checkpoint");
        }
        if (declaration.checkpoint().get().getKind().isPrimitive()) {
            problems.report(
                    method,
                    "the checkpoint of function " + method.getSimpleName() + " is of the primitive type "
                            + declaration.checkpoint().get() + "; declare its wrapper class");
        }
    }

    private Optional<Signature> checkTypes(ExecutableElement method, Declaration declaration, CompileErrors problems) {
        TypeWalk walk = new TypeWalk(rules, problems, method);
        List<Parameter> parameters = new ArrayList<>();
        boolean takesFiles = false;
        boolean takesKept = false;
        for (VariableElement each : method.getParameters()) {
            parameters.add(new Parameter(each, each.asType()));
            walk.start(each.asType(), "parameter '" + each.getSimpleName() + "' of " + method.getSimpleName(), each);
            takesFiles |= walk.hasFiles();
            takesKept |= walk.hasKept();
        }
        Result result = result(method.getReturnType());
        if (!result.none()) {
            walk.start(result.type(), "the result of " + method.getSimpleName(), method);
        }
        boolean returnsFiles = !result.none() && walk.hasFiles();
        if (declaration.nonBlocking() && (takesFiles || returnsFiles)) {
            problems.report(
                    method,
                    "function " + method.getSimpleName() + " has a DataFile, and so waits for the disk; drop"
                            + " nonBlocking = true");
        }
        boolean returnsKept = !result.none() && walk.hasKept();
        if (takesKept || returnsKept) {
            checkUseOfKept(method, declaration, problems);
        }
        declaration
                .checkpoint()
                .ifPresent(type -> walk.startCheckpoint(type, "the checkpoint of " + method.getSimpleName(), method));
        String text = rules.text().signature(parameters, result);
        return walk.writable()
                ? Optional.of(new Signature(
                        parameters,
                        result,
                        text,
                        walk.applicationTypes(),
                        takesFiles,
                        returnsFiles,
                        takesKept,
                        returnsKept))
                : Optional.empty();
    }

    private static void checkUseOfKept(ExecutableElement method, Declaration declaration, CompileErrors problems) {
        String start = "function " + method.getSimpleName() + " has a Kept or a bucket, ";
        if (declaration.nonBlocking()) {
            problems.report(method, start + "and so waits for the disk or the network; drop nonBlocking = true");
        }
        if (FunctionModel.ownerOf(method).getAnnotation(OwnProcess.class) != null) {
            problems.report(
                    method,
                    start + "which a child process cannot reach; move it to a class without @OwnProcess, and call the"
                            + " child from there");
        }
    }

    /// The result of a method. If the method returns a stage, this is the type of the stage's value. `void` and
    /// `Void` are no result.
    private Result result(TypeMirror returned) {
        if (returned instanceof DeclaredType declared
                && STAGES.contains(qualifiedName(declared.asElement()))
                && declared.getTypeArguments().size() == 1) {
            return new Result(voidIfVoid(declared.getTypeArguments().getFirst()), true);
        }
        return new Result(voidIfVoid(returned), false);
    }

    private TypeMirror voidIfVoid(TypeMirror type) {
        return type instanceof DeclaredType declared
                        && qualifiedName(declared.asElement()).equals("java.lang.Void")
                ? types.getNoType(TypeKind.VOID)
                : type;
    }

    private static String qualifiedName(Element type) {
        return type instanceof TypeElement element ? element.getQualifiedName().toString() : "";
    }
}
