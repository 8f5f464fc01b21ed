package dev.hypha.core.internal.reach;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// A call in a method, with the instructions that have made its operands, as far as an [OperandStack] shows them.
///
/// @param operands the receiver, if there is one, and then the arguments
record Invocation(String owner, String name, List<Optional<Instruction>> operands) {
    /// All calls of a method. A method reference is a call with the operands that it binds, and an
    /// assignment to a field or an element is a call of `set` without an owner.
    static List<Invocation> in(MethodModel method) {
        List<Invocation> calls = new ArrayList<>();
        OperandStack stack = new OperandStack();
        for (CodeElement each : codeOf(method)) {
            switch (each) {
                case InvokeInstruction call -> {
                    int count = call.typeSymbol().parameterCount() + (call.opcode() == Opcode.INVOKESTATIC ? 0 : 1);
                    calls.add(new Invocation(
                            call.owner().asInternalName(), call.name().stringValue(), replace(stack, count, call)));
                    if (call.type().stringValue().endsWith(")V")) {
                        stack.pop(1);
                    }
                }
                case InvokeDynamicInstruction call -> {
                    List<Optional<Instruction>> bound =
                            replace(stack, call.typeSymbol().parameterCount(), call);
                    for (ConstantDesc argument : call.bootstrapArgs()) {
                        if (argument instanceof DirectMethodHandleDesc target) {
                            calls.add(new Invocation(nameOf(target.owner()), target.methodName(), bound));
                        }
                    }
                }
                case Instruction store
                when store.opcode() == Opcode.PUTFIELD || store instanceof ArrayStoreInstruction -> {
                    calls.add(new Invocation(
                            "", "set", replace(stack, store instanceof FieldInstruction ? 2 : 3, store)));
                    stack.pop(1);
                }
                case Instruction copy when copy.opcode() == Opcode.DUP -> stack.duplicate();
                case Instruction drop when drop.opcode() == Opcode.POP -> stack.pop(1);
                case StoreInstruction store -> stack.store(store.slot());
                case BranchInstruction branch -> stack.jump(branch);
                case LabelTarget target -> stack.arrive(target.label());
                case Instruction other ->
                    operandsOf(other).ifPresentOrElse(count -> replace(stack, count, other), stack::forget);
                default -> {}
            }
        }
        return calls;
    }

    /// How many values an instruction takes, if it is known to leave one.
    private static OptionalInt operandsOf(Instruction instruction) {
        return switch (instruction.opcode()) {
            case GETSTATIC, NEW -> OptionalInt.of(0);
            case GETFIELD, CHECKCAST, INSTANCEOF, NEWARRAY, ANEWARRAY, ARRAYLENGTH, INEG, LNEG, FNEG, DNEG ->
                OptionalInt.of(1);
            default ->
                switch (instruction.opcode().kind()) {
                    case CONSTANT, LOAD -> OptionalInt.of(0);
                    case CONVERT -> OptionalInt.of(1);
                    case OPERATOR, ARRAY_LOAD -> OptionalInt.of(2);
                    default -> OptionalInt.empty();
                };
        };
    }

    private static List<Optional<Instruction>> replace(OperandStack stack, int count, Instruction result) {
        List<Optional<Instruction>> taken = stack.pop(count);
        stack.push(result);
        return taken;
    }

    static List<CodeElement> codeOf(MethodModel method) {
        return method.code().map(CodeModel::elementList).orElse(List.of());
    }

    static String nameOf(ClassDesc type) {
        String descriptor = type.descriptorString();
        return type.isClassOrInterface() ? descriptor.substring(1, descriptor.length() - 1) : descriptor;
    }

    Optional<Instruction> operand(int index) {
        return index < operands.size() ? operands.get(index) : Optional.empty();
    }

    /// An operand, if it is a constant string.
    Optional<String> constant(int index) {
        return operand(index).orElse(null) instanceof ConstantInstruction constant
                        && constant.constantValue() instanceof String text
                ? Optional.of(text)
                : Optional.empty();
    }
}
