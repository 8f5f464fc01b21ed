package dev.hypha.spi.internal;

/// The [Library] of a consensus engine. Its section is `coordination.ALGORITHM`, and is checked if
/// `coordination.algorithm` selects the engine. An engine without this declaration has no keys, and needs both a
/// folder and members.
public interface EngineLibrary extends Library {
    /// The value of `coordination.algorithm` that selects the engine.
    ///
    /// @return in lower case
    String algorithm();

    /// Whether `coordination.folder` must be set. A node without a folder is a new member after each start.
    ///
    /// @return false if the engine keeps no files on the node
    boolean needsFolder();

    /// Whether `coordination.members` or `coordination.expect` must be set. Without both, a worker joins the members
    /// that it finds, and otherwise begins alone, as with `expect: 1`.
    ///
    /// @return false if the engine stays consistent when two workers begin alone
    boolean needsMembers();

    @Override
    default String section() {
        return "coordination." + algorithm();
    }
}
