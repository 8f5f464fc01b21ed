package dev.hypha.wasm.internal;

import java.util.stream.Stream;
import run.endive.runtime.ExecutionListener;
import run.endive.runtime.MStack;
import run.endive.wasm.types.Instruction;
import run.endive.wasm.types.OpCode;

/// Counts the fuel of one call, and gives all NaNs that it computes the same bits. `docs/wasm.md` lists the prices,
/// which must not change: nodes of two releases have to agree on them.
final class Meter implements ExecutionListener {
    static final int HOST_CALL = 10;

    private static final int BYTES_OF_UNIT = 8;
    private static final int FLOAT_NAN = 0x7fc00000;
    private static final long DOUBLE_NAN = 0x7ff8000000000000L;

    private enum Effect {
        NONE,
        BYTES,
        ENTRIES,
        PAGES,
        TABLE_GROWTH,
        FLOAT,
        DOUBLE
    }

    private static final Effect[] EFFECTS =
            Stream.of(OpCode.values()).map(Meter::effectOf).toArray(Effect[]::new);

    private final long limit;
    private long used;
    private Effect last = Effect.NONE;

    /// @param limit 0 to count nothing
    Meter(long limit) {
        this.limit = limit;
    }

    private static Effect effectOf(OpCode opcode) {
        // The other instructions on floats only move bits, or give no NaN.
        if (opcode.name()
                .matches("F(32|64)_(ADD|SUB|MUL|DIV|SQRT|MIN|MAX|CEIL|FLOOR|TRUNC|NEAREST|DEMOTE.*|PROMOTE.*)")) {
            return opcode.name().startsWith("F32") ? Effect.FLOAT : Effect.DOUBLE;
        }
        return switch (opcode) {
            case MEMORY_COPY, MEMORY_FILL, MEMORY_INIT -> Effect.BYTES;
            case TABLE_COPY, TABLE_FILL, TABLE_INIT -> Effect.ENTRIES;
            case MEMORY_GROW -> Effect.PAGES;
            case TABLE_GROW -> Effect.TABLE_GROWTH;
            default -> Effect.NONE;
        };
    }

    long used() {
        return used;
    }

    void pay(long fuel) {
        if (limit == 0) {
            return;
        } else if (fuel > limit - used) {
            used = limit;
            throw Guest.Stop.atLimit("has used all its fuel; look for an endless loop, or deploy it with more --fuel");
        }
        used += fuel;
    }

    void payBytes(long bytes) {
        pay(bytes / BYTES_OF_UNIT);
    }

    /// Called before each instruction, so the result of the last one is on the stack.
    @Override
    @SuppressWarnings("EnumOrdinal") // a table is the quickest look-up, and this runs for each instruction
    public void onExecution(Instruction instruction, MStack stack) {
        if (last == Effect.FLOAT && Float.isNaN(Float.intBitsToFloat((int) stack.peek()))) {
            stack.array()[stack.size() - 1] = FLOAT_NAN;
        } else if (last == Effect.DOUBLE && Double.isNaN(Double.longBitsToDouble(stack.peek()))) {
            stack.array()[stack.size() - 1] = DOUBLE_NAN;
        }
        last = EFFECTS[instruction.opcode().ordinal()];
        pay(1);
        switch (last) {
            case BYTES -> payBytes(size(stack));
            case ENTRIES -> pay(size(stack));
            case PAGES -> payBytes(size(stack) * Limits.PAGE_BYTES);
            case TABLE_GROWTH -> pay(Limits.TABLE_ENTRIES / BYTES_OF_UNIT); // the table is copied
            case NONE, FLOAT, DOUBLE -> {}
        }
    }

    private static long size(MStack stack) {
        return Integer.toUnsignedLong((int) stack.peek());
    }
}
