package dev.hypha.core.internal.scheduling;

import org.jspecify.annotations.Nullable;

/// One call in a [CallQueue]: what it needs, its place while it waits, and what it holds when it runs.
///
/// @param <C> the type that represents calls
public final class Ticket<C> {
    enum State {
        NEW,
        /// It is in a [Line], and holds nothing.
        WAITING,
        /// It holds all that it needs, and starts when its caller consents.
        GRANTED,
        RUNNING,
        OVER
    }

    /// Whether the caller reckons with a start. Only then may the call begin, and only otherwise may it move.
    enum Consent {
        GIVEN,
        RETURNED_AS_BUSY,
        RETURNED_AS_FULL,
        ASKED;

        boolean isReturned() {
            return this == RETURNED_AS_BUSY || this == RETURNED_AS_FULL;
        }
    }

    final C call;
    final FunctionProfile function;
    final Caller caller;
    final int priority;
    final long sequence;
    final Needs needs;
    final TreePlace place;

    /// Its depth if it may have to pass waiting parents of its function, and else 0.
    final int depthInLine;

    /// The processors that it declares, or 0. Each decision asks several times.
    private final int declared;

    State state = State.NEW;

    /// The line in which it waits, or has waited.
    @Nullable
    Line<C> line;

    /// Orders two attempts of one call.
    int arrival;

    long arrivedNanos;

    /// The time from its arrival until its deadline; 0 without one.
    long timeoutNanos;

    /// Null if its function has no files.
    @Nullable
    FileWait files;

    /// Whether the limit of its function holds it back only after a full heap.
    boolean passesLimit;

    Consent consent = Consent.GIVEN;
    long consentChangedNanos;

    // What it holds. The call takes the slot over when it starts.
    boolean hasSlot;
    volatile Turns.@Nullable Place turn;
    volatile @Nullable Usage<C> usage;

    // Its amounts of resources, and how often they count as wanted and as held: 0 or 1.
    Resources.Part[] parts = Resources.NONE;
    int wanted;
    int held;

    // When its function began with this turn, and how many ran then, itself included; else 0. Kept by the limit.
    volatile long beganNanos;
    int beside;

    /// Where it counts, if it has waited for children with this turn.
    WaitingParents.@Nullable Level level;

    /// @param sequence orders the calls of one caller
    public Ticket(
            C call,
            FunctionProfile function,
            Caller caller,
            TreePlace place,
            int priority,
            long sequence,
            Needs needs) {
        this(call, function, caller, place, function.isParent() ? place.depth() : 0, priority, sequence, needs);
    }

    private Ticket(
            C call,
            FunctionProfile function,
            Caller caller,
            TreePlace place,
            int depthInLine,
            int priority,
            long sequence,
            Needs needs) {
        this.place = place;
        this.depthInLine = depthInLine;
        this.call = call;
        this.function = function;
        this.caller = caller;
        this.priority = priority;
        this.sequence = sequence;
        this.needs = needs;
        this.declared = needs.processors();
    }

    /// Makes a ticket that would stand in the same line, with another number.
    Ticket<C> numbered(long other) {
        return new Ticket<>(call, function, caller, place, depthInLine, priority, other, needs);
    }

    public void dueIn(long nanos) {
        timeoutNanos = Math.max(1, nanos);
    }

    public void waitFor(FileWait wait) {
        files = wait;
    }

    boolean waitsForFiles() {
        return files != null && !files.isOver();
    }

    /// Records that the function begins. The call's thread does that without the queue's lock.
    public void begins(long now) {
        @Nullable Usage<C> measured = usage;
        if (measured != null) {
            measured.begins(now, false);
        }
        if (hasTurn()) {
            function.limit.began(this, now);
        }
    }

    /// Keeps its turn while it waits for its children, but lets deeper calls pass. It may be repeated.
    public void waitsForChildren(long now) {
        function.limit.waitsForChildren(this, now);
    }

    /// From which depth on waiting parents of its function hold it back.
    int depthForLimit() {
        return function.isShared() ? TreePlace.UNKNOWN_DEPTH : place.depth();
    }

    /// Passes its turn on, because its function has ended, or waits for calls that are not its own.
    public void endTurn(long now) {
        function.turns.end(this, now);
    }

    /// Whether the node has learned since the grant that the call needs more. Needs no lock.
    public boolean isOutdated() {
        return (usage == null && needsProcessor()) || (turn == null && needsTurn());
    }

    /// One bit, which calls with about the same time share.
    long urgency() {
        return Long.highestOneBit(timeoutNanos);
    }

    boolean needsProcessor() {
        return needs.slot() && (function.computes() || isDeclared());
    }

    public boolean needsChild() {
        return needs.processClass() != null;
    }

    boolean needsTurn() {
        return needs.slot() && function.quick.needTurns();
    }

    boolean isDeclared() {
        return declared > 0;
    }

    /// Whether it waits for a processor only behind calls of its own function.
    boolean isShort() {
        return !isDeclared() && function.isShort();
    }

    /// How much of the node's processors it takes at its start.
    int weight() {
        return isDeclared() ? declared * Usage.PROCESSOR : function.newWeight();
    }

    /// Whether it has a place within the limit of its function.
    public boolean hasTurn() {
        return turn != null;
    }

    public long beganNanos() {
        return beganNanos;
    }

    /// Its use of processors, if that is measured.
    public @Nullable Usage<C> usage() {
        return usage;
    }

    public boolean isNew() {
        return state == State.NEW;
    }

    public boolean hasResources() {
        return parts.length > 0;
    }
}
