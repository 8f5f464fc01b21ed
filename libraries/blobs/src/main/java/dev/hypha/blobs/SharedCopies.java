package dev.hypha.blobs;

import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.blobs.internal.LeaseInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The copies of shared values that workers have. Nothing in it gives the right to read them.
///
/// @param copies ordered by value and node
/// @param missing why each of the other workers has not answered
public record SharedCopies(List<Copy> copies, Map<NodeId, String> missing) {
    /// One worker's copy of a value.
    ///
    /// @param value the name of the value in messages
    /// @param node the worker
    /// @param bytes its size on the disk
    /// @param file whether it was shared as a file
    /// @param owner whose quota it counts towards
    /// @param kept false for a spare copy, which the worker drops when it needs room
    /// @param remaining how long it stays, unless its owner renews or closes it
    public record Copy(
            String value, NodeId node, long bytes, boolean file, String owner, boolean kept, Duration remaining) {}

    /// Copies the collections.
    public SharedCopies {
        copies = List.copyOf(copies);
        missing = Map.copyOf(missing);
    }

    static SharedCopies of(Map<NodeId, Outcome<List<LeaseInfo>>> answers) {
        List<Copy> copies = new ArrayList<>();
        Map<NodeId, String> missing = new TreeMap<>();
        answers.forEach((node, answer) -> {
            switch (answer) {
                case Outcome.Success(var leases) ->
                    leases.forEach(each -> copies.add(new Copy(
                            each.name(),
                            node,
                            each.bytes(),
                            each.file(),
                            each.owner(),
                            each.kept(),
                            each.remaining())));
                case Outcome.Failed(var _, var failure) -> missing.put(node, failure.message());
            }
        });
        copies.sort(Comparator.comparing(Copy::value).thenComparing(Copy::node));
        return new SharedCopies(copies, missing);
    }
}
