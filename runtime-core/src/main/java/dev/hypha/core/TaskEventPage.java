package dev.hypha.core;

import java.util.List;

/// The next events that a node has kept for a subscriber. The node numbers all that match, also those that it drops.
///
/// @param feed names this numbering; it changes if the node has forgotten the subscriber
/// @param first the number of the first event
/// @param events events without a gap between them
public record TaskEventPage(long feed, long first, List<TaskEvent> events) {
    /// Copies the list.
    public TaskEventPage {
        events = List.copyOf(events);
    }
}
