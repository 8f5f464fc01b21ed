package dev.hypha.core.internal.scheduling;

import java.util.concurrent.TimeUnit;

/// Where some calls of a [CallQueue] come from: this node, or one connection.
public final class Caller {
    private static final long ROUND_TRIP_MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /// A later answer shows a pause of the caller, and not its distance.
    private static final long ROUND_TRIP_MAX_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int AVERAGED_ROUND_TRIPS = 8;

    /// How a caller takes part in the [Consents].
    public enum Kind {
        /// The node itself, which needs no message to know what has started.
        OWN,
        /// The same for calls that the node has pulled from a store, where the others wait.
        STORE,
        PEER,
        /// A node that cannot take a consent back, and so is asked only at a call's turn.
        OLDER_PEER
    }

    private final Object id;
    final Kind kind;

    /// The place of the calls that its own program spawns.
    public final TreePlace ofRoots;

    private long roundTripNanos = ROUND_TRIP_MIN_NANOS;
    private int answers;

    /// @param id what the [Effects] know it by
    /// @param program the [TreePlace#rootCaller] of those calls
    public Caller(Object id, Kind kind, long program) {
        this.ofRoots = new TreePlace(program, 0);
        this.id = id;
        this.kind = kind;
    }

    Object id() {
        return id;
    }

    public boolean isStore() {
        return kind == Kind.STORE;
    }

    boolean isRemote() {
        return kind == Kind.PEER || kind == Kind.OLDER_PEER;
    }

    void answeredAfter(long nanos) {
        answers = Math.min(answers + 1, AVERAGED_ROUND_TRIPS);
        roundTripNanos += (Math.clamp(nanos, ROUND_TRIP_MIN_NANOS, ROUND_TRIP_MAX_NANOS) - roundTripNanos) / answers;
    }

    long roundTripNanos() {
        return roundTripNanos;
    }
}
