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
            Comparator.comparingLong((Ticket<?> each) -> each.terms.sequence()).thenComparingLong(each -> each.arrival);

    private record Key(Object caller, int priority, FunctionProfile function) {
        static Key of(Ticket<?> ticket) {
            return new Key(ticket.terms.caller(), ticket.terms.priority(), ticket.function);
        }
    }

    private static final class Caller {
        long turn;
        int lines;

        Caller(long turn) {
            this.turn = turn;
        }
    }

    private record Line<C>(Caller caller, NavigableSet<Ticket<C>> tickets) {
        boolean isBefore(Line<C> other) {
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
            line = new Line<>(callers.computeIfAbsent(key.caller, _ -> new Caller(steps)), new TreeSet<>(AS_SPAWNED));
            line.tickets.add(ticket); // first, so that a full heap leaves no empty line
            lines.put(key, line);
            line.caller.lines++;
        } else {
            line.tickets.add(ticket);
        }
        ticket.isInLine = true;
        ticket.function.waiting++;
        size++;
    }

    /// @param hadTurn whether the other callers come first from now on
    void remove(Ticket<C> ticket, boolean hadTurn) {
        if (!ticket.isInLine) {
            return;
        }
        Key key = Key.of(ticket);
        Line<C> line = Objects.requireNonNull(lines.get(key));
        line.tickets.remove(ticket);
        ticket.isInLine = false;
        ticket.function.waiting--;
        size--;
        if (hadTurn) {
            line.caller.turn = ++steps;
        }
        if (line.tickets.isEmpty()) {
            lines.remove(key);
            if (--line.caller.lines == 0) {
                callers.remove(key.caller);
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
        return Objects.requireNonNull(lines.get(Key.of(ticket))).tickets;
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
