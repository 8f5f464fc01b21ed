package dev.hypha.coordination.internal.net;

import java.util.List;

/// The facts that are fixed when a cluster's coordination is founded. Each member stores them.
///
/// @param id a random number that tells clusters apart
/// @param founders the ids of the first members; the first one has proposed the bootstrap config
/// @param groups the first members of each group
public record BootstrapConfig(long id, List<String> founders, List<List<String>> groups) {
    /// Whether the logs are in a shared store, so that groups have no fixed members.
    public boolean usesSharedStore() {
        return founders.isEmpty();
    }
}
