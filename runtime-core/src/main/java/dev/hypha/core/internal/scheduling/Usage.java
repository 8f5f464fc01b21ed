package dev.hypha.core.internal.scheduling;

/// The use of processors by one call, as samples show it.
///
/// @param <C> the type that represents calls
public final class Usage<C> {
    /// The weight of a call that uses one processor.
    static final int PROCESSOR = 4;

    final Ticket<C> ticket;
    final FunctionProfile function;
    final long grantedNanos;

    /// Whether it no longer counts, because it has kept others waiting for too long.
    private boolean exempt;

    boolean abandoned;

    /// What the [RunningLoad] has added up for it.
    RunningLoad.Part counted = RunningLoad.Part.NONE;

    private volatile boolean hasBegun;
    private long began;
    private long sampled;
    private Activity activity = Activity.STARTS;
    private boolean hasWaited;
    private long waited;
    private long used;
    private long usedAfterWait;

    /// If a function waits first and computes then, its calls count while they wait, for as long as they will
    /// compute. So they start at the rate at which the processors can serve them. This is the time that is still to
    /// count.
    private long owed;

    /// The time that has counted in this way, and does not count again.
    private long prepaid;

    /// Whether only so much of its work is left. The next call begins its wait then, and computes when this one ends.
    private boolean isInLastPart;

    Usage(Ticket<C> ticket, long owed, long now) {
        this.ticket = ticket;
        this.function = ticket.function;
        this.grantedNanos = now;
        this.owed = owed;
    }

    /// Keeps counting a call that has an outcome, but whose function has not returned.
    public void abandon() {
        abandoned = true;
        exempt(false);
    }

    void exempt(boolean now) {
        function.exempt += Boolean.compare(now, exempt);
        exempt = now;
    }

    /// Records that the function begins. The call's thread may do that without the queue's lock.
    ///
    /// @param hasWaitedSince whether it began unmeasured, and a search has found it waiting
    void begins(long time, boolean hasWaitedSince) {
        began = sampled = time;
        hasWaited |= hasWaitedSince;
        hasBegun = true;
    }

    /// Begins to measure a call that started unmeasured, or has waited unwatched.
    void watchFrom(long time) {
        long unwatched = Math.max(0, time - sampled);
        waited += hasWaited ? unwatched : 0;
        sampled += unwatched;
    }

    /// @param speed the part of a processor that each computing call has had
    void sample(Activity seen, double speed, long now) {
        if (!hasBegun || seen == Activity.STARTS || now - sampled < 0) {
            return;
        }
        if (activity == Activity.STARTS) {
            function.firstSample(seen.computes());
        }
        long elapsed = now - sampled;
        sampled = now;
        activity = seen;
        long paid = hasWaited || !seen.computes() ? Math.min(owed, elapsed) : 0;
        owed -= paid;
        prepaid += paid;
        if (seen.computes()) {
            prepaid = isInLastPart ? Math.max(0, prepaid - elapsed) : prepaid;
            use((long) (elapsed * speed));
            isInLastPart |= used + prepaid + elapsed >= function.work();
            return;
        }
        waited += elapsed;
        if (!hasWaited) {
            hasWaited = true;
            function.beginsToWait(used);
        }
    }

    private void use(long nanos) {
        if (!isLong() && used + nanos >= FunctionProfile.SHORT_NANOS) {
            function.foundComputing();
        }
        used += nanos;
        usedAfterWait += hasWaited ? nanos : 0;
    }

    /// Lets the function's profile learn from the call, if it has begun.
    void end(long now) {
        if (hasBegun && !abandoned) {
            long rest = Math.max(0, now - sampled);
            use(activity == Activity.STARTS ? function.likelyWork(rest) : activity.computes() ? rest : 0);
            // What a call declares, it may use in a child process.
            function.ended(ticket.isDeclared() ? now - began : used, Math.min(usedAfterWait, waited), began, now);
        }
    }

    Activity activity() {
        return activity;
    }

    long used() {
        return used;
    }

    boolean isLong() {
        return used >= FunctionProfile.SHORT_NANOS;
    }

    /// Whether it waits only behind calls of its own function.
    boolean isShort() {
        return !isLong() && ticket.isShort();
    }

    /// Whether it keeps a carrier of virtual threads, or is likely to. Carriers that nobody needs take processor time,
    /// because they look for work.
    boolean needsCarrier() {
        return !function.isPooled && (activity == Activity.STARTS ? !function.waitsAtOnce() : activity.computes());
    }

    /// Whether it computes, or is about to. The thread that samples may ask without the queue's lock.
    public boolean isActive() {
        return activity == Activity.STARTS || activity.computes();
    }

    /// How much of the node's processors it takes now, or would take at its start.
    int weight() {
        if (exempt || activity == Activity.WAITS_FOR_CALLS) {
            return 0;
        }
        if (ticket.isDeclared()) {
            return ticket.weight();
        }
        return owed == 0 && (!isActive() || (isInLastPart && prepaid > 0))
                ? 0
                : isLong() ? PROCESSOR : function.newWeight();
    }
}
