package dev.hypha.simulation.rewriting;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import dev.hypha.simulation.standins.Chance;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.regex.Pattern;

/// Rewrites one class: its code by [CodeRewriter], a hash code that follows from the seed, and a reset of static state.
final class ClassRewriter {
    static final String RESET = "simulation$reset";

    /// The types of static fields that threads change.
    private static final Pattern STATE = Pattern.compile("Ljava/util/concurrent/(atomic/|locks/|Concurrent).*");

    private final ClassModel model;
    private final Originals originals;
    private final Redirects redirects;
    private final List<FieldModel> statics;

    ClassRewriter(ClassModel model, Originals originals, Redirects redirects) {
        this.model = model;
        this.originals = originals;
        this.redirects = redirects;
        this.statics = model.fields().stream()
                .filter(each -> each.flags().has(AccessFlag.STATIC)
                        && each.findAttribute(Attributes.constantValue()).isEmpty())
                .toList();
    }

    boolean hasStaticState() {
        boolean objectsChange =
                model.fields().stream().anyMatch(each -> each.flags().has(AccessFlag.VOLATILE));
        return statics.stream()
                .anyMatch(each -> STATE.matcher(each.fieldType().stringValue()).matches()
                        || (objectsChange
                                && each.fieldTypeSymbol()
                                        .equals(model.thisClass().asSymbol())));
    }

    byte[] rewrite() {
        ClassTransform members = this::copy;
        return originals.format().transformClass(model, members.andThen(ClassTransform.endHandler(this::addHashCode)));
    }

    private void copy(ClassBuilder type, ClassElement element) {
        switch (element) {
            case FieldModel field
            when statics.contains(field) && hasStaticState() ->
                type.withField(
                        field.fieldName(), field.fieldType(), field.flags().flagsMask() & ~ClassFile.ACC_FINAL);
            case MethodModel method -> copyMethod(type, method);
            default -> type.with(element);
        }
    }

    private void copyMethod(ClassBuilder type, MethodModel method) {
        type.transformMethod(method, (copy, part) -> {
            switch (part) {
                case AccessFlags flags -> copy.withFlags(flags.flagsMask() & ~ClassFile.ACC_SYNCHRONIZED);
                case CodeModel _ -> copy.withCode(out -> new CodeRewriter(method, out, originals, redirects).rewrite());
                default -> copy.with(part);
            }
        });
        if (method.methodName().equalsString(CLASS_INIT_NAME) && hasStaticState()) {
            type.withMethodBody(RESET, MTD_void, ClassFile.ACC_STATIC, out -> {
                statics.forEach(each -> clear(each, out));
                new CodeRewriter(method, out, originals, redirects).rewrite();
            });
        }
    }

    private void clear(FieldModel field, CodeBuilder out) {
        switch (TypeKind.from(field.fieldTypeSymbol())) {
            case REFERENCE -> out.aconst_null();
            case LONG -> out.lconst_0();
            case DOUBLE -> out.dconst_0();
            case FLOAT -> out.fconst_0();
            default -> out.iconst_0();
        }
        out.putstatic(model.thisClass().asSymbol(), field.fieldName().stringValue(), field.fieldTypeSymbol());
    }

    private void addHashCode(ClassBuilder type) {
        if (!model.flags().has(AccessFlag.INTERFACE)
                && model.superclass().orElseThrow().asSymbol().equals(CD_Object)
                && model.methods().stream().noneMatch(each -> each.methodName().equalsString("hashCode"))) {
            type.withMethodBody(
                    "hashCode",
                    MethodTypeDesc.of(CD_int),
                    ClassFile.ACC_PUBLIC,
                    out -> out.aload(0)
                            .invokestatic(
                                    Originals.describe(Chance.class),
                                    "identityHashCode",
                                    MethodTypeDesc.of(CD_int, CD_Object))
                            .ireturn());
        }
    }
}
