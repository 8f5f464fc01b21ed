package dev.hypha.processes.internal.node;

import dev.hypha.core.internal.children.ChildProcess;
import dev.hypha.processes.ProcessEndedException;
import dev.hypha.processes.ProcessEndedException.Reason;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.ProcessClass;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Why a child has died, and where its function was. The exit code alone does not tell: a crash gives 1, as
/// `System.exit(1)` does.
///
/// @param detail such as `it crashed with SIGSEGV`
record Death(Reason reason, String detail, List<StackTraceElement> stack) {
    /// A process that a signal has ended has this code, plus the number of the signal.
    private static final int SIGNALLED = 128;

    private static final Map<Integer, String> FAULTS =
            Map.of(4, "SIGILL", 5, "SIGTRAP", 6, "SIGABRT", 7, "SIGBUS", 8, "SIGFPE", 11, "SIGSEGV");
    private static final Map<Integer, String> KILLS = Map.of(1, "SIGHUP", 2, "SIGINT", 9, "SIGKILL", 15, "SIGTERM");

    static Death of(
            ChildProcess child, Optional<CrashReport> crash, boolean calledExit, List<StackTraceElement> lastStack) {
        List<StackTraceElement> stack =
                crash.map(CrashReport::stack).filter(it -> !it.isEmpty()).orElse(lastStack);
        if (child.exceededMemory()) {
            return new Death(
                    Reason.OUT_OF_MEMORY,
                    "it took " + MemorySizes.text(child.residentBytes()) + " of memory, and may take "
                            + MemorySizes.text(child.memoryBytes()),
                    stack);
        } else if (crash.isPresent()) {
            return crash.get()
                    .lackOfMemory()
                    .map(what -> new Death(Reason.OUT_OF_MEMORY, "it ran out of memory (" + what + ")", stack))
                    .orElseGet(() -> new Death(
                            Reason.CRASHED, "it crashed with " + crash.get().cause(), stack));
        } else if (child.isAlive()) {
            return new Death(Reason.CRASHED, "it broke the connection to its node", stack);
        }
        int code = child.process().exitValue();
        if (!calledExit && FAULTS.containsKey(code - SIGNALLED)) {
            return new Death(Reason.CRASHED, "it crashed with " + FAULTS.get(code - SIGNALLED), stack);
        } else if (!calledExit && KILLS.containsKey(code - SIGNALLED)) {
            return new Death(Reason.KILLED, "it was killed by " + KILLS.get(code - SIGNALLED), stack);
        }
        return new Death(Reason.EXITED, "it exited with " + code, stack);
    }

    Death atStart() {
        return new Death(reason, detail + " before it was ready for calls", stack);
    }

    /// Says that a lack of memory does not convict the input of a call that cannot run again.
    Death afterCalls(int calls) {
        return calls == 0
                ? this
                : new Death(
                        reason,
                        detail + ". Its " + (calls == 1 ? "earlier call" : calls + " earlier calls")
                                + " may have taken a part of that, and only an idempotent function runs again in a new process",
                        stack);
    }

    ProcessEndedException asException(ProcessClass owner, String lastOutput) {
        ProcessEndedException ended = new ProcessEndedException(
                reason,
                "HYP-PROC-001 the process of " + owner.name() + " has ended (" + reason + "): " + detail + remedy()
                        + (lastOutput.isEmpty() ? "" : ". Its last output:\n" + lastOutput));
        ended.setStackTrace(stack.toArray(StackTraceElement[]::new));
        return ended;
    }

    private String remedy() {
        return switch (reason) {
            case OUT_OF_MEMORY -> "; if the input is sound, raise the memory of @OwnProcess";
            case KILLED -> "; if nobody did that, the machine may have run out of memory";
            case CRASHED, EXITED -> "";
        };
    }
}
