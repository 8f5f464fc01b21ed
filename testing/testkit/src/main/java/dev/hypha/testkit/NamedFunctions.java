package dev.hypha.testkit;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.util.Optional;

/// Functions that report the names of their calls.
final class NamedFunctions {
    private NamedFunctions() {}

    @DistributedFunction
    static Optional<String> name() {
        return TaskContext.current().name();
    }

    @DistributedFunction(nonBlocking = true)
    static String nameNonBlocking() {
        return name().orElse("none");
    }

    @DistributedFunction
    static Optional<String> nameOfChild() throws InterruptedException {
        return TaskContext.current().runtime().spawn(NamedFunctionsCalls.name()).join();
    }

    /// Marks its name, and spawns a detached child that marks its own name.
    @DistributedFunction
    static void detaches(String probe) {
        TaskContext.current().runtime().detach(NamedFunctionsCalls.marks(probe).named("the child"));
        marks(probe);
    }

    @DistributedFunction
    static void marks(String probe) {
        Probe.named(probe).mark(name().orElse("none"));
    }

    /// Marks its name, saves a checkpoint, and waits; a later attempt only marks its name.
    @DistributedFunction(idempotent = true, checkpoint = String.class)
    static void marksEachAttempt(String probe) throws InterruptedException {
        TaskContext context = TaskContext.current();
        Probe.named(probe).mark("attempt " + context.attempt() + " of " + name().orElse("none"));
        if (context.restored(String.class).isEmpty()) {
            context.checkpoint("begun");
            Probe.named(probe).mark("on " + context.node());
            Probe.named(probe).awaitOpen();
        }
    }
}
