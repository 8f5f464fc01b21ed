package dev.hypha.core.internal.callee;

import dev.hypha.Cancellation.Reason;
import dev.hypha.core.internal.support.Fields;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/// The state of a call on the node that runs it. Each transition is one atomic change of one `int`.
///
/// | part | values | transition | refused if |
/// |---|---|---|---|
/// | where it waits | a [Wait] | [#waitFor]: from `NOTHING` | |
/// | | | [#leave]: to `NOTHING` | it does not wait there |
/// | life | new, started, ended | [#start] | it has a reason to stop, or has ended |
/// | | | [#end] | it has ended |
/// | why it stops | none, or a [Reason] | [#stop] | it has a reason, or has ended |
/// | how far the stop is | announced, notifying, requested, interrupted | [#notifying], [#requested], [#interrupted] |
/// |
/// | what it holds | [#ENTRY], [#ARGUMENTS], [#CREDIT], [#SLOT], [#RESOURCES] | [#hold] | it has lost its entry |
/// | | | [#release] | |
///
/// A call that has not started belongs to one thread: the one that admits it, or the one for which [#leave] has
/// succeeded. Only that thread may queue, start or end it. Others set a reason to stop and try to take it from its
/// queue, and its owner looks for a reason after it has queued the call. So one of them ends it.
///
/// A stop is announced before the children are cancelled, and the function is interrupted after that. So a function can
/// tell a request to stop from failures of its children.
public final class CalleeState {
    /// What a call waits for, in the usual order.
    public enum Wait {
        NOTHING,

        /// The outcome of another call with its idempotency key.
        KEY,
        /// Its turn in the node's queue.
        QUEUE,
        /// The decision which side takes over a detached call that has lost its connection.
        VERDICT
    }

    /// Its place in the node's tables, its timer, and its use of a unit.
    public static final int ENTRY = 1;

    /// Its arguments, which may be in a pooled buffer.
    public static final int ARGUMENTS = 1 << 1;

    /// The credit that its frame has used.
    public static final int CREDIT = 1 << 2;

    public static final int SLOT = 1 << 3;
    public static final int RESOURCES = 1 << 4;

    private static final int STARTED = 1 << 5;
    private static final int ENDED = 1 << 6;
    private static final int STOPPING = 1 << 7;
    private static final int NOTIFYING = 1 << 8;
    private static final int REQUESTED = 1 << 9;
    private static final int INTERRUPTED = 1 << 10;

    private static final int FIELD = 0b1111;
    private static final int WAIT_SHIFT = 12;
    private static final int REASON_SHIFT = 16;
    private static final Wait[] WAITS = Wait.values();
    private static final Reason[] REASONS = Reason.values();
    private static final VarHandle WORD = Fields.handle(MethodHandles.lookup(), "word", int.class);

    private volatile int word;

    /// Creates the state of a call that has just arrived.
    ///
    /// @param inFrame whether it came from another node
    public CalleeState(boolean inFrame) {
        WORD.set(this, inFrame ? ENTRY | ARGUMENTS | CREDIT : ENTRY); // without a fence, which every call would pay for
    }

    /// Clears and sets bits, if those of a mask are as expected.
    private boolean change(int mask, int expected, int cleared, int set) {
        for (int now = word; (now & mask) == expected; now = word) {
            if (WORD.compareAndSet(this, now, (now & ~cleared) | set)) {
                return true;
            }
        }
        return false;
    }

    @SuppressWarnings("EnumOrdinal") // the word never leaves this process
    private static int field(Enum<?> value, int shift) {
        return value.ordinal() << shift;
    }

    // ---- where it waits

    /// Hands the call to a queue. A step that is repeated for lack of memory may do so twice.
    public void waitFor(Wait what) {
        if (!change(FIELD << WAIT_SHIFT, 0, 0, field(what, WAIT_SHIFT)) && !waitsFor(what)) {
            throw new IllegalStateException("a call that waits for " + waiting() + " cannot wait for " + what);
        }
    }

    /// Takes the call from a queue.
    ///
    /// @return true if it waited there; it belongs to this thread now
    public boolean leave(Wait what) {
        return change(FIELD << WAIT_SHIFT, field(what, WAIT_SHIFT), FIELD << WAIT_SHIFT, 0);
    }

    public Wait waiting() {
        return WAITS[(word >> WAIT_SHIFT) & FIELD];
    }

    public boolean waitsFor(Wait what) {
        return waiting() == what;
    }

    // ---- life

    /// Returns whether the function may begin.
    public boolean start() {
        return change(STARTED | STOPPING | ENDED, 0, 0, STARTED);
    }

    /// Returns whether this thread is the one to report the outcome.
    public boolean end() {
        return change(ENDED, 0, 0, ENDED);
    }

    public boolean isStarted() {
        return (word & STARTED) != 0;
    }

    public boolean hasEnded() {
        return (word & ENDED) != 0;
    }

    // ---- stopping

    /// Announces that the call must stop. If it has not started, it never will.
    ///
    /// @return false if another reason came first, or the call has ended
    public boolean stop(Reason why) {
        return change(STOPPING | ENDED, 0, 0, STOPPING | field(why, REASON_SHIFT));
    }

    /// Cancels the call, unless it has started.
    ///
    /// @return whether it will never start
    public boolean preventStart() {
        return change(STARTED | STOPPING | ENDED, 0, 0, STOPPING | field(Reason.CANCELLED, REASON_SHIFT))
                || !isStarted();
    }

    /// Records that the listeners of the stop run.
    public void notifying() {
        change(0, 0, 0, NOTIFYING | REQUESTED);
    }

    /// Lets the function see the stop, after its listeners.
    public void requested() {
        change(0, 0, NOTIFYING, REQUESTED);
    }

    /// Records that the stop has sent its interrupt, and no other one follows.
    public void interrupted() {
        change(0, 0, 0, INTERRUPTED);
    }

    /// Why the call must stop, or null.
    public @Nullable Reason reason() {
        return isStopping() ? REASONS[(word >> REASON_SHIFT) & FIELD] : null;
    }

    public boolean isStopping() {
        return (word & STOPPING) != 0;
    }

    public boolean isNotifying() {
        return (word & NOTIFYING) != 0;
    }

    public boolean isRequested() {
        return (word & REQUESTED) != 0;
    }

    public boolean isInterrupted() {
        return (word & INTERRUPTED) != 0;
    }

    // ---- what it holds

    /// Gives the call something to hold.
    ///
    /// @return false if the call is over, and would not give it back
    public boolean hold(int what) {
        return change(ENTRY, ENTRY, 0, what);
    }

    /// Takes things away from the call.
    ///
    /// @return those of them that it held, which this thread must give back
    public int release(int what) {
        return holds(what) ? (int) WORD.getAndBitwiseAnd(this, ~what) & what : 0;
    }

    public boolean holds(int what) {
        return (word & what) != 0;
    }
}
