package dev.hypha.stream.internal.cluster;

import dev.hypha.Placement;

/// How many workers a job wants, and where.
///
/// @param selector the labels of the nodes that have the program, or empty for all
public record Staffing(int workers, int perNode, String selector) {
    public Placement placement() {
        return selector.isEmpty() ? Placement.ANY : Placement.selecting(selector);
    }
}
