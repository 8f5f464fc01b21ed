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
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.FilerException;
import javax.annotation.processing.Generated;
import javax.annotation.processing.RoundEnvironment;
import javax.annotation.processing.SupportedAnnotationTypes;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/// Writes the columns of the events of streams: a record `View` with `@Event` gets a class `ViewColumns`, with a
/// constant for each field.
@SupportedAnnotationTypes("dev.hypha.stream.Event")
public final class EventProcessor extends AbstractProcessor {
    private static final ClassName COLUMN = ClassName.get("dev.hypha.stream", "Column");
    private static final ClassName DATA_TYPE = ClassName.get("dev.hypha.stream", "DataType");
    private static final Map<TypeName, String> SPECIAL = Map.of(
            TypeName.LONG,
            "OfLong",
            TypeName.INT,
            "OfLong",
            TypeName.DOUBLE,
            "OfDouble",
            ClassName.get(Instant.class),
            "OfTime");

    /// For the compiler.
    public EventProcessor() {}

    @Override
    public SourceVersion getSupportedSourceVersion() {
        return SourceVersion.latestSupported();
    }

    @Override
    @SuppressWarnings("DoNotClaimAnnotations") // it is ours, and -Xlint:processing warns about unclaimed ones
    public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
        annotations.forEach(annotation -> ElementFilter.typesIn(round.getElementsAnnotatedWith(annotation))
                .forEach(this::generate));
        return true;
    }

    private void generate(TypeElement event) {
        String name = event.getSimpleName() + "Columns";
        if (event.getKind() != ElementKind.RECORD
                || !event.getTypeParameters().isEmpty()
                || event.getModifiers().contains(Modifier.PRIVATE)) {
            refuse(
                    event,
                    "@Event needs a record that is not private and has no type parameters, and " + event.getSimpleName()
                            + " is not one");
            return;
        }
        TypeSpec.Builder columns = TypeSpec.classBuilder(name)
                .addJavadoc("The columns of [$T]. Generated; do not edit.\n", event)
                .addAnnotation(AnnotationSpec.builder(Generated.class)
                        .addMember("value", "$S", getClass().getName())
                        .build())
                .addModifiers(Modifier.FINAL)
                .addMethod(MethodSpec.constructorBuilder()
                        .addModifiers(Modifier.PRIVATE)
                        .build());
        if (event.getModifiers().contains(Modifier.PUBLIC)) {
            columns.addModifiers(Modifier.PUBLIC);
        }
        event.getRecordComponents().forEach(field -> columns.addField(column(ClassName.get(event), field)));
        try {
            new SourceFile(processingEnv.getElementUtils(), processingEnv.getFiler()).write(columns.build(), event);
        } catch (FilerException e) {
            refuse(event, "this package already has a class " + name + "; rename it, or the event");
        }
    }

    private static FieldSpec column(ClassName event, RecordComponentElement field) {
        String name = field.getSimpleName().toString();
        TypeName type = TypeName.get(field.asType());
        String special = SPECIAL.get(type);
        ParameterizedTypeName column = special == null
                ? ParameterizedTypeName.get(COLUMN, event, type.box())
                : ParameterizedTypeName.get(COLUMN.nestedClass(special), event);
        return FieldSpec.builder(
                        column,
                        name.replaceAll("(?<=[a-z0-9])(?=[A-Z])", "_").toUpperCase(Locale.ROOT),
                        Modifier.PUBLIC,
                        Modifier.STATIC,
                        Modifier.FINAL)
                .addJavadoc("The field `$L`.\n", name)
                .initializer(
                        "new $T<>($S, $L$T::$L)",
                        column.rawType(),
                        name,
                        special == null ? CodeBlock.of("$L, ", dataType(type.box())) : "",
                        event,
                        name)
                .build();
    }

    private static CodeBlock dataType(TypeName type) {
        return switch (type) {
            case ParameterizedTypeName generic ->
                CodeBlock.of(
                        "$T.of($T.class, $L)",
                        DATA_TYPE,
                        generic.rawType(),
                        generic.typeArguments().stream()
                                .map(EventProcessor::dataType)
                                .collect(CodeBlock.joining(", ")));
            case WildcardTypeName wildcard -> dataType(wildcard.upperBounds().getFirst());
            default -> CodeBlock.of("$T.of($T.class)", DATA_TYPE, type);
        };
    }

    private void refuse(Element event, String message) {
        processingEnv.getMessager().printError("HYP-STREAM-001 " + message, event);
    }
}
