package dev.hypha.core.internal.scheduling;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Gives each class a [ProcessTurn] in the memory for child processes.
///
/// @param <C> the type that represents calls
final class ProcessTurns<C> {

    private final Map<Ticket<C>, Turn> running = new HashMap<>();

    /// The turns whose last call has ended.
    private final List<Turn> open = new ArrayList<>();

    private record Turn(Object processClass, ProcessTurn time) {
        boolean isFor(Ticket<?> ticket) {
            return processClass.equals(ticket.needs.processClass());
        }
    }

    void granted(Ticket<C> ticket, long now) {
        @Nullable Object processClass = ticket.needs.processClass();
        if (processClass != null && !running.containsKey(ticket)) {
            Turn turn = open.stream()
                    .filter(each -> each.isFor(ticket))
                    .findFirst()
                    .orElse(new Turn(processClass, ProcessTurn.NEW));
            running.put(ticket, new Turn(processClass, turn.time.withCall(now)));
            open.remove(turn);
        }
    }

    void ended(Ticket<C> ticket, long now) {
        @Nullable Turn turn = running.isEmpty() ? null : running.remove(ticket);
        if (turn != null && turn.time.goesOn(1, now)) {
            open.add(turn);
        }
    }

    /// Puts a line that can continue a turn before those of other classes, if these compete for the memory.
    void reorder(List<Line<C>> lines, Resources<C> resources) {
        if (open.isEmpty()) {
            return;
        }
        int first = -1;
        for (int i = 0; i < lines.size(); i++) {
            Ticket<C> next = lines.get(i).first();
            first = first < 0 && next.needs.processClass() != null ? i : first;
            if (open.stream().anyMatch(each -> each.isFor(next))
                    && next.priority == lines.get(first).first().priority
                    && resources.areShortFor(next)) {
                Collections.rotate(lines.subList(first, i + 1), 1);
                return;
            }
        }
        open.clear();
    }
}
