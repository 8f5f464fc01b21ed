package dev.hypha.processor;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.hypha.spi.Catalogue;
import dev.hypha.spi.ProcessClass;
import java.util.List;
import java.util.Map;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;

/// Writes the [ProcessClass] that the functions of a class share.
record ProcessWriter(ClassModel model, ProcessModel process) {
    /// Its name within the `*Calls` class. The launcher looks for it in jars, to leave memory for children.
    static final String NAME = "InOwnProcess";

    static final TypeName SETTINGS = ParameterizedTypeName.get(Map.class, String.class, String.class);

    TypeSpec write() {
        ClassName name = model.generated(CallsWriter.SUFFIX).nestedClass(NAME);
        TypeSpec.Builder type = DescriptorWriter.singleton(name)
                .addJavadoc("The child processes of [$T].", ClassName.get(model.owner()))
                .superclass(ProcessClass.class)
                .addMethod(constructor())
                .addMethod(DescriptorWriter.overriding("catalogue")
                        .returns(Catalogue.class)
                        .addStatement("return new $T()", model.catalogue())
                        .build());
        process.constructor().map(this::newReceiver).ifPresent(type::addMethod);
        if (process.children() != Integer.MAX_VALUE) {
            type.addMethod(getter("childrenMax", TypeName.INT, CodeBlock.of("$L", process.children())));
        }
        if (!process.environment().isEmpty()) {
            type.addMethod(getter(
                    "environment", ParameterizedTypeName.get(List.class, String.class), listOf(process.environment())));
        }
        if (process.limitsThreads()) {
            type.addMethod(getter("limitsThreads", TypeName.BOOLEAN, CodeBlock.of("true")));
        }
        return type.build();
    }

    private static MethodSpec getter(String name, TypeName type, CodeBlock value) {
        return DescriptorWriter.overriding(name)
                .returns(type)
                .addStatement("return $L", value)
                .build();
    }

    private static CodeBlock listOf(List<String> texts) {
        return CodeBlock.of(
                "$T.of($L)",
                List.class,
                texts.stream().map(each -> CodeBlock.of("$S", each)).collect(CodeBlock.joining(", ")));
    }

    private MethodSpec constructor() {
        return MethodSpec.constructorBuilder()
                .addModifiers(Modifier.PRIVATE)
                .addStatement(
                        "super($S, /* memoryBytes= */ $LL, /* callsMax= */ $L, $L)",
                        process.name(),
                        process.memoryBytes(),
                        process.calls(),
                        listOf(process.javaOptions()))
                .build();
    }

    private MethodSpec newReceiver(ExecutableElement constructor) {
        return DescriptorWriter.overriding("newReceiver")
                .returns(Object.class)
                .addParameter(SETTINGS, "settings")
                .addException(Throwable.class)
                .addStatement(
                        "return new $T$L($L)",
                        ClassName.get(model.owner()),
                        model.owner().getTypeParameters().isEmpty() ? "" : "<>",
                        constructor.getParameters().isEmpty() ? "" : "settings")
                .build();
    }
}
