package dev.hypha.core;

import dev.hypha.core.internal.callee.PooledThread;
import dev.hypha.core.internal.scheduling.Activity;
import dev.hypha.core.internal.scheduling.FunctionProfile;
import dev.hypha.core.internal.scheduling.Ticket;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What the [Processors] of a node can see of a call: whether its function runs, and whether it computes.
final class Sampling {
    /// A function that was quick gets its limit back after a call of this length.
    private static final long SLOW_MILLIS = 100;

    private Sampling() {}

    /// Called when the arguments are decoded. That is slow the first time, and says nothing about the function.
    static void entersFunction(Execution call) {
        @Nullable Ticket<Execution> held = call.ticket;
        if (held != null) {
            held.begins(System.nanoTime());
        }
        if (!call.hasTurn() && !call.ungated) {
            FunctionProfile function = call.profile();
            if (!function.isBackground() && function.quick.counts(call.sequence())) {
                call.countAsQuick(function.quick);
            }
        }
        call.inFunction(true);
    }

    static void leavesFunction(Execution call) {
        call.inFunction(false);
        if (!(call.thread() instanceof PooledThread)) {
            makeRoom(call);
        }
    }

    /// Lets the next call start. A pooled thread must be free by then, or that call would make another.
    static void makeRoom(Execution call) {
        endsOwnWork(call);
        if (call.ticket != null) { // before the outcome, which may bring the next call
            call.host.grants().functionEnded(call);
        }
    }

    /// Called when the function has ended, or waits without keeping its turn. From then on it does not count for its
    /// limit.
    static void endsOwnWork(Execution call) {
        call.uncountAsQuick();
        if (!call.hasTurn()
                && !call.ungated
                && !call.hasEndedOwnWork
                && call.runMillis() >= SLOW_MILLIS
                && !call.profile().isBackground()) {
            call.profile().quick.limitAgain();
        }
        call.hasEndedOwnWork = true;
    }

    static Runnable delegate(Execution call, Supplier<Optional<Thread>> worker) {
        Runnable uncount = call.host.load().countDelegation(call.profile());
        call.family().worker = worker;
        return () -> {
            call.family().worker = null;
            uncount.run();
        };
    }

    static boolean isComputing(Execution call) {
        return activity(call).computes();
    }

    static Activity activity(Execution call) {
        if (!call.isInFunction()) {
            return Activity.STARTS;
        }
        if (call.inPause || threadComputes(call)) {
            return call.pauses ? Activity.COMPUTES_WITH_PAUSES : Activity.COMPUTES;
        }
        return call.isBlocked() || call.hasChildren() ? Activity.WAITS_FOR_CALLS : Activity.WAITS;
    }

    private static boolean threadComputes(Execution call) {
        @Nullable Family members = call.familyOrNull();
        @Nullable Supplier<Optional<Thread>> worker = members == null ? null : members.worker;
        @Nullable Thread working = worker == null ? call.thread() : worker.get().orElse(null);
        return working == null || JvmReadings.OF_THIS_JVM.computes(working);
    }
}
