package dev.hypha.cli.internal.runs;

import dev.hypha.cli.internal.run.detached.Follower;
import dev.hypha.cli.internal.run.detached.Runs;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.Surroundings;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `hypha runs attach`.
@Command(
        name = "attach",
        description = "Shows a run's output from its start to its end, and exits with its exit code.",
        footer = {
            "",
            "Ctrl-C leaves the run alone. With -o json, all output goes to standard error,",
            "and the run's last state to standard output."
        })
final class AttachCommand extends RunsCommand {
    @Parameters(paramLabel = "NAME", description = NAME)
    private String name = "";

    AttachCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    int run(Runs runs) throws IOException, InterruptedException {
        int exitCode =
                new Follower(runs, place, messages).follow(name, format.isJson() ? System.err : System.out, System.err);
        if (format.isJson()) {
            OutputFormat.print(out(), runs.status(name).json());
        }
        return exitCode;
    }
}
