package dev.hypha.cli.internal.job;

import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClusterRuntime;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The `job master` command: starts the masters of graph jobs and of streams, unless they run.
@Command(
        name = "master",
        description = "Starts the masters of graph jobs and of streams, unless they run. If the node of a master is"
                + " lost, another node starts one that continues. Nodes that set jobs.store need no such command.",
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
    protected int run(ClusterRuntime runtime) throws InterruptedException {
        KindQuestions.askInTurn(KINDS, kind -> {
            kind.startMaster(runtime, store, options);
            return kind;
        });
        return OK;
    }
}
