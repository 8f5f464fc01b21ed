package dev.hypha.core.internal.scheduling;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;

/// All calls that wait in a [CallQueue], each in its [Line].
///
/// @param <C> the type that represents calls
final class WaitingLines<C> {
    private final Map<Line.Key, Line<C>> byKey = new HashMap<>();
    private final Map<Object, Line.Share> shares = new HashMap<>();
    private final Function<Line.Key, Line<C>> making = this::newLine;
    private final List<Line<C>> lines = new ArrayList<>();
    private final Comparator<Line<C>> order = Line::compareTurn;
    private long steps;
    private int size;

    /// The calls that one caller sends for one program.
    private record Sender(Caller caller, long rootCaller) {}

    private Line<C> newLine(Line.Key key) {
        return new Line<>(
                key,
                shares.computeIfAbsent(key.rootCaller(), Line.Share::new),
                shares.computeIfAbsent(new Sender(key.caller(), key.rootCaller()), Line.Share::new));
    }

    void add(Ticket<C> ticket) {
        if (ticket.state == Ticket.State.WAITING) {
            return;
        }
        Line<C> line = byKey.computeIfAbsent(Line.Key.of(ticket), making);
        if (!line.equals(ticket.line)) { // else the step is repeated, and the line may have it already
            ticket.arrival = (int) ++steps;
            ticket.line = line;
        }
        line.tickets.add(ticket);
        if (line.size() == 1) {
            lines.add(line);
            line.firstArrivalNanos = ticket.arrivedNanos;
            join(line.ofProgram);
            join(line.ofCaller);
        }
        ticket.state = Ticket.State.WAITING;
        count(line, ticket, 1);
    }

    /// Gives a call its next state, and takes it out of its line if it waits.
    void remove(Ticket<C> ticket, Ticket.State next) {
        if (ticket.state == Ticket.State.WAITING) {
            Line<C> line = Objects.requireNonNull(ticket.line);
            if (line.size() == 1) {
                byKey.remove(line.key); // first, as only these need memory
                forgetIfLast(line.ofProgram);
                forgetIfLast(line.ofCaller);
                lines.remove(line);
                line.ofProgram.lines--;
                line.ofCaller.lines--;
            }
            line.tickets.remove(ticket);
            line.fetching.remove(ticket);
            count(line, ticket, -1);
            if (next == Ticket.State.GRANTED) {
                line.ofProgram.turn = line.ofCaller.turn = ++steps;
                line.hadTurn();
            }
        }
        ticket.state = next;
    }

    private void join(Line.Share share) {
        if (share.lines++ == 0) {
            share.turn = ++steps;
        }
    }

    private void forgetIfLast(Line.Share share) {
        if (share.lines == 1) {
            shares.remove(share.key);
        }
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
