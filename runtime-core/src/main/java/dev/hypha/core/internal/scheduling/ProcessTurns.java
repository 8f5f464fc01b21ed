package dev.hypha.core.internal.scheduling;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Gives each class a [ProcessTurn] in the memory for child processes.
///
/// @param <C> the type that represents calls
final class ProcessTurns<C> {

    private final Map<Ticket<C>, Turn> running = new HashMap<>();

    /// The turns whose last call has ended.
    private final List<Turn> open = new ArrayList<>();

    private record Turn(Ticket<?> last, ProcessTurn time) {
        boolean isFor(Ticket<?> ticket) {
            return Objects.equals(last.needs.processClass(), ticket.needs.processClass());
        }
    }

    void granted(Ticket<C> ticket, long now) {
        if (ticket.needs.processClass() != null && !running.containsKey(ticket)) {
            Turn turn = open.stream()
                    .filter(each -> each.isFor(ticket))
                    .findFirst()
                    .orElse(new Turn(ticket, ProcessTurn.NEW));
            running.put(ticket, new Turn(ticket, turn.time.withCall(now)));
            if (!open.remove(turn)) {
                // The new child takes their memory. With more turns than children, each call would start a JVM.
                open.removeIf(each -> each.last.held == 0);
            }
        }
    }

    void ended(Ticket<C> ticket, long now) {
        @Nullable Turn turn = running.isEmpty() ? null : running.remove(ticket);
        if (turn != null && turn.time.goesOn(1, now)) {
            open.add(turn);
        }
    }

    /// Puts the lines that can continue a turn before those of other classes, if these need the memory. All of
    /// them move, because calls may free their memory in another order than their functions have ended.
    void reorder(List<Line<C>> lines, Resources<C> resources) {
        if (open.isEmpty()) {
            return;
        }
        int first = -1;
        int moved = 0;
        for (int i = 0; i < lines.size(); i++) {
            Ticket<C> next = lines.get(i).first();
            first = first < 0 && next.needs.processClass() != null ? i : first;
            if (open.stream().anyMatch(each -> each.isFor(next))
                    && next.priority == lines.get(first).first().priority
                    && resources.areShortFor(next)) {
                Collections.rotate(lines.subList(first + moved, i + 1), 1);
                moved++;
            }
        }
        if (moved == 0) {
            open.clear();
        }
    }
}
