package dev.hypha.wasm.internal;

import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import run.endive.runtime.Instance;
import run.endive.runtime.InterpreterMachine;
import run.endive.runtime.MStack;
import run.endive.runtime.StackFrame;
import run.endive.wasm.types.FunctionBody;
import run.endive.wasm.types.FunctionType;

/// Endive's interpreter with a limit on the depth of calls. The JVM's own limit differs from run to run.
final class Interpreter extends InterpreterMachine {
    private static final int DEPTH_MAX = 1000;
    private static final int LOCALS_MAX = 1_000_000;

    private final Meter meter;
    private final List<Integer> failedFrames;
    private int depth;
    private int locals;

    /// @param failedFrames receives the functions that an exception leaves
    Interpreter(Instance instance, Meter meter, List<Integer> failedFrames) {
        super(instance);
        this.meter = meter;
        this.failedFrames = failedFrames;
    }

    static Guest.Stop tooDeep() {
        return Guest.Stop.atLimit("nests its calls too deeply; look for an endless recursion");
    }

    @Override
    protected long[] call(
            MStack stack,
            Instance instance,
            Deque<StackFrame> frames,
            int function,
            long[] arguments,
            Object[] references,
            FunctionType type,
            boolean popsResults) {
        @Nullable FunctionBody body = instance.function(function);
        int own = arguments.length + (body == null ? 0 : body.localTypes().size());
        depth++;
        locals += own;
        try {
            if (depth > DEPTH_MAX || locals > LOCALS_MAX) {
                throw tooDeep();
            }
            meter.pay(own);
            return super.call(stack, instance, frames, function, arguments, references, type, popsResults);
        } catch (RuntimeException e) {
            failedFrames.add(function);
            throw e;
        } finally {
            depth--;
            locals -= own;
        }
    }
}
