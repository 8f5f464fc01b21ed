package dev.hypha.cli;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.graph.GraphCluster;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.MasterSettings;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamException;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The `job master` command: starts the masters of graph jobs and of streams, unless they run.
@Command(
        name = "master",
        description = "Starts the masters of graph jobs and of streams, unless they run. If the node of a master is"
                + " lost, another node starts one that continues.",
        footer = {
            "",
            "Exit code 0: such a master answers; 1: none does, one leads that has another store, its store cannot be opened,"
                    + " or no node could be reached; 2: wrong usage.",
            "",
            "  hypha job master --peer tcp://127.0.0.1:7101 --store file --option path=/data/hypha"
        })
final class JobMasterCommand extends JobCommand {
    @Option(
            names = "--store",
            paramLabel = "NAME",
            description = "The checkpoint store for its records of jobs, which all nodes must reach (default: the"
                    + " memory of its node).",
            defaultValue = "memory")
    private String store = "memory";

    @Option(
            names = "--option",
            paramLabel = "KEY=VALUE",
            description = "An option of the store, such as path=/data/hypha; repeat for more.")
    private Map<String, String> options = Map.of();

    JobMasterCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    int run(ClusterRuntime runtime) throws InterruptedException {
        MasterSettings settings = new MasterSettings(store, options);
        Optional<GraphException> withoutGraphs = Optional.empty();
        try {
            GraphCluster.startMaster(runtime, settings);
        } catch (GraphException e) {
            withoutGraphs = Optional.of(e);
            if (!JobKinds.isUnavailable(e)) {
                throw e;
            }
        }
        try {
            StreamCluster.startMaster(runtime, settings.store(), settings.options());
        } catch (StreamException e) {
            if (!JobKinds.isUnavailable(e)) {
                throw e;
            }
            if (withoutGraphs.isPresent()) {
                throw withoutGraphs.get();
            }
        }
        return OK;
    }
}
