package dev.hypha.core.internal.bridge;

import dev.hypha.DistributedRuntime;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Leads from a runtime to its [NodeBridge]. The package of the node hands in the way, because a public method there
/// would make the bridge a part of the API.
public final class BridgeLookup {
    private static volatile @Nullable Function<DistributedRuntime, NodeBridge> lookup;

    private BridgeLookup() {}

    /// Called once, before the first node exists.
    public static void install(Function<DistributedRuntime, NodeBridge> given) {
        lookup = given;
    }

    static NodeBridge find(DistributedRuntime runtime) {
        if (lookup == null) {
            initializeInstaller(); // a runtime of Spring is an object before it has a node
        }
        return Objects.requireNonNull(lookup).apply(runtime);
    }

    private static void initializeInstaller() {
        try {
            Class.forName("dev.hypha.core.NodeServices");
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("the jar of runtime-core is incomplete", e);
        }
    }
}
