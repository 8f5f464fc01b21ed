package dev.hypha;

/// The keys of the labels that have a meaning for Hypha itself.
public final class NodeLabels {
    /// The zone of a node. Nodes of one zone may fail together.
    public static final String ZONE = "zone";
    /// The machine that a node runs on; several nodes may share one.
    public static final String HOST = "host";
    /// Set on nodes with GPUs, to their kind; also the name of the resource that counts them.
    public static final String GPU = "gpu";

    /// The prefix of restricted labels. A node gets them from its certificate or the operator's policy and cannot
    /// set them itself, so placements and policies can rely on them.
    public static final String RESTRICTED_PREFIX = "node.hypha.dev/";

    /// The number of a node's [NodeIncarnation]. Only placement sees it.
    public static final String INCARNATION = "hypha.incarnation";

    private static final String RESOURCE_PREFIX = "resource/";

    private NodeLabels() {}

    /// Whether a node is not allowed to set this label itself.
    ///
    /// @param key the label's key
    /// @return true if it begins with [#RESTRICTED_PREFIX]
    public static boolean isRestricted(String key) {
        return key.startsWith(RESTRICTED_PREFIX);
    }

    /// The label that contains the amount that a node has of a resource. Nodes set it automatically.
    ///
    /// @param name the resource
    /// @return `resource/` and the name
    public static String resource(String name) {
        return RESOURCE_PREFIX + name;
    }
}
