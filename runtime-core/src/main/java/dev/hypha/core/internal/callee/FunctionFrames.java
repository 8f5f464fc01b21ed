package dev.hypha.core.internal.callee;

import dev.hypha.ThrowableData;
import java.util.ArrayList;
import java.util.List;

/// Removes the runtime's own frames from the stack of a function, so that a trace shows only the application.
///
/// @param invoker the class that calls functions
public record FunctionFrames(Class<?> invoker) {

    /// Removes the frames of the runtime from a throwable and its causes: the call of the function, and all
    /// frames outside it. Returns the throwable.
    public Throwable trimmed(Throwable thrown) {
        try {
            Throwable each = thrown;
            for (int depth = 0; each != null && depth < ThrowableData.CAUSE_DEPTH_MAX; depth++) {
                trim(each);
                each = each.getCause();
            }
        } catch (Throwable e) {
            return thrown; // these methods can be overridden; the frames then stay
        }
        return thrown;
    }

    private void trim(Throwable thrown) {
        StackTraceElement[] frames = thrown.getStackTrace();
        List<StackTraceElement> kept = ofFunction(frames);
        if (kept.size() < frames.length) {
            thrown.setStackTrace(kept.toArray(StackTraceElement[]::new));
        }
    }

    /// The frames up to the call of the function, or all of them if there is none.
    public List<StackTraceElement> ofFunction(StackTraceElement[] frames) {
        int end = frames.length;
        for (int i = 0; i < frames.length; i++) {
            if (frames[i].getClassName().equals(invoker.getName())) {
                end = i;
                break;
            }
        }
        List<StackTraceElement> kept = new ArrayList<>(List.of(frames).subList(0, end));
        while (end < frames.length && !kept.isEmpty() && isGenerated(kept.getLast())) {
            kept.removeLast();
        }
        return kept;
    }

    private static boolean isGenerated(StackTraceElement frame) {
        return frame.getClassName().contains("Calls$") && frame.getMethodName().matches("invoke(Here)?");
    }
}
