package dev.hypha.testkit.cluster;

import dev.hypha.cluster.NodeCommand;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.transport.Transports;
import java.nio.file.Path;
import java.util.Objects;
import picocli.CommandLine;

/// A node that ends when the process that started it ends, even if that process was killed. It has the same short
/// timeouts as the nodes of a [TestCluster], and connects through a [Routes] file.
final class TestWorkerMain {
    /// The system property that names the file.
    static final String ROUTES = "hypha.test.routes";

    private TestWorkerMain() {}

    public static void main(String[] arguments) {
        ChildJvm.endWithParent();
        Path routes = Path.of(Objects.requireNonNull(System.getProperty(ROUTES), ROUTES));
        NodeCommand command = new NodeCommand(
                System.getenv(),
                node -> node.membership(FaultyNetwork.TIMES)
                        .transport(security -> new Routes(routes, Transports.open(FaultyNetwork.WIRES, security))));
        System.exit(new CommandLine(command).execute(arguments));
    }
}
