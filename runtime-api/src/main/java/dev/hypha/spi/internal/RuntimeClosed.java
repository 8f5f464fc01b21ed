package dev.hypha.spi.internal;

import dev.hypha.NodeId;

/// The cause of each exception by which a runtime refuses work because it drains or is closed. Those exceptions have
/// released types, which say less.
public final class RuntimeClosed extends Exception {
    private static final long serialVersionUID = 1;

    /// The code with which the messages of these exceptions begin.
    public static final String CODE = "HYP-RUN-001";

    /// It has no stack of its own.
    public RuntimeClosed() {
        super(null, null, false, false);
    }

    /// The refusal of a node.
    public static IllegalStateException refusalOf(NodeId node) {
        return new IllegalStateException(CODE + " the runtime of node " + node + " is closed", new RuntimeClosed());
    }
}
