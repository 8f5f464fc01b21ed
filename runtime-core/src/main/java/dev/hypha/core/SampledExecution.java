package dev.hypha.core;

import dev.hypha.core.internal.scheduling.Activity;
import dev.hypha.core.internal.scheduling.FunctionProfile;
import dev.hypha.core.internal.scheduling.Ticket;
import dev.hypha.spi.internal.DelegatingCall;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What the [Processors] of a node can see of a call: whether its function runs, and whether it computes.
abstract class SampledExecution extends StoppableExecution implements DelegatingCall {
    private static final VarHandle IN_FUNCTION;

    static {
        try {
            IN_FUNCTION = MethodHandles.lookup().findVarHandle(SampledExecution.class, "inFunction", boolean.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /// Null for most calls, which start without asking for a processor. Written under the lock of the [Processors].
    volatile @Nullable Ticket<Execution> ticket;

    /// Written without a fence, which every call would pay for.
    private volatile boolean inFunction;

    // What the last ComputingSearch has found, and whether any has found it waiting.
    boolean seenComputing;
    boolean seenWaiting;

    /// Whether many short calls of the same batch waited when the function returned.
    boolean manyFollow;

    // Only samples read these, so they may be late.
    private boolean pauses;
    private boolean inPause;

    SampledExecution(NodeParts node, Unit unit) {
        super(node, unit);
    }

    final FunctionProfile profile() {
        return Objects.requireNonNull(unit.functions().get(function().id())).profile();
    }

    /// The number of processors that the call declares, or 0.
    final int declaredProcessors() {
        return Processors.declaredIn(demands().resources());
    }

    /// Called when the arguments are decoded. That is slow the first time, and says nothing about the function.
    final void entersFunction() {
        @Nullable Ticket<Execution> held = ticket;
        if (held != null) {
            held.begins(System.nanoTime());
        }
        IN_FUNCTION.setRelease(this, true);
    }

    final void leavesFunction() {
        IN_FUNCTION.setRelease(this, false);
        if (ticket != null) { // before the outcome, which may bring the next call
            manyFollow = node.executions().processors().ended((Execution) this);
        }
    }

    final boolean isInFunction() {
        return inFunction;
    }

    @Override
    final void returnProcessor() {
        if (ticket != null || manyFollow) {
            node.executions().processors().leave((Execution) this);
        }
    }

    @Override
    public final void pause() {
        pauses = true;
        inPause = true;
        try {
            super.pause();
        } finally {
            inPause = false;
        }
    }

    @Override
    public final Runnable delegateTo(Supplier<Optional<Thread>> worker) {
        Runnable uncount = node.executions().processors().countDelegation(profile());
        family().worker = worker;
        return () -> {
            family().worker = null;
            uncount.run();
        };
    }

    final boolean isComputing() {
        return activity().computes();
    }

    final Activity activity() {
        if (!inFunction) {
            return Activity.STARTS;
        }
        if (inPause || threadComputes()) {
            return pauses ? Activity.COMPUTES_WITH_PAUSES : Activity.COMPUTES;
        }
        @Nullable Family members = familyOrNull();
        return isBlocked() || (members != null && members.hasChildren()) ? Activity.WAITS_FOR_CALLS : Activity.WAITS;
    }

    private boolean threadComputes() {
        @Nullable Family members = familyOrNull();
        @Nullable Supplier<Optional<Thread>> worker = members == null ? null : members.worker;
        @Nullable Thread working = worker == null ? thread() : worker.get().orElse(null);
        return working == null || JvmReadings.OF_THIS_JVM.computes(working);
    }
}
