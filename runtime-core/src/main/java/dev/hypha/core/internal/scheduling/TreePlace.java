package dev.hypha.core.internal.scheduling;

/// Where a call stands in a tree of nested calls.
///
/// @param rootCaller stands for the program that has spawned the root; such programs take turns
/// @param depth the number of calls that may wait for this one: 0 for a root, and for a detached call
public record TreePlace(long rootCaller, int depth) {
    /// The depth below a node of a release that does not pass it on.
    public static final int UNKNOWN_DEPTH = Integer.MAX_VALUE;

    public TreePlace ofChildren() {
        return isKnown() ? new TreePlace(rootCaller, depth + 1) : this;
    }

    public TreePlace ofDetached() {
        return new TreePlace(rootCaller, 0);
    }

    public boolean isKnown() {
        return depth != UNKNOWN_DEPTH;
    }
}
