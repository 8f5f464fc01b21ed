package dev.hypha.core.internal.callee;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The votes of a worker on which side of a broken connection between two other nodes takes over its detached calls.
/// The side that asks first gets the vote. Thread-safe.
public final class Votes {
    /// Longer than a network partition takes to be noticed, plus the time for which such calls wait.
    public static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(2);

    /// Further requests are refused, because a forgotten vote could go to the other side too.
    private static final int KEPT_MAX = 4_096;

    private record Sides(long caller, long callee) {}

    private record Vote(boolean forCallee, Answer answer, long nanos) {}

    /// What a side gets.
    public enum Answer {
        REFUSED,
        GRANTED,
        /// The other side had not dialled this worker when the vote was first given, and so may have done without it.
        GRANTED_BY_STRANGER
    }

    private final Map<Sides, Vote> given = new HashMap<>();

    /// The incarnations of the workers that have dialled this one, by connection.
    private final Map<Object, Long> connected = new HashMap<>();

    /// When such a connection has ended. For as long as a vote is kept, its worker counts this one as lost.
    private final Map<Long, Long> partedNanos = new HashMap<>();

    public synchronized void met(Object connection, long incarnation) {
        connected.put(connection, incarnation);
    }

    public synchronized void parted(Object connection, long now) {
        partedNanos.values().removeIf(at -> now - at > KEPT_NANOS);
        Optional.ofNullable(connected.remove(connection)).ifPresent(each -> partedNanos.put(each, now));
    }

    /// Whether a worker cannot take calls over without this one.
    private boolean knows(long incarnation, long now) {
        return connected.containsValue(incarnation)
                || (partedNanos.containsKey(incarnation) && now - partedNanos.get(incarnation) <= KEPT_NANOS);
    }

    /// Answers a node that asks for the vote.
    ///
    /// @param asking its incarnation
    /// @param other the incarnation of the node that it has lost
    public synchronized Answer grant(long asking, long other, boolean isCallee, long now) {
        given.values().removeIf(each -> now - each.nanos > KEPT_NANOS);
        Sides sides = isCallee ? new Sides(other, asking) : new Sides(asking, other);
        Vote earlier = given.get(sides);
        boolean granted = earlier == null ? given.size() < KEPT_MAX : earlier.forCallee == isCallee;
        if (!granted) {
            return Answer.REFUSED;
        }
        Answer answer =
                earlier != null ? earlier.answer : knows(other, now) ? Answer.GRANTED : Answer.GRANTED_BY_STRANGER;
        given.put(sides, new Vote(isCallee, answer, now));
        return answer;
    }
}
