package dev.hypha.testkit.internal.mix;

import dev.hypha.JoinHandle;
import dev.hypha.Progress;
import dev.hypha.TaskContext;
import dev.hypha.testkit.internal.mix.CallEvent.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/// One run of a function of the mix.
final class FunctionRun {
    /// Set in each run, where it would reach the threads of its children if they inherited it.
    private static final ThreadLocal<String> INHERITED = new InheritableThreadLocal<>();

    private final TaskContext task = TaskContext.current();
    private final Plan plan;
    private final Reporter reporter;

    FunctionRun(long seed, String call) {
        plan = Mix.of(seed).plan(call);
        reporter = new Reporter(plan, task.node().name(), task.id().toString(), task.attempt());
    }

    void returnAtOnce() {
        reporter.tell(Kind.STARTED);
        reporter.tell(Kind.ENDED);
    }

    byte[] followWith(byte[] argument) throws InterruptedException {
        reporter.require(
                Arrays.equals(argument, plan.argument()), Invariant.VALUES, "the argument is not the one at spawn");
        Arrays.fill(argument, (byte) -1); // no later attempt may see this
        follow();
        return plan.result();
    }

    void follow() throws InterruptedException {
        Optional<MixFunctions.Step> restored =
                plan.has(Feature.CHECKPOINTS) ? task.restored(MixFunctions.Step.class) : Optional.empty();
        reporter.tell(
                Kind.STARTED,
                restored.map(step -> "from checkpoint " + step.attempt()).orElse(""));
        checkInheritance();
        try {
            work();
            if (plan.throwsIn(task.attempt())) {
                reporter.tell(Kind.THROWS);
                throw new ArithmeticException("planned");
            }
        } catch (InterruptedException e) {
            reporter.tell(
                    Kind.STOPPED, task.cancellation().reason().map(Enum::name).orElse(""));
            cleanUp();
            throw e;
        } finally {
            reporter.tell(Kind.ENDED);
        }
    }

    private void checkInheritance() {
        reporter.require(INHERITED.get() == null, Invariant.INHERITANCE, "its thread has inherited a value");
        if (Thread.currentThread().isVirtual() && plan.has(Feature.NESTED)) { // a pooled thread would keep it
            INHERITED.set(plan.name());
        }
        reporter.require(
                task.remaining().isPresent() == FailureCauses.mayTimeOut(plan),
                Invariant.INHERITANCE,
                "its time is not that of its own limits and its ancestors' deadlines");
    }

    private void work() throws InterruptedException {
        if (plan.has(Feature.CLEANUP) && plan.number("listens", 2) == 0) {
            AtomicInteger calls = new AtomicInteger();
            task.cancellation()
                    .onRequest(() ->
                            reporter.require(calls.incrementAndGet() == 1, Invariant.STOPPING, "a listener ran twice"));
        }
        if (plan.has(Feature.CHECKPOINTS)) {
            task.checkpoint(new MixFunctions.Step(task.attempt()));
        }
        if (plan.has(Feature.SCOPES)) {
            task.report(new Progress(1, 2, ""));
        }
        List<JoinHandle<?>> children = new ArrayList<>();
        if (plan.has(Feature.NESTED)) {
            MixCaller caller = new MixCaller(task.runtime());
            children.addAll(caller.spawn(plan.child(task.attempt(), "1")));
            children.addAll(caller.spawn(plan.child(task.attempt(), "2")));
        }
        if (plan.has(Feature.UNINTERRUPTIBLE)) {
            for (JoinHandle<?> each : children) {
                var _ = each.asStage()
                        .toCompletableFuture()
                        .handle((_, _) -> each)
                        .join();
            }
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
        if (plan.has(Feature.CHANNELS)) {
            ChannelTransfer.read(task, plan.child(task.attempt(), Plan.WRITER), reporter);
        } else if (plan.name().endsWith(Plan.WRITER)) {
            ChannelTransfer.write(task, plan);
        }
        if (plan.has(Feature.SPECULATION)) {
            Thread.sleep(plan.delay(task.node().name())); // so either run may be the first to end
        }
        if (plan.has(Feature.COMPUTING)) {
            Reporter.host().compute(plan.work());
        } else if (plan.work().isPositive()) {
            Thread.sleep(plan.work());
        }
        if (plan.number("joins", 4) > 0) {
            for (JoinHandle<?> each : children) {
                var _ = each.outcome();
            }
        }
    }

    private void cleanUp() {
        Duration time = plan.has(Feature.STUBBORN)
                ? Mix.GRACE.plusMillis(200)
                : plan.has(Feature.CLEANUP) ? plan.moment("cleanup") : Duration.ZERO;
        long end = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - end < 0) {
            var _ = Thread.interrupted();
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }
}
