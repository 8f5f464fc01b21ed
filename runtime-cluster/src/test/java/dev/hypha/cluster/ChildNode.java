package dev.hypha.cluster;

import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;

/// Starts a node in a separate JVM, and waits until it accepts calls.
final class ChildNode {
    private ChildNode() {}

    /// Starts [NodeMain].
    static ChildJvm start(String... arguments) throws IOException {
        return ready(JvmCommand.of(NodeMain.class, arguments).start());
    }

    /// Waits for a program that contains a node.
    static ChildJvm ready(ChildJvm program) {
        String unusedEndpoint = program.endpoint();
        return program;
    }
}
