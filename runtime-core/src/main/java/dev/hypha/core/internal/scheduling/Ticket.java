package dev.hypha.core.internal.scheduling;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One call in a [ProcessorQueue]: its place while it waits, and its use of processors when it runs.
///
/// @param <C> the type that represents calls
public final class Ticket<C> {
    /// The weight of a call that uses one processor.
    static final int PROCESSOR = 4;

    /// A call with less time than this never waits for the limit of its function: the node would learn nothing
    /// in the part of it that can be spared.
    static final long URGENT_NANOS = TimeUnit.SECONDS.toNanos(3);

    /// What decides a call's turn.
    ///
    /// @param caller calls with equal callers share their turns
    /// @param sequence orders the calls of one caller
    /// @param processors how many it declares; 0 if they are measured
    /// @param pulled whether the node has fetched it from a store, where the others wait
    public record Terms(Object caller, int priority, long sequence, int processors, boolean pulled) {}

    enum State {
        WAITING,
        /// It has a processor, and starts when its caller consents.
        GRANTED,
        RUNNING,
        OVER
    }

    /// Whether the caller reckons with a start. Only then may the call begin, and only otherwise may it move.
    enum Consent {
        GIVEN,
        RETURNED,
        ASKED
    }

    final C call;
    final FunctionProfile function;
    final Terms terms;

    State state = State.WAITING;
    WaitingLines.@Nullable Line<C> line;
    long arrival;
    long granted;

    /// Its place within the limit of its function, from its grant on.
    ConcurrencyLimit.@Nullable Turn turn;

    /// Whether only a full heap lets that limit hold it back.
    boolean passesLimit;

    /// The time until its deadline when it [#arrived]; 0 without one.
    long time;

    private long arrived;
    Consent consent = Consent.GIVEN;
    long consentChanged;
    boolean askedAhead;

    /// Whether it no longer counts, because it has kept others waiting for too long.
    boolean exempt;

    boolean abandoned;

    /// The length of its line when it left that.
    int behind;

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

    /// If a function waits first and computes then, its calls count while they wait, for as long as they will compute.
    /// So they start at the rate at which the processors can serve them. This is the time that is still to count.
    private long owed;

    /// The time that has counted in this way, and does not count again.
    private long prepaid;

    /// Whether only so much of its work is left. The next call begins its wait then, and computes when this one ends.
    private boolean isInLastPart;

    public Ticket(C call, FunctionProfile function, Terms terms) {
        this.call = call;
        this.function = function;
        this.terms = terms;
    }

    /// Lets the call pass the limit of its function, as one does that declares its needs.
    public void passLimit() {
        passesLimit = true;
    }

    public void dueAt(long deadline, long now) {
        arrived = now;
        time = Math.max(1, deadline - now);
    }

    /// Whether a longer wait could make the call miss its deadline.
    ///
    /// @param recent the time of the last calls, or 0
    /// @param longest the time of the longest call, if more calls are known to do harm; else 0
    boolean isUrgent(long recent, long longest, long now) {
        long spare = longest == 0 ? Math.min(time / 20, (time - recent) / 4) : Math.min(time / 3, time - 3 * longest);
        return time != 0 && (time <= URGENT_NANOS || now - arrived >= spare);
    }

    /// Hands the turn over to the call, which must end it.
    public ConcurrencyLimit.@Nullable Turn takeTurn() {
        ConcurrencyLimit.@Nullable Turn taken = turn;
        turn = null;
        return taken;
    }

    void endTurn(long now) {
        ConcurrencyLimit.@Nullable Turn taken = takeTurn();
        if (taken != null) {
            taken.end(now);
        }
    }

    /// Records that the function begins. The call's thread may do that without the queue's lock.
    public void begins(long now) {
        began = now;
        sampled = now;
        hasBegun = true;
    }

    /// Records that the function began without a ticket.
    ///
    /// @param hasWaitedSince whether a sample has found it waiting
    public void began(long time, boolean hasWaitedSince) {
        begins(time);
        hasWaited = hasWaitedSince;
    }

    void grant(long now) {
        state = State.GRANTED;
        granted = now;
        owed = function.workAfterWait();
    }

    /// Begins to measure a call that started without a ticket, or has waited unwatched.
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
            function.ended(isDeclared() ? now - began : used, Math.min(usedAfterWait, waited), began, now);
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

    boolean isDeclared() {
        return terms.processors > 0;
    }

    /// Whether it waits only behind calls of its own function.
    boolean isShort() {
        return !isDeclared() && !isLong() && function.isShort();
    }

    /// Whether it uses a carrier of virtual threads, or is about to. The thread that samples may ask without the
    /// queue's lock.
    public boolean isActive() {
        return activity == Activity.STARTS || activity.computes();
    }

    /// How much of the node's processors it takes now, or would take at its start.
    int weight() {
        if (exempt || activity == Activity.WAITS_FOR_CALLS) {
            return 0;
        }
        if (isDeclared()) {
            return terms.processors * PROCESSOR;
        }
        return owed == 0 && (!isActive() || (isInLastPart && prepaid > 0))
                ? 0
                : isLong() ? PROCESSOR : function.newWeight();
    }
}
