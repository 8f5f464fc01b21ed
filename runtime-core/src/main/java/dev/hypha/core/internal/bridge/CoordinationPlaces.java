package dev.hypha.core.internal.bridge;

import java.util.Map;
import java.util.Set;

/// The settings by which a runtime tells coordination where its state lies, beside those that users write.
public final class CoordinationPlaces {
    /// The key of the algorithm.
    public static final String ALGORITHM = "coordination.algorithm";

    /// The algorithm of `hypha run`: the state is in the memory of the program, which all its clients share.
    public static final String IN_PROGRAM = "in-program";

    /// The key that marks a local runtime with a configured store. Its value is the configured name of the cluster.
    public static final String WITHOUT_NETWORK = "coordination.without-network";

    /// The key of the message with which a local runtime refuses all operations, because it cannot use their state.
    public static final String REFUSAL = "coordination.refusal";

    private CoordinationPlaces() {}

    /// Whether the nodes of a cluster share a state that outlasts each of them.
    public static boolean isReplicated(Map<String, String> settings) {
        return !Set.of("single", IN_PROGRAM).contains(settings.getOrDefault(ALGORITHM, "single"))
                && !settings.containsKey(WITHOUT_NETWORK);
    }
}
