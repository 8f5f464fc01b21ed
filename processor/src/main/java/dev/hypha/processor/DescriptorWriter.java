package dev.hypha.processor;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import com.palantir.javapoet.WildcardTypeName;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.FunctionOptions;
import dev.hypha.spi.FunctionTraits;
import dev.hypha.spi.ProcessClass;
import dev.hypha.spi.ProcessFunction;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import org.jspecify.annotations.NullUnmarked;

/// Writes the descriptor of one function: the code that invokes it, and that writes and reads its arguments and
/// result.
final class DescriptorWriter {
    /// The name of the nested record of arguments.
    static final String ARGUMENTS = "Arguments";

    /// The name of the only instance of that record, if the function has no parameters.
    static final String NO_ARGUMENTS = "NONE";

    private static final String UNCHECKED_REASON = "The types agree: they are part of the function's id.";

    private final TypeAccess access;
    private final FunctionModel function;
    private final Optional<ProcessModel> process;
    private final ClassName name;
    private final ClassName arguments;
    private final TypeName result;

    DescriptorWriter(FunctionModel function, ClassName name, TypeAccess access, Optional<ProcessModel> process) {
        this.process = process;
        this.access = access;
        this.function = function;
        this.name = name;
        this.arguments = name.nestedClass(ARGUMENTS);
        this.result = TypeNames.result(function.signature().result().type());
    }

    /// Writes the class.
    TypeSpec write() {
        ClassName base = ClassName.get(process.isPresent() ? ProcessFunction.class : FunctionDescriptor.class);
        TypeSpec.Builder descriptor = singleton(name)
                .addJavadoc("How [#$L] runs and crosses machines. Null is passed on as null.", function.methodName())
                .addAnnotation(NullUnmarked.class)
                .superclass(ParameterizedTypeName.get(base, arguments, result))
                .addMethod(constructor())
                .addMethod(invoke())
                .addMethod(writeArguments())
                .addMethod(readArguments())
                .addMethod(writeResult())
                .addMethod(readResult());
        if (process.isPresent()) {
            descriptor.addMethod(owner());
        } else if (!function.isStatic()) {
            descriptor.addMethod(receiverType());
        }
        function.declaration().checkpoint().ifPresent(type -> descriptor.addMethod(checkpointType(type)));
        return descriptor.addType(argumentsRecord()).build();
    }

    private MethodSpec constructor() {
        FunctionTraits traits = function.traits();
        return MethodSpec.constructorBuilder()
                .addModifiers(Modifier.PRIVATE)
                .addCode("super(\n$>$>")
                .addCode("0x$LL,\n", "%016x".formatted(function.id()))
                .addCode("$S,\n", function.declaration().name())
                .addCode("$S,\n", function.signature().text())
                .addCode("new $T(\n$>$>", FunctionTraits.class)
                .addCode("/* version= */ $L,\n", traits.version())
                .addCode("/* idempotent= */ $L,\n", traits.idempotent())
                .addCode("/* nonBlocking= */ $L,\n", traits.nonBlocking())
                .addCode("/* awaited= */ $L,\n", traits.awaited())
                .addCode("/* argumentsPlain= */ $L,\n", traits.argumentsPlain())
                .addCode("/* argumentsImmutable= */ $L,\n", traits.argumentsImmutable())
                .addCode("/* resultPlain= */ $L,\n", traits.resultPlain())
                .addCode("/* resultImmutable= */ $L)$<$<", traits.resultImmutable())
                .addCode("$L);\n$<$<", needsAndOptions())
                .build();
    }

    /// The last arguments of the constructor. Those that are not declared are left out, so that the code runs on
    /// earlier releases. With them it fails to load there, so they are never ignored.
    private CodeBlock needsAndOptions() {
        CodeBlock amounts =
                process.map(each -> each.addedTo(function.needs())).orElse(function.needs()).entrySet().stream()
                        .map(each -> CodeBlock.of("$S, $LL", each.getKey(), each.getValue()))
                        .collect(CodeBlock.joining(", "));
        CodeBlock needs = CodeBlock.of(",\n/* needs= */ $T.of($L)", Map.class, amounts);
        CodeBlock.Builder options = CodeBlock.builder();
        function.options()
                .timeLimit()
                .ifPresent(limit -> options.add(".withTimeLimit($T.parse($S))", Duration.class, limit));
        if (function.options().hasPooledThreads() && process.isEmpty()) {
            options.add(".withPooledThreads()");
        }
        if (function.signature().takesFiles()) {
            options.add(".withFileArguments()");
        }
        if (function.signature().returnsFiles()) {
            options.add(".withFileResult()");
        }
        if (function.signature().takesKept()) {
            options.add(".withKeptArguments()");
        }
        if (function.signature().returnsKept()) {
            options.add(".withKeptResult()");
        }
        if (options.isEmpty() && process.isEmpty()) {
            return amounts.isEmpty() ? amounts : needs;
        }
        return CodeBlock.of("$L,\n$T.DEFAULT$L", needs, FunctionOptions.class, options.build());
    }

    private MethodSpec invoke() {
        String given = variable("arguments");
        String receiver = variable("receiver");
        String target = variable("target");
        MethodSpec.Builder invoke = overriding(process.isPresent() ? "invokeHere" : "invoke")
                .returns(Object.class)
                .addParameter(arguments, given)
                .addParameter(Object.class, receiver);
        invoke.addExceptions(thrown());
        CodeBlock values = CodeList.of(
                parameters().stream().map(each -> argument(given, each)).toList());
        CodeBlock on = CodeBlock.of("$T", ClassName.get(function.owner()));
        if (!function.isStatic()) {
            on = CodeBlock.of("$N", target);
            invoke.addStatement(
                    "$T $N = ($T) $T.requireNonNull($N, $S)",
                    receiver(),
                    target,
                    receiver(),
                    Objects.class,
                    receiver,
                    "receiver");
        }
        return returnsVoid()
                ? invoke.addCode("$L.$N($L);\n", on, function.methodName(), values)
                        .addStatement("return null")
                        .build()
                : invoke.addCode("return $L.$N($L);\n", on, function.methodName(), values)
                        .build();
    }

    /// The name of a variable in the invocation. It must not hide the class of the function or its package.
    private String variable(String name) {
        ClassName owner = ClassName.get(function.owner());
        boolean hides = owner.topLevelClassName().simpleName().equals(name)
                || owner.packageName().equals(name)
                || owner.packageName().startsWith(name + ".");
        return hides ? name + "_" : name;
    }

    private List<TypeName> thrown() {
        List<? extends TypeMirror> thrown = function.method().getThrownTypes();
        boolean named = thrown.stream()
                .allMatch(each -> each instanceof DeclaredType declared
                        && access.allows((TypeElement) declared.asElement(), function.owner()));
        return named ? thrown.stream().map(TypeNames::plain).toList() : List.of(ClassName.get(Throwable.class));
    }

    private boolean returnsVoid() {
        return function.method().getReturnType().getKind() == TypeKind.VOID;
    }

    /// The receiver's type, with a wildcard for each type parameter.
    private TypeName receiver() {
        TypeElement owner = function.owner();
        TypeName[] wildcards = owner.getTypeParameters().stream()
                .map(each -> WildcardTypeName.subtypeOf(Object.class))
                .toArray(TypeName[]::new);
        return wildcards.length == 0
                ? ClassName.get(owner)
                : ParameterizedTypeName.get(ClassName.get(owner), wildcards);
    }

    private MethodSpec owner() {
        return overriding("owner")
                .returns(ProcessClass.class)
                .addStatement("return $T.INSTANCE", name.peerClass(ProcessWriter.NAME))
                .build();
    }

    private MethodSpec receiverType() {
        return overriding("receiverType")
                .returns(
                        ParameterizedTypeName.get(ClassName.get(Class.class), WildcardTypeName.subtypeOf(Object.class)))
                .addStatement("return $T.class", ClassName.get(function.owner()))
                .build();
    }

    private MethodSpec checkpointType(TypeMirror type) {
        return overriding("checkpointType")
                .returns(
                        ParameterizedTypeName.get(ClassName.get(Class.class), WildcardTypeName.subtypeOf(Object.class)))
                .addStatement("return $T.class", TypeNames.plain(type))
                .build();
    }

    private MethodSpec writeArguments() {
        MethodSpec.Builder write = overriding("writeArguments")
                .addParameter(arguments, "arguments")
                .addParameter(WireWriter.class, "out");
        parameters().forEach(each -> write.addCode(Encoding.of(each.type()).write(argument("arguments", each))));
        return write.build();
    }

    private MethodSpec readArguments() {
        MethodSpec.Builder read =
                overriding("readArguments").addParameter(WireReader.class, "in").returns(arguments);
        if (parameters().isEmpty()) {
            return read.addStatement("return $T.$L", arguments, NO_ARGUMENTS).build();
        }
        if (parameters().stream().anyMatch(each -> Encoding.of(each.type()).unchecked())) {
            suppressUnchecked(read);
        }
        CodeBlock values = CodeList.of(parameters().stream()
                .map(each -> Encoding.of(each.type()).read())
                .toList());
        return read.addCode("return new $T($L);\n", arguments, values).build();
    }

    private MethodSpec writeResult() {
        MethodSpec.Builder write =
                overriding("writeResult").addParameter(result, "result").addParameter(WireWriter.class, "out");
        if (!function.signature().result().none()) {
            write.addCode(Encoding.of(function.signature().result().type()).write(CodeBlock.of("result")));
        }
        return write.build();
    }

    private MethodSpec readResult() {
        MethodSpec.Builder read =
                overriding("readResult").addParameter(WireReader.class, "in").returns(result);
        if (function.signature().result().none()) {
            return read.addStatement("return null").build();
        }
        Encoding encoding = Encoding.of(function.signature().result().type());
        if (encoding.unchecked()) {
            suppressUnchecked(read);
        }
        return read.addStatement("return $L", encoding.read()).build();
    }

    private TypeSpec argumentsRecord() {
        MethodSpec.Builder constructor = MethodSpec.constructorBuilder();
        parameters()
                .forEach(each ->
                        constructor.addParameter(ParameterSpec.builder(TypeNames.plain(each.type()), each.component())
                                .build()));
        TypeSpec.Builder type = TypeSpec.recordBuilder(arguments).recordConstructor(constructor.build());
        if (parameters().isEmpty()) {
            type.addField(FieldSpec.builder(arguments, NO_ARGUMENTS, Modifier.STATIC, Modifier.FINAL)
                    .initializer("new $T()", arguments)
                    .build());
        }
        if (parameters().stream().anyMatch(each -> TypeNames.plain(each.type()) instanceof ArrayTypeName)) {
            type.addAnnotation(Suppress.warning("ArrayRecordComponent"));
        }
        return type.build();
    }

    private List<Parameter> parameters() {
        return function.signature().parameters();
    }

    private static CodeBlock argument(String arguments, Parameter parameter) {
        return CodeBlock.of("$N.$N()", arguments, parameter.component());
    }

    private static void suppressUnchecked(MethodSpec.Builder method) {
        method.addAnnotation(Suppress.warning("unchecked")).addComment(UNCHECKED_REASON);
    }

    /// Begins a nested class whose only object is `INSTANCE`.
    static TypeSpec.Builder singleton(ClassName name) {
        return TypeSpec.classBuilder(name)
                .addModifiers(Modifier.STATIC, Modifier.FINAL)
                .addField(FieldSpec.builder(name, "INSTANCE", Modifier.STATIC, Modifier.FINAL)
                        .initializer("new $T()", name)
                        .build());
    }

    static MethodSpec.Builder overriding(String method) {
        return MethodSpec.methodBuilder(method).addAnnotation(Override.class).addModifiers(Modifier.PUBLIC);
    }
}
