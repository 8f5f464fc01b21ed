package dev.hypha.core.internal.scheduling;

import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The waiting calls of one caller that are for one program, and need the same things. They stand by priority, and then
/// as they were spawned; of a function that has children, the deeper ones come first. What holds up the first holds up
/// all, so a decision costs the same at any length.
///
/// @param <C> the type that represents calls
final class Line<C> {
    private static final Comparator<Ticket<?>> AS_SPAWNED = (one, other) -> {
        if (one.priority != other.priority) {
            return Integer.compare(other.priority, one.priority);
        }
        return one.sequence != other.sequence
                ? Long.compare(one.sequence, other.sequence)
                : Integer.compare(one.arrival, other.arrival);
    };

    /// Only calls of one priority differ in that depth.
    private static final Comparator<Ticket<?>> ORDER = (one, other) -> one.depthInLine != other.depthInLine
            ? Integer.compare(other.depthInLine, one.depthInLine)
            : AS_SPAWNED.compare(one, other);

    /// @param urgency is equal for calls with about the same time, so that the first is the first to become urgent
    /// @param priority is set for calls that stand by depth, or a parent of a high one could hide the child that it
    ///     waits for
    record Key(
            Caller caller,
            long rootCaller,
            FunctionProfile function,
            Set<String> resources,
            boolean goesFirst,
            long urgency,
            @Nullable Integer priority) {
        static Key of(Ticket<?> ticket) {
            return new Key(
                    ticket.caller,
                    ticket.place.rootCaller(),
                    ticket.function,
                    ticket.needs.resources().keySet(),
                    ticket.needs.goesFirst(),
                    ticket.urgency(),
                    ticket.depthInLine > 0 ? ticket.priority : null);
        }
    }

    final Key key;

    /// The programs that have spawned the roots take turns, and within each the callers that send its calls.
    final Share ofProgram;

    final Share ofCaller;
    final NavigableSet<Ticket<C>> tickets = new TreeSet<>(ORDER);

    /// Those of them whose files were requested. Retries and priorities can push them far back.
    final NavigableSet<Ticket<C>> fetching = new TreeSet<>(ORDER);

    /// What the last decision has found for the first call.
    Obstacle obstacle = Obstacle.SLOT;

    /// For how many of its calls the last decision has found a child process on its way.
    int childrenComing;

    // How many calls have arrived, when the first, and when the last of each group of a burst.
    int arrivals;
    long firstArrivalNanos;
    long lastGroupNanos;

    // How quickly its calls have started lately, whatever they have waited for.
    double recentStarts;
    long lastStartNanos;
    long longestGapNanos;

    // How many of its calls have such a consent.
    int given;
    int returned;
    int returnedAsBusy;

    private long keptProgramTurn = Long.MAX_VALUE;
    private long keptCallerTurn = Long.MAX_VALUE;

    /// The place of some lines among those that take turns with them. Kept by the [WaitingLines].
    static final class Share {
        final Object key;
        long turn;
        int lines;

        Share(Object key) {
            this.key = key;
        }
    }

    Line(Key key, Share ofProgram, Share ofCaller) {
        this.key = key;
        this.ofProgram = ofProgram;
        this.ofCaller = ofCaller;
    }

    Ticket<C> first() {
        return tickets.first();
    }

    int size() {
        return tickets.size();
    }

    /// How many calls from the first on need the same as one of them, which counts in any case.
    int countLike(Ticket<C> ticket, long most) {
        int count = 0;
        for (var all = tickets.iterator(); count < most && all.hasNext(); count++) {
            if (!all.next().needs.equals(ticket.needs)) {
                break;
            }
        }
        return Math.max(1, count);
    }

    /// One of the calls that have the priority and the depth of the first.
    ///
    /// @param position from 0 for the first to 1 for the last, by their numbers
    Ticket<C> at(double position) {
        long from = first().sequence;
        return lastUpTo(from + (long) (position * (lastUpTo(Long.MAX_VALUE).sequence - from)));
    }

    private Ticket<C> lastUpTo(long sequence) {
        Ticket<C> first = first();
        Ticket<C> bound = first.numbered(sequence);
        bound.arrival = Integer.MAX_VALUE;
        return Objects.requireNonNullElse(tickets.floor(bound), first);
    }

    void count(Ticket.Consent consent, int change) {
        given += consent == Ticket.Consent.GIVEN ? change : 0;
        returned += consent.isReturned() ? change : 0;
        returnedAsBusy += consent == Ticket.Consent.RETURNED_AS_BUSY ? change : 0;
    }

    /// @param periodNanos for about how long a start counts as recent
    void started(Ticket<C> ticket, long periodNanos, long now) {
        long gap = now - (recentStarts == 0 ? ticket.arrivedNanos : lastStartNanos);
        recentStarts = 1 + recentStarts * Math.exp(-(double) gap / periodNanos);
        longestGapNanos = Math.max(gap, longestGapNanos - gap); // calls that start in waves have short gaps too
        lastStartNanos = now;
    }

    /// For how long none of its calls has started.
    long stalledNanos(long now) {
        return now - (recentStarts == 0 ? firstArrivalNanos : lastStartNanos);
    }

    /// Keeps its place among the lines until [#hadTurn], whichever other calls of its caller start.
    void keepTurn() {
        keptProgramTurn = programTurn();
        keptCallerTurn = callerTurn();
    }

    void hadTurn() {
        keptProgramTurn = keptCallerTurn = Long.MAX_VALUE;
    }

    private long programTurn() {
        return Math.min(keptProgramTurn, ofProgram.turn);
    }

    private long callerTurn() {
        return Math.min(keptCallerTurn, ofCaller.turn);
    }

    /// Orders lines by priority, then by the turns of their programs and callers, then as their first calls were
    /// spawned.
    int compareTurn(Line<C> other) {
        if (first().priority == other.first().priority) {
            if (key.goesFirst != other.key.goesFirst) {
                return key.goesFirst ? -1 : 1;
            }
            if (programTurn() != other.programTurn()) {
                return Long.compare(programTurn(), other.programTurn());
            }
            if (callerTurn() != other.callerTurn()) {
                return Long.compare(callerTurn(), other.callerTurn());
            }
        }
        return AS_SPAWNED.compare(first(), other.first());
    }
}
