package dev.hypha.processes.internal.node;

import dev.hypha.Failure;
import dev.hypha.core.internal.bridge.ChildSupply;
import dev.hypha.core.internal.bridge.RelayedCall;
import dev.hypha.core.internal.children.ChildKind;
import dev.hypha.processes.ProcessEndedException;
import dev.hypha.processes.internal.link.Setup;
import dev.hypha.spi.ProcessClass;
import dev.hypha.spi.ProcessFunction;
import dev.hypha.spi.internal.NodeLog;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs the calls of one class in its children.
final class ClassChildren implements ClassRunner {
    /// Callers choose the sizes of children, so shapes without one are forgotten beyond this number.
    private static final int SHAPES_KEPT = 256;

    final ProcessService service;
    final ProcessClass owner;
    final ChildVariables variables;

    private final Supplier<RelayedCall.Code> code;
    private final Map<ChildShape, SimilarChildren> kinds = new ConcurrentHashMap<>();
    private final Map<Long, FirstCalls> firstCalls = new ConcurrentHashMap<>();
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private volatile @Nullable Description description;

    /// What all children of the class are told.
    record Description(RelayedCall.Code code, Setup setup) {}

    ClassChildren(ProcessService service, ProcessClass owner, Supplier<RelayedCall.Code> code) {
        this.service = service;
        this.owner = owner;
        this.code = code;
        this.variables = new ChildVariables(owner);
    }

    /// Is made for the first child, on its thread, because that takes too long for the lock of the queue.
    synchronized Description description() {
        @Nullable Description known = description;
        if (known == null) {
            RelayedCall.Code found = code.get();
            known = new Description(
                    found,
                    ChildClasses.setup(owner, found, service.settings.node().id()));
            description = known;
            warnOfMissingResources();
        }
        return known;
    }

    private void warnOfMissingResources() {
        variables.resources().stream()
                .filter(each -> service.settings.node().resource(each) == 0)
                .forEach(each -> NodeLog.of(ClassChildren.class)
                        .warn(
                                "HYP-PROC-004 the environment of {} names the resource {}, which node {} does not have, so that stands for nothing; correct the name, or declare the resource",
                                owner.name(),
                                each,
                                service.settings.node().id()));
    }

    SimilarChildren childrenFor(ChildSupply.Order order) {
        ChildShape shape = ChildShape.of(owner, variables, order.resources());
        @Nullable SimilarChildren kind = kinds.get(shape);
        if (kind == null) {
            if (kinds.size() >= SHAPES_KEPT) {
                kinds.values().removeIf(each -> !service.pool.has(each));
            }
            kind = kinds.computeIfAbsent(shape, _ -> new SimilarChildren(this, shape));
        }
        return kind;
    }

    @Override
    public <A> @Nullable Object run(RelayedCall call, ProcessFunction<A, ?> function, A arguments)
            throws InterruptedException {
        FunctionProcess child = ((SimilarChildren.Reserved) call.takeChild(owner)).child();
        try {
            try {
                return runIn(child, call, function, arguments);
            } catch (Unproven first) {
                call.returned(); // its time limit begins again
                call.task().cancellation().throwIfRequested();
                call.endIfFilesChanged(first.outcome);
                child = child.renew().orElseThrow(() -> first.outcome);
                return runIn(child, call, function, arguments);
            }
        } catch (Unproven second) {
            throw second.outcome;
        } finally {
            child.release();
        }
    }

    private <A> @Nullable Object runIn(
            FunctionProcess child, RelayedCall call, ProcessFunction<A, ?> function, A arguments)
            throws InterruptedException, Unproven {
        boolean isUsed = !child.isFresh();
        boolean mayRunAgain = isUsed && function.traits().idempotent();
        FirstCalls first = firstCalls.computeIfAbsent(function.id(), _ -> new FirstCalls(function.name()));
        try {
            @Nullable Object result = new Exchange(child, call, first).run(function, arguments);
            return function.traits().awaited() ? CompletableFuture.completedFuture(result) : result;
        } catch (Exchange.Failed failed) {
            RuntimeException outcome = call.endWith(failed.failure);
            if (mayRunAgain
                    && failed.failure instanceof Failure.Threw threw
                    && threw.thrown().isOrWasCausedBy(OutOfMemoryError.class.getName())) {
                child.condemn(EndReason.REPLACED, "a call threw " + OutOfMemoryError.class.getName());
                throw new Unproven(outcome);
            }
            throw outcome;
        } catch (IOException e) {
            Death death = child.death();
            boolean lackedMemory = death.reason() == ProcessEndedException.Reason.OUT_OF_MEMORY;
            RuntimeException outcome = (lackedMemory && !mayRunAgain ? death.afterCalls(child.earlierCalls()) : death)
                    .asException(owner, child.lastOutput());
            // Arguments that do not fit end a child before it has taken their call.
            if (lackedMemory ? mayRunAgain || (isUsed && child.diedIdle()) : child.diedIdle()) {
                throw new Unproven(outcome);
            }
            throw outcome;
        }
    }

    /// A failure for which the past of its child may be to blame, so that a fresh child must decide.
    private static final class Unproven extends Exception {
        private static final long serialVersionUID = 1;

        /// Ends the call if no such child starts.
        final RuntimeException outcome;

        Unproven(RuntimeException outcome) {
            super(null, null, false, false);
            this.outcome = outcome;
        }
    }

    void wornByOneCall(String why) {
        if (!hasWarned.getAndSet(true)) {
            NodeLog.of(ClassChildren.class)
                    .warn(
                            "HYP-PROC-001 a process of {} was replaced after its first call, because {}. So each call may start a JVM; load models in the constructor, or raise the memory of @OwnProcess",
                            owner.name(),
                            why);
        }
    }

    @Override
    public void close() {
        service.pool.endAll(this::includes);
    }

    boolean includes(ChildKind<FunctionProcess> kind) {
        return kind instanceof SimilarChildren similar && equals(similar.family);
    }
}
