package dev.hypha.jobs.internal;

import dev.hypha.NodeId;
import java.util.List;

/// A driver's report on its job. The master needs only this part of it; the rest is for the job's own kind.
public interface JobNews {
    /// The node of the driver.
    NodeId driver();

    /// The node of each worker; empty while the driver has no slots.
    List<NodeId> workers();

    /// Whether the job has stored its current state since this driver began, so that losing the driver costs little.
    default boolean hasProgressed() {
        return false;
    }
}
