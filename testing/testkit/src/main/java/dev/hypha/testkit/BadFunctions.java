package dev.hypha.testkit;

import dev.hypha.Call;
import dev.hypha.Cancellation;
import dev.hypha.JoinHandle;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Functions that behave badly, each in a way that has stopped other runtimes.
final class BadFunctions {
    private BadFunctions() {}

    /// What is wrong with an exception.
    enum Trouble {
        SUPPRESSED_LOOP,
        CAUSE_LOOP,
        ENDLESS_CAUSES,
        MESSAGE_OVERFLOWS,
        HUGE_MESSAGE,
        METHODS_THROW,
        STACK_OVERFLOW,
        OUT_OF_MEMORY
    }

    @DistributedFunction
    static int fail(Trouble trouble) {
        throw switch (trouble) {
            case SUPPRESSED_LOOP -> {
                RuntimeException broken = new IllegalStateException("the connection broke");
                for (int i = 0; i < 1_000; i++) {
                    broken.addSuppressed(new IllegalStateException("cannot close " + i, broken));
                }
                yield broken;
            }
            case CAUSE_LOOP -> {
                RuntimeException first = new IllegalStateException("first");
                first.initCause(new IllegalStateException("second", first));
                yield first;
            }
            case HUGE_MESSAGE -> new IllegalStateException("x".repeat(5_000_000));
            case STACK_OVERFLOW -> new IllegalStateException("depth " + descend(0));
            case OUT_OF_MEMORY -> new IllegalStateException("length " + new long[Integer.MAX_VALUE].length);
            case ENDLESS_CAUSES, MESSAGE_OVERFLOWS, METHODS_THROW -> new Odd(trouble);
        };
    }

    private static int descend(int depth) {
        return depth < 0 ? 0 : descend(depth + 1) + 1;
    }

    private static final class Odd extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final Trouble trouble;

        Odd(Trouble trouble) {
            super("odd", null, true, false);
            this.trouble = trouble;
        }

        @Override
        public String getMessage() {
            return trouble == Trouble.MESSAGE_OVERFLOWS ? "failed: " + this : "odd"; // toString calls this method
        }

        @Override
        public synchronized @Nullable Throwable getCause() {
            if (trouble == Trouble.METHODS_THROW) {
                throw new AssertionError("no cause");
            }
            return trouble == Trouble.ENDLESS_CAUSES ? new Odd(trouble) : null;
        }

        @Override
        public StackTraceElement[] getStackTrace() {
            if (trouble == Trouble.METHODS_THROW) {
                throw new AssertionError("no stack");
            }
            return super.getStackTrace();
        }
    }

    /// Throws an exception whose `getMessage` does not return until the probe is opened.
    @DistributedFunction
    static void failSlowly(String probe) {
        throw new IllegalStateException() {
            private static final long serialVersionUID = 1;

            @Override
            public String getMessage() {
                hang(probe, "describes");
                return "late";
            }
        };
    }

    private static void hang(String probe, String mark) {
        Probe.named(probe).mark(mark);
        while (!Probe.named(probe).isOpen()) {
            boolean unusedInterrupt = Thread.interrupted();
            LockSupport.parkNanos(1_000_000);
        }
    }

    /// A value that cannot be taken apart.
    record Locked(int content) {
        @Override
        public int content() {
            throw new AssertionError("locked");
        }
    }

    @DistributedFunction
    static List<Locked> lockedResult() {
        return new ArrayList<>(List.of(new Locked(1)));
    }

    @DistributedFunction
    static int lockedArgument(List<Locked> values) {
        return values.size();
    }

    /// Waits to be cancelled. Its first listener throws, and its second one hangs if that is asked for.
    @DistributedFunction
    static void listens(String probe, boolean hangs) throws InterruptedException {
        Cancellation cancellation = TaskContext.current().cancellation();
        cancellation.onRequest(() -> {
            throw new AssertionError("the statement is closed");
        });
        cancellation.onRequest(() -> {
            Probe.named(probe).mark("notified of " + cancellation.reason().orElseThrow());
            if (hangs) {
                hang(probe, "hangs");
            }
        });
        Probe.named(probe).mark("started");
        new CountDownLatch(1).await();
    }

    /// What the innermost call of a chain does.
    enum End {
        RETURNS,
        THROWS,
        WAITS
    }

    /// Nests calls on one node.
    @DistributedFunction
    static int chain(String probe, int depth, End end) throws InterruptedException {
        if (depth > 0) {
            return here(BadFunctionsCalls.chain(probe, depth - 1, end)).join() + 1;
        }
        Probe.named(probe).mark("innermost");
        if (end == End.THROWS) {
            throw new IllegalArgumentException("no rate for May");
        }
        try {
            new CountDownLatch(end == End.WAITS ? 1 : 0).await();
        } finally {
            Probe.named(probe).mark("left");
        }
        return 0;
    }

    private static <R> JoinHandle<R> here(Call<R> call) {
        TaskContext task = TaskContext.current();
        return task.runtime().spawn(call.on(Placement.onNode(task.node())));
    }

    /// How a function waits for a child without `join`.
    enum Wait {
        GET,
        DERIVED,
        ALL_OF
    }

    @DistributedFunction
    static int waitsByFuture(Wait wait) throws InterruptedException, ExecutionException {
        CompletableFuture<Integer> child =
                here(ContractFunctionsCalls.add(1, 2)).asStage().toCompletableFuture();
        return switch (wait) {
            case GET -> child.get();
            case DERIVED -> child.thenApply(sum -> sum).join();
            case ALL_OF ->
                CompletableFuture.allOf(child).thenApply(_ -> child.join()).get();
        };
    }

    @DistributedFunction
    static CompletionStage<Integer> returnsStageOfChild() {
        CompletableFuture<Integer> child =
                here(ContractFunctionsCalls.add(1, 2)).asStage().toCompletableFuture();
        return CompletableFuture.allOf(child).thenApply(_ -> child.join());
    }

    /// Spawns three children: the last has no priority of its own.
    @DistributedFunction
    static void spawnsChildren(String probe) throws InterruptedException {
        List<JoinHandle<Void>> children = List.of(
                here(ContractFunctionsCalls.runs(probe, "zero").priority(0)),
                here(ContractFunctionsCalls.runs(probe, "fifty").priority(50)),
                here(ContractFunctionsCalls.runs(probe, "inherited")));
        for (JoinHandle<Void> each : children) {
            each.join();
        }
    }

    /// Fails at once on one node, as long as the probe is closed, and takes a moment on the others.
    @DistributedFunction(idempotent = true)
    static String brokenOn(String probe, String broken) throws InterruptedException {
        String node = TaskContext.current().node().name();
        Probe.named(probe).mark(node);
        if (node.equals(broken) && !Probe.named(probe).isOpen()) {
            throw new IllegalStateException("the disk is full");
        }
        TimeUnit.MILLISECONDS.sleep(2);
        return node;
    }

    @DistributedFunction(idempotent = true)
    static int failsOnce(String probe) {
        Probe.named(probe).mark("ran");
        if (Probe.named(probe).count("ran") == 1) {
            throw new IllegalStateException("busy");
        }
        return 1;
    }

    @DistributedFunction(idempotent = true)
    static int repeatable(String probe) throws InterruptedException {
        Probe.named(probe).mark("started");
        Probe.named(probe).awaitOpen();
        return 1;
    }
}
