package dev.hypha.durable.internal.worker;

import dev.hypha.durable.internal.store.History;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The stored markers whose new branch a run is not known to take. Used by the function's thread.
///
/// Code without a marker may add to the history behind it, and code with the marker may come back later. A note says
/// which of the two has begun to add last.
final class OwedMarkers {
    private final Set<History.Operation> owed = new HashSet<>();
    private final Set<History.Operation> doubted = new HashSet<>();
    private final Map<String, History.Entry> newestNotes = new HashMap<>();

    /// @param entry given in the order of the history
    void read(History.Entry entry) {
        History.Operation operation = entry.operation();
        if (operation.isMarker() && !entry.isAside()) {
            owed.add(operation);
        } else if (operation.equals(History.Operation.unasked(operation.name()))
                || operation.equals(History.Operation.reasked(operation.name()))) {
            newestNotes.put(operation.name(), entry);
        }
    }

    void made(History.Operation operation) {
        owed.remove(operation);
    }

    /// Notes that the run has asked for a marker behind which code without it has gone on. That may have been the old
    /// branch or the new one, so the marker stays owed.
    void doubt(History.Operation marker) {
        doubted.add(marker);
    }

    boolean isEmpty() {
        return owed.isEmpty();
    }

    boolean contains(History.Operation operation) {
        return owed.contains(operation);
    }

    boolean isDoubted(History.Operation marker) {
        return doubted.contains(marker);
    }

    private History.Operation noteOfThisRun(History.Operation marker) {
        return isDoubted(marker) ? History.Operation.reasked(marker.name()) : History.Operation.unasked(marker.name());
    }

    /// The notes that the run must store before it adds to the history.
    List<History.Operation> dueNotes() {
        return owed.stream()
                .map(this::noteOfThisRun)
                .filter(note -> !newestNotes.containsKey(note.name())
                        || !newestNotes.get(note.name()).operation().equals(note))
                .toList();
    }

    /// Whether an entry was made by code that asked for the marker if this run does, and otherwise did not.
    boolean wasMadeAlike(History.Operation marker, History.Entry entry) {
        History.Entry note = newestNotes.get(marker.name());
        return note != null && note.operation().equals(noteOfThisRun(marker)) && note.precedes(entry);
    }
}
