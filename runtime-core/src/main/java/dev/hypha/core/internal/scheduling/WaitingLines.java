package dev.hypha.core.internal.scheduling;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The order of the calls that wait for a processor: by priority, then by the turns of their callers, then as each
/// caller has spawned them. Calls that differ only in the last form a line, and a search reads only the first of each.
///
/// @param <C> the type that represents calls
final class WaitingLines<C> {
    private static final Comparator<Ticket<?>> AS_SPAWNED =
            (one, other) -> one.terms.sequence() != other.terms.sequence()
                    ? Long.compare(one.terms.sequence(), other.terms.sequence())
                    : Long.compare(one.arrival, other.arrival);

    /// @param urgency is equal for calls with about the same time, so that the first of a line is the first to be
    /// urgent
    private record Key(Object caller, int priority, FunctionProfile function, int urgency) {
        static Key of(Ticket<?> ticket) {
            return new Key(
                    ticket.terms.caller(),
                    ticket.terms.priority(),
                    ticket.function,
                    ticket.passesLimit ? -1 : Long.numberOfLeadingZeros(ticket.time));
        }
    }

    private static final class Caller {
        long turn;
        int lines;

        Caller(long turn) {
            this.turn = turn;
        }
    }

    /// A ticket knows its line while it waits, so it starts or leaves without a search or an allocation.
    static final class Line<C> {
        private final Key key;
        private final Caller caller;
        private final NavigableSet<Ticket<C>> tickets = new TreeSet<>(AS_SPAWNED);

        private Line(Key key, Caller caller) {
            this.key = key;
            this.caller = caller;
        }

        private boolean isBefore(Line<C> other) {
            Ticket<C> own = tickets.first();
            Ticket<C> others = other.tickets.first();
            if (own.terms.priority() != others.terms.priority()) {
                return own.terms.priority() > others.terms.priority();
            }
            return caller.turn != other.caller.turn
                    ? caller.turn < other.caller.turn
                    : AS_SPAWNED.compare(own, others) < 0;
        }
    }

    private final Map<Key, Line<C>> lines = new LinkedHashMap<>();
    private final Map<Object, Caller> callers = new HashMap<>();
    private long steps;
    private int size;

    void add(Ticket<C> ticket) {
        ticket.arrival = ++steps;
        Key key = Key.of(ticket);
        @Nullable Line<C> line = lines.get(key);
        if (line == null) {
            line = new Line<>(key, callers.computeIfAbsent(key.caller, _ -> new Caller(steps)));
            line.tickets.add(ticket); // first, so that a full heap leaves no empty line
            lines.put(key, line);
            line.caller.lines++;
        } else {
            line.tickets.add(ticket);
        }
        ticket.line = line;
        ticket.function.countWaiting(1);
        size++;
    }

    /// @param hadTurn whether the other callers come first from now on
    void remove(Ticket<C> ticket, boolean hadTurn) {
        @Nullable Line<C> line = ticket.line;
        if (line == null) {
            return;
        }
        line.tickets.remove(ticket);
        ticket.line = null;
        ticket.function.countWaiting(-1);
        size--;
        if (hadTurn) {
            line.caller.turn = ++steps;
        }
        if (line.tickets.isEmpty()) {
            lines.remove(line.key);
            if (--line.caller.lines == 0) {
                callers.remove(line.key.caller);
            }
        }
    }

    /// The call whose turn comes first, of those that lead a line and meet a condition; or null.
    @Nullable
    Ticket<C> first(Predicate<Ticket<C>> condition) {
        @Nullable Line<C> best = null;
        for (Line<C> each : lines.values()) {
            if ((best == null || each.isBefore(best)) && condition.test(each.tickets.first())) {
                best = each;
            }
        }
        return best == null ? null : best.tickets.first();
    }

    /// The line of a waiting call, which must not be changed.
    NavigableSet<Ticket<C>> lineOf(Ticket<C> ticket) {
        return Objects.requireNonNull(ticket.line).tickets;
    }

    List<NavigableSet<Ticket<C>>> all() {
        List<NavigableSet<Ticket<C>>> all = new ArrayList<>();
        lines.values().forEach(each -> all.add(each.tickets));
        return all;
    }

    int lineCount() {
        return lines.size();
    }

    int size() {
        return size;
    }
}
