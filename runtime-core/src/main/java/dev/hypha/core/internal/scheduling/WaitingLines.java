package dev.hypha.core.internal.scheduling;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/// All calls that wait in a [CallQueue], each in its [Line].
///
/// @param <C> the type that represents calls
final class WaitingLines<C> {
    private final Map<Line.Key, Line<C>> byKey = new HashMap<>();
    private final List<Line<C>> lines = new ArrayList<>();
    private final Comparator<Line<C>> order = Line::compareTurn;
    private long steps;
    private int size;

    void add(Ticket<C> ticket) {
        if (ticket.state == Ticket.State.WAITING) {
            return;
        }
        Line<C> line = byKey.computeIfAbsent(Line.Key.of(ticket), Line::new);
        if (!line.equals(ticket.line)) { // else the step is repeated, and the line may have it already
            ticket.arrival = (int) ++steps;
            ticket.line = line;
        }
        line.tickets.add(ticket);
        if (line.size() == 1) {
            lines.add(line);
            line.firstArrivalNanos = ticket.arrivedNanos;
            if (ticket.caller.lines++ == 0) {
                ticket.caller.turn = ++steps;
            }
        }
        ticket.state = Ticket.State.WAITING;
        count(line, ticket, 1);
    }

    /// Gives a call its next state, and takes it out of its line if it waits.
    void remove(Ticket<C> ticket, Ticket.State next) {
        if (ticket.state == Ticket.State.WAITING) {
            Line<C> line = Objects.requireNonNull(ticket.line);
            if (line.size() == 1) {
                byKey.remove(line.key); // first, as only this needs memory
                lines.remove(line);
                ticket.caller.lines--;
            }
            line.tickets.remove(ticket);
            line.fetching.remove(ticket);
            count(line, ticket, -1);
            if (next == Ticket.State.GRANTED) {
                ticket.caller.turn = ++steps;
                line.hadTurn();
            }
        }
        ticket.state = next;
    }

    private void count(Line<C> line, Ticket<C> ticket, int change) {
        line.count(ticket.consent, change);
        ticket.function.waiting += change;
        size += change;
    }

    /// The lines in the order of their turns.
    List<Line<C>> inOrder() {
        if (lines.size() > 1) {
            lines.sort(order);
        }
        return lines;
    }

    List<Line<C>> all() {
        return lines;
    }

    int size() {
        return size;
    }

    /// The number of calls in some of the lines.
    int size(Predicate<Line<C>> which) {
        int calls = 0;
        for (Line<C> each : lines) {
            calls += which.test(each) ? each.size() : 0;
        }
        return calls;
    }
}
