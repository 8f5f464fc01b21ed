package dev.hypha.core.internal.reach;

import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicConstantDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes code as text for hashing, without what an edit elsewhere changes: offsets, and the compiler's numbers of
/// lambdas and anonymous classes. Those are named after the method that mentions them first. Not thread safe.
final class CodeText {
    private static final Pattern NUMBERED = Pattern.compile("L([^;<(]+\\$\\d[^;<]*)");

    private final Map<String, String> aliases = new HashMap<>();
    private final Map<String, Integer> counts = new HashMap<>();
    private String current = "";

    /// The same in all builds.
    String nameOf(MethodModel method) {
        // For one that no reached method has mentioned, such as a setup in `main`.
        current = "a lambda or anonymous class of "
                + ProgramClasses.ownerOf(method).replaceFirst("\\$.*", "") + "()";
        return member(
                ProgramClasses.ownerOf(method),
                method.methodName().stringValue(),
                method.methodType().stringValue());
    }

    String type(String name) {
        if (name.startsWith("[")) {
            return descriptor(name);
        }
        return NUMBERED.matcher("L" + name).matches() ? alias(name) : name;
    }

    private String member(String owner, String name, String descriptor) {
        return (name.startsWith("lambda$") ? alias(owner + "." + name) : type(owner) + "." + name)
                + descriptor(descriptor);
    }

    private String descriptor(String text) {
        return NUMBERED.matcher(text).replaceAll(found -> Matcher.quoteReplacement(alias(found.group(1))));
    }

    private String alias(String name) {
        return aliases.computeIfAbsent(name, _ -> current + "#" + counts.merge(current, 1, Integer::sum));
    }

    /// The supertypes, annotations and instance fields of a class.
    String shapeOf(ClassModel type) {
        StringBuilder text = new StringBuilder(annotationsOf(type)).append(descriptor(signatureOf(type, "")));
        Stream.concat(type.superclass().stream(), type.interfaces().stream())
                .forEach(each -> text.append(' ').append(type(each.asInternalName())));
        for (FieldModel field : type.fields()) {
            if (!field.flags().has(AccessFlag.STATIC) || field.flags().has(AccessFlag.ENUM)) {
                text.append('\n')
                        .append(field.flags().flagsMask())
                        .append(field.fieldName().stringValue())
                        .append(descriptor(signatureOf(field, field.fieldType().stringValue())))
                        .append(annotationsOf(field));
            }
        }
        return text.toString();
    }

    String of(MethodModel method) {
        current = nameOf(method);
        List<CodeElement> code = Invocation.codeOf(method);
        Map<Label, Integer> places = new HashMap<>(); // in instructions, because `ldc` grows with the constant pool
        int count = 0;
        for (CodeElement each : code) {
            if (each instanceof LabelTarget target) {
                places.put(target.label(), count);
            } else if (each instanceof Instruction) {
                count++;
            }
        }
        StringBuilder text =
                new StringBuilder(annotationsOf(method)).append(method.flags().has(AccessFlag.SYNCHRONIZED));
        for (CodeElement each : code) {
            if (each instanceof Instruction instruction) {
                text.append('\n')
                        .append(
                                each instanceof ConstantInstruction
                                        ? 0
                                        : instruction.opcode().bytecode())
                        .append(' ');
            }
            text.append(operands(each, places));
        }
        return text.toString();
    }

    private String operands(CodeElement element, Map<Label, Integer> places) {
        return switch (element) {
            case ConstantInstruction it -> constant(it.constantValue());
            case InvokeInstruction it ->
                member(
                        it.owner().asInternalName(),
                        it.name().stringValue(),
                        it.type().stringValue());
            case InvokeDynamicInstruction it ->
                it.name().stringValue()
                        + descriptor(it.type().stringValue())
                        + constant(it.bootstrapMethod())
                        + constants(it.bootstrapArgs());
            case FieldInstruction it ->
                member(
                        it.owner().asInternalName(),
                        it.name().stringValue(),
                        it.type().stringValue());
            case BranchInstruction it -> String.valueOf(places.get(it.target()));
            case TableSwitchInstruction it -> cases(it.cases(), places) + places.get(it.defaultTarget());
            case LookupSwitchInstruction it -> cases(it.cases(), places) + places.get(it.defaultTarget());
            case ExceptionCatch it ->
                " catch " + places.get(it.tryStart()) + " " + places.get(it.tryEnd()) + " " + places.get(it.handler())
                        + it.catchType()
                                .map(caught -> type(caught.asInternalName()))
                                .orElse("");
            case LoadInstruction it -> String.valueOf(it.slot());
            case StoreInstruction it -> String.valueOf(it.slot());
            case IncrementInstruction it -> it.slot() + " " + it.constant();
            case NewObjectInstruction it -> type(it.className().asInternalName());
            case TypeCheckInstruction it -> type(it.type().asInternalName());
            case NewPrimitiveArrayInstruction it -> it.typeKind().name();
            case NewReferenceArrayInstruction it -> type(it.componentType().asInternalName());
            case NewMultiArrayInstruction it -> type(it.arrayType().asInternalName()) + it.dimensions();
            default -> "";
        };
    }

    private static String cases(List<SwitchCase> cases, Map<Label, Integer> places) {
        return cases.stream()
                .map(each -> each.caseValue() + ":" + places.get(each.target()))
                .toList()
                .toString();
    }

    private String constants(List<ConstantDesc> values) {
        return values.stream().map(this::constant).toList().toString();
    }

    private String constant(ConstantDesc value) {
        return switch (value) {
            case DirectMethodHandleDesc it ->
                it.refKind() + member(Invocation.nameOf(it.owner()), it.methodName(), it.lookupDescriptor());
            case ClassDesc it -> descriptor(it.descriptorString());
            case MethodTypeDesc it -> descriptor(it.descriptorString());
            case DynamicConstantDesc<?> it -> it.constantName() + constants(it.bootstrapArgsList());
            case String it -> it.length() + ":" + it;
            default -> value.getClass().getSimpleName() + value;
        };
    }

    static String signatureOf(AttributedElement element, String erased) {
        return element.findAttribute(Attributes.signature())
                .map(found -> found.signature().stringValue())
                .orElse(erased);
    }

    /// Those that a library can see, with descriptors for all classes. Hypha's say only where and when a call runs.
    static String annotationsOf(AttributedElement element) {
        List<Annotation> all = new ArrayList<>();
        element.findAttribute(Attributes.runtimeVisibleAnnotations())
                .ifPresent(found -> all.addAll(found.annotations()));
        element.findAttribute(Attributes.runtimeVisibleParameterAnnotations())
                .ifPresent(found -> found.parameterAnnotations().forEach(all::addAll));
        return all.stream()
                        .map(CodeText::annotation)
                        .filter(text -> !text.startsWith("Ldev/hypha/"))
                        .collect(Collectors.joining())
                + element.findAttribute(Attributes.annotationDefault())
                        .map(found -> value(found.defaultValue()))
                        .orElse("");
    }

    private static String annotation(Annotation annotation) {
        return annotation.className().stringValue()
                + annotation.elements().stream()
                        .map(each -> each.name().stringValue() + "=" + value(each.value()))
                        .toList();
    }

    private static String value(AnnotationValue value) {
        return switch (value) {
            case AnnotationValue.OfAnnotation it -> annotation(it.annotation());
            case AnnotationValue.OfArray it ->
                it.values().stream().map(CodeText::value).toList().toString();
            case AnnotationValue.OfClass it -> it.className().stringValue();
            case AnnotationValue.OfEnum it -> it.constantName().stringValue();
            case AnnotationValue.OfConstant it -> "'" + it.resolvedValue() + "'";
        };
    }
}
