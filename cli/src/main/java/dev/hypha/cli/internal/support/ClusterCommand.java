package dev.hypha.cli.internal.support;

import dev.hypha.NodeId;
import dev.hypha.cluster.ClientOptions;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.Operator;
import dev.hypha.transport.TransportException;
import java.util.Collection;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;

/// A command that connects to a cluster as a client while it runs.
public abstract class ClusterCommand extends Subcommand {
    @Mixin
    private final ClientOptions client;

    protected ClusterCommand(Surroundings surroundings) {
        super(surroundings);
        client = new ClientOptions(surroundings.environment());
    }

    /// Whether a flag or a variable names a node to connect to.
    protected final boolean hasPeers() {
        return client.hasPeers();
    }

    @Override
    public Integer call() throws InterruptedException {
        client.unknownVariables().forEach(warning -> err().println("hypha: " + warning));
        try (ClusterRuntime runtime = connect(client)) {
            return run(runtime);
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        } catch (IllegalStateException | TransportException e) {
            err().println("hypha: " + e.getMessage());
            return NOT_WELL;
        }
    }

    /// Connects for a few requests.
    protected ClusterRuntime connect(ClientOptions options) {
        DefaultLog.quiet();
        return options.connectBriefly();
    }

    /// The message about a node that cannot be called.
    protected static String noNode(String name, Operator operator) throws InterruptedException {
        Collection<NodeId> workers = operator.workers();
        return workers.contains(new NodeId(name))
                ? "node " + name + " cannot be reached"
                : "there is no node '" + name + "'; there are "
                        + workers.stream().map(NodeId::name).collect(Collectors.joining(", "));
    }

    /// Runs the command.
    ///
    /// @return the exit code
    protected abstract int run(ClusterRuntime runtime) throws InterruptedException;
}
