package dev.hypha.cli;

import dev.hypha.cluster.ClientOptions;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.graph.GraphFunctionsCatalogue;
import dev.hypha.stream.StreamFunctionsCatalogue;

/// A command about graph jobs and streams.
abstract class JobCommand extends ClusterCommand {
    JobCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    final ClusterRuntime connect(ClientOptions options) {
        LogSetup.quiet();
        return options.connectBriefly(new GraphFunctionsCatalogue(), new StreamFunctionsCatalogue());
    }
}
