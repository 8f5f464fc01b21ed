package dev.hypha.cli.internal.job;

import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClusterRuntime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The `job savepoint` command: makes, lists and deletes the savepoints in the store of a stream.
@Command(
        name = "savepoint",
        description = "Copies the newest checkpoint of a stream under a name, and keeps the copy until it is deleted."
                + " Pause the stream first if the copy must contain all that it has read.",
        footer = {
            "",
            "Exit code 0: done; 1: there is no such job, checkpoint or savepoint, or no node could be reached;"
                    + " 2: wrong usage.",
            "",
            "  hypha job savepoint views before-upgrade",
            "  hypha job submit views.yaml --from before-upgrade"
        })
final class JobSavepointCommand extends JobCommand {
    @Mixin
    private OutputFormat output = new OutputFormat();

    @Parameters(index = "0", paramLabel = "JOB", description = "The stream's id, or its name.")
    private String job = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "The savepoint. Without it, the savepoints in the stream's store are listed.")
    private Optional<String> name = Optional.empty();

    @Option(names = "--delete", description = "Delete the savepoint.")
    private boolean delete;

    JobSavepointCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (delete && name.isEmpty()) {
            throw wrong("--delete needs the name of a savepoint; 'hypha job savepoint " + job + "' lists them");
        }
        return super.call();
    }

    @Override
    protected int run(ClusterRuntime runtime) throws InterruptedException {
        JobCommands.Job found = find(runtime, job);
        JobCommands.Savepoints savepoints = found.savepoints()
                .orElseThrow(() -> wrong("savepoints are for streams, and '" + job + "' is a "
                        + found.kind().noun() + "; pause it to keep its state"));
        if (name.isEmpty()) {
            List<String> names = savepoints.names();
            print(Map.of("savepoints", names), names.isEmpty() ? List.of("there are no savepoints") : names);
        } else if (delete) {
            savepoints.delete(name.get());
            print(Map.of("deleted", name.get()), List.of("deleted the savepoint " + name.get()));
        } else {
            long checkpoint = savepoints.save(name.get());
            print(
                    Map.of("savepoint", name.get(), "checkpoint", checkpoint),
                    List.of("saved checkpoint " + checkpoint + " as " + name.get()));
        }
        return OK;
    }

    private void print(Map<String, Object> tree, List<String> lines) {
        if (output.isJson()) {
            OutputFormat.print(out(), new TreeMap<>(tree));
        } else {
            lines.stream().map(DisplayText::line).forEach(out()::println);
        }
    }
}
