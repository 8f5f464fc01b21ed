package dev.hypha.simulation.rewriting;

import static dev.hypha.simulation.rewriting.Originals.describe;
import static java.lang.constant.ConstantDescs.CD_Map;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_Set;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;
import static java.lang.constant.ConstantDescs.INIT_NAME;

import dev.hypha.simulation.engine.Scheduler;
import dev.hypha.simulation.engine.Stalls;
import dev.hypha.simulation.standins.Chance;
import dev.hypha.simulation.standins.Monitors;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;

/// Copies the code of one method, with [Points], [Redirects] and simulated monitors.
final class CodeRewriter {
    private static final ClassDesc CHANCE = describe(Chance.class);
    private static final ClassDesc RANDOM = describe(Random.class);
    private static final ClassDesc SPLITTABLE_RANDOM = describe(SplittableRandom.class);
    private static final ClassDesc THREAD_LOCAL_RANDOM = describe(ThreadLocalRandom.class);

    private final MethodModel method;
    private final ClassModel owner;
    private final CodeBuilder out;
    private final Originals originals;
    private final Redirects redirects;
    private final boolean hasPoints;
    private int points;

    CodeRewriter(MethodModel method, CodeBuilder out, Originals originals, Redirects redirects) {
        this.method = method;
        this.owner = method.parent().orElseThrow();
        this.out = out;
        this.originals = originals;
        this.redirects = redirects;
        this.hasPoints = Points.areIn(owner.thisClass().asInternalName())
                && !method.methodName().equalsString(INIT_NAME);
    }

    void rewrite() {
        if (method.methodName().equalsString(CLASS_INIT_NAME)) {
            initializing(1);
            copyWithFinally(() -> initializing(-1));
        } else if (method.flags().has(AccessFlag.SYNCHRONIZED)) {
            point();
            ownMonitor("enter");
            copyWithFinally(() -> ownMonitor("exit"));
        } else {
            method.code().orElseThrow().forEach(this::copy);
        }
    }

    private void copyWithFinally(Runnable last) {
        Label start = out.newBoundLabel();
        for (CodeElement each : method.code().orElseThrow()) {
            if (each instanceof ReturnInstruction) {
                last.run();
            }
            copy(each);
        }
        Label end = out.newBoundLabel();
        last.run();
        out.athrow().exceptionCatchAll(start, end, end);
    }

    private void copy(CodeElement element) {
        switch (element) {
            case MonitorInstruction it when it.opcode() == Opcode.MONITOREXIT -> monitor("exit");
            case MonitorInstruction _ -> {
                point();
                monitor("enter");
            }
            case FieldInstruction it
            when hasPoints
                    && originals.isVolatile(
                            it.owner().asInternalName(), it.name().stringValue()) -> {
                point();
                out.with(it);
            }
            case NewObjectInstruction it -> out.new_(instantiated(it.className().asSymbol()));
            case InvokeInstruction it when it.name().equalsString(INIT_NAME) -> copyConstruction(it);
            case InvokeInstruction it when it.opcode() != Opcode.INVOKESPECIAL -> copyCall(it);
            case InvokeDynamicInstruction it
            when it.bootstrapMethod().methodName().equals("metafactory") -> copyMethodReference(it);
            default -> out.with(element);
        }
    }

    private ClassDesc instantiated(ClassDesc type) {
        return type.equals(owner.superclass().orElseThrow().asSymbol()) ? type : Redirects.ofClass(type);
    }

    private void copyConstruction(InvokeInstruction call) {
        ClassDesc type = call.owner().asSymbol();
        if ((type.equals(RANDOM) || type.equals(SPLITTABLE_RANDOM))
                && call.typeSymbol().parameterCount() == 0) {
            out.invokestatic(CHANCE, "seed", MethodTypeDesc.of(CD_long));
            out.invokespecial(type, INIT_NAME, MethodTypeDesc.of(CD_void, CD_long));
        } else {
            out.invokespecial(instantiated(type), INIT_NAME, call.typeSymbol());
        }
    }

    private void copyCall(InvokeInstruction call) {
        ClassDesc type = call.owner().asSymbol();
        String name = call.name().stringValue();
        if (hasPoints && Points.isBefore(call)) {
            point();
        }
        if (type.equals(THREAD_LOCAL_RANDOM) && name.equals("current")) {
            out.invokestatic(CHANCE, "random", MethodTypeDesc.of(RANDOM));
        } else if (type.equals(THREAD_LOCAL_RANDOM)) {
            out.invokevirtual(RANDOM, name, call.typeSymbol());
        } else if ((type.equals(CD_Map) || type.equals(CD_Set))
                && name.startsWith("of")
                && call.typeSymbol().parameterCount() > 0) {
            out.with(call).invokestatic(CHANCE, "ordered", MethodTypeDesc.of(type, type));
        } else {
            redirects
                    .ofMethod(type, name, call.typeSymbol())
                    .ifPresentOrElse(
                            it -> out.invokestatic(it.owner(), name, it.invocationType()), () -> out.with(call));
        }
    }

    private void copyMethodReference(InvokeDynamicInstruction site) {
        ConstantDesc[] arguments = site.bootstrapArgs().toArray(ConstantDesc[]::new);
        DirectMethodHandleDesc target = (DirectMethodHandleDesc) arguments[1];
        DirectMethodHandleDesc standIn = redirects
                .ofMethod(target.owner(), target.methodName(), MethodTypeDesc.ofDescriptor(target.lookupDescriptor()))
                .orElse(null);
        if (standIn == null) {
            out.with(site);
            return;
        }
        arguments[1] = standIn;
        MethodTypeDesc captured = site.typeSymbol();
        if (captured.parameterCount() > 0) { // a bound receiver must have exactly the type of its parameter
            captured = captured.changeParameterType(0, standIn.invocationType().parameterType(0));
        }
        out.invokedynamic(
                DynamicCallSiteDesc.of(site.bootstrapMethod(), site.name().stringValue(), captured, arguments));
    }

    /// Points are numbered, not named by their lines, so that a changed comment leaves all fingerprints as they are.
    private void point() {
        if (hasPoints) {
            String type = owner.thisClass().asSymbol().displayName();
            out.ldc(type).ldc(type + "." + method.methodName() + "#" + points++);
            out.invokestatic(describe(Stalls.class), "point", MethodTypeDesc.of(CD_void, CD_String, CD_String));
        }
    }

    private void ownMonitor(String verb) {
        if (method.flags().has(AccessFlag.STATIC)) {
            out.ldc(owner.thisClass());
        } else {
            out.aload(0);
        }
        monitor(verb);
    }

    private void monitor(String verb) {
        out.invokestatic(describe(Monitors.class), verb, MethodTypeDesc.of(CD_void, CD_Object));
    }

    private void initializing(int change) {
        out.loadConstant(change)
                .invokestatic(describe(Scheduler.class), "initializing", MethodTypeDesc.of(CD_void, CD_int));
    }
}
