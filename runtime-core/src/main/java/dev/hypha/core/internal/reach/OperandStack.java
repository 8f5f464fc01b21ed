package dev.hypha.core.internal.reach;

import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.NopInstruction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The instructions that have made the top values of a method's stack. It follows jumps forward, as in `a ? b : c`,
/// and fields into local variables. Not thread safe.
final class OperandStack {
    private static final Instruction UNKNOWN = NopInstruction.of();

    private final Map<Label, List<Instruction>> atLabels = new HashMap<>();
    private final Map<Integer, Instruction> fieldsInLocals = new HashMap<>();

    /// The top is first.
    private List<Instruction> values = new ArrayList<>();

    private boolean fallsThrough = true;

    void push(Instruction maker) {
        values.addFirst(maker instanceof LoadInstruction load ? fieldsInLocals.getOrDefault(load.slot(), load) : maker);
    }

    /// Takes values, and returns them with the top last.
    List<Optional<Instruction>> pop(int count) {
        List<Optional<Instruction>> taken = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            taken.addFirst(values.isEmpty() ? Optional.empty() : Optional.of(values.removeFirst()));
        }
        return taken;
    }

    void duplicate() {
        values.addFirst(values.isEmpty() ? UNKNOWN : values.getFirst());
    }

    void store(int slot) {
        fieldsInLocals.put(
                slot,
                pop(1).getFirst().filter(FieldInstruction.class::isInstance).orElse(UNKNOWN));
    }

    void forget() {
        values.clear();
    }

    void jump(BranchInstruction branch) {
        String opcode = branch.opcode().name();
        fallsThrough = opcode.startsWith("IF");
        var _ = pop(opcode.startsWith("IF_") ? 2 : fallsThrough ? 1 : 0);
        atLabels.merge(branch.target(), new ArrayList<>(values), OperandStack::common);
    }

    void arrive(Label label) {
        List<Instruction> jumped = atLabels.getOrDefault(label, List.of());
        values = common(jumped, fallsThrough ? values : jumped);
        fallsThrough = true;
    }

    private static List<Instruction> common(List<Instruction> one, List<Instruction> other) {
        List<Instruction> both = new ArrayList<>();
        for (int i = 0; i < Math.min(one.size(), other.size()); i++) {
            both.add(one.get(i).equals(other.get(i)) ? one.get(i) : UNKNOWN);
        }
        return both;
    }
}
