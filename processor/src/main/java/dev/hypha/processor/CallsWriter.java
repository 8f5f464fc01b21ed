package dev.hypha.processor;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import com.palantir.javapoet.WildcardTypeName;
import dev.hypha.Call;
import dev.hypha.spi.FunctionDescriptor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.annotation.processing.Generated;
import javax.lang.model.element.Modifier;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/// Writes the `*Calls` class: a factory, a constant and a descriptor for each function.
final class CallsWriter {
    /// The suffix of the names of these classes.
    static final String SUFFIX = "Calls";

    private static final Set<String> OF_OBJECT = Set.of("clone", "finalize", "hashCode", "toString");

    private final Elements elements;
    private final Types types;
    private final TypeAccess access;
    private final Deprecations deprecations;
    private final ClassModel model;
    private final Optional<ProcessModel> process;
    private final ClassName name;
    private final Map<FunctionModel, ClassName> descriptors = new LinkedHashMap<>();
    private final Map<FunctionModel, String> constants = new LinkedHashMap<>();

    CallsWriter(Elements elements, Types types, ClassModel model, Optional<ProcessModel> process) {
        this.elements = elements;
        this.types = types;
        this.access = new TypeAccess(elements);
        this.deprecations = new Deprecations(elements);
        this.model = model;
        this.process = process;
        this.name = model.generated(SUFFIX);
        Set<String> variables = model.functions().stream()
                .flatMap(each -> each.signature().parameters().stream())
                .map(Parameter::name)
                .collect(Collectors.toSet());
        GeneratedNames names = new GeneratedNames(
                variables, model.namesInInvocations(), name.simpleName(), DescriptorWriter.ARGUMENTS);
        process.ifPresent(_ -> names.reserve(ProcessWriter.NAME));
        for (FunctionModel each : model.functions()) {
            String chosen = names.next(each.methodName());
            constants.put(each, GeneratedNames.constant(chosen));
            // A class of the unnamed package has no longer name, by which it could be reached if it were hidden.
            boolean hides = model.usesUnnamed(chosen);
            descriptors.put(each, name.nestedClass(hides ? chosen + "_" : chosen));
        }
    }

    /// Writes the class.
    TypeSpec write() {
        TypeSpec.Builder calls = TypeSpec.classBuilder(name)
                .addJavadoc("Calls to [$T]. Generated; do not edit.", ClassName.get(model.owner()))
                .addAnnotations(generated(elements))
                .addAnnotations(NullMarking.of(model.owner()))
                .addAnnotations(Suppress.warnings(warnings()))
                .addModifiers(Modifier.FINAL)
                .addMethod(MethodSpec.constructorBuilder()
                        .addModifiers(Modifier.PRIVATE)
                        .build());
        if (model.isPublic()) {
            calls.addModifiers(Modifier.PUBLIC);
        }
        descriptors.forEach((function, descriptor) -> {
            calls.addField(constant(function, descriptor));
            calls.addMethod(factory(function, descriptor));
            calls.addType(new DescriptorWriter(function, descriptor, access, process).write());
        });
        process.ifPresent(each -> calls.addType(new ProcessWriter(model, each).write()));
        return calls.build();
    }

    /// The qualified names of the constants with the descriptors.
    List<CodeBlock> constants() {
        return constants.values().stream()
                .map(each -> CodeBlock.of("$T.$L", name, each))
                .toList();
    }

    /// The annotation for generated code; none in a module that does not read `java.compiler`, which has the
    /// annotation.
    static List<AnnotationSpec> generated(Elements elements) {
        return elements.getTypeElement(Generated.class.getName()) == null
                ? List.of()
                : List.of(AnnotationSpec.builder(Generated.class)
                        .addMember("value", "$S", DistributedFunctionProcessor.class.getName())
                        .build());
    }

    private List<String> warnings() {
        List<String> warnings = new ArrayList<>(deprecations.of(model));
        if (descriptors.size() > 1) {
            warnings.add("SameNameButDifferent"); // each descriptor has its own Arguments
        }
        return warnings;
    }

    private FieldSpec constant(FunctionModel function, ClassName descriptor) {
        TypeName type = ParameterizedTypeName.get(
                ClassName.get(FunctionDescriptor.class),
                WildcardTypeName.subtypeOf(Object.class),
                TypeNames.result(function.signature().result().type()));
        return FieldSpec.builder(type, constants.get(function))
                .addJavadoc("The function of [#$L].", function.methodName())
                .addModifiers(Modifier.PUBLIC, Modifier.STATIC, Modifier.FINAL)
                .initializer("$T.INSTANCE", descriptor)
                .build();
    }

    private MethodSpec factory(FunctionModel function, ClassName descriptor) {
        Signature signature = function.signature();
        MethodSpec.Builder factory = MethodSpec.methodBuilder(factoryName(function))
                .addJavadoc("A call, to be spawned.\n\n@see $L", reference(function))
                .addModifiers(Modifier.PUBLIC, Modifier.STATIC)
                .varargs(function.method().isVarArgs())
                .returns(ParameterizedTypeName.get(
                        ClassName.get(Call.class),
                        TypeNames.result(signature.result().type())));
        Set<String> meant = meantInFactories();
        signature
                .parameters()
                .forEach(each -> factory.addParameter(TypeNames.declared(each.type()), each.nameBut(meant)));
        if (function.method().isVarArgs()
                && heapPollution(signature.parameters().getLast().type())) {
            factory.addAnnotation(SafeVarargs.class).addAnnotation(Suppress.warning("varargs"));
        }
        if (deprecations.isDeprecated(function.method())) {
            factory.addAnnotation(Deprecated.class);
        }
        ClassName arguments = descriptor.nestedClass(DescriptorWriter.ARGUMENTS);
        CodeBlock value = signature.parameters().isEmpty()
                ? CodeBlock.of("$T.$L", arguments, DescriptorWriter.NO_ARGUMENTS)
                : CodeBlock.of(
                        "new $T($L)",
                        arguments,
                        CodeList.of(signature.parameters().stream()
                                .map(each -> CodeBlock.of("$N", each.nameBut(meant)))
                                .toList()));
        return factory.addCode("return $T.of($T.INSTANCE, $L);\n", Call.class, descriptor, value)
                .build();
    }

    /// The first parts of the names in a factory's code. No parameter may have such a name.
    private Set<String> meantInFactories() {
        String call = Call.class.getName();
        return Set.of(Call.class.getSimpleName(), call.substring(0, call.indexOf('.')));
    }

    /// The name of the factory: the method's name, changed if it is that of a method of `Object`, which a static
    /// method cannot have.
    private static String factoryName(FunctionModel function) {
        boolean inherited = function.method().getParameters().isEmpty() && OF_OBJECT.contains(function.methodName());
        return inherited ? function.methodName() + "_" : function.methodName();
    }

    private CodeBlock reference(FunctionModel function) {
        CodeBlock parameters = function.method().getParameters().stream()
                .map(each -> CodeBlock.of("$T", TypeName.get(types.erasure(each.asType()))))
                .collect(CodeBlock.joining(", "));
        return CodeBlock.of("$T#$L($L)", ClassName.get(model.owner()), function.methodName(), parameters);
    }

    private static boolean heapPollution(TypeMirror varargs) {
        return varargs instanceof ArrayType array
                && array.getComponentType() instanceof DeclaredType element
                && !element.getTypeArguments().isEmpty();
    }
}
