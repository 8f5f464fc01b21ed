package dev.hypha.cli.internal.runs;

import dev.hypha.cli.internal.run.detached.Runs;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.Surroundings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `hypha runs rm`.
@Command(
        name = "rm",
        description = "Deletes the description and the output of runs that have ended; their results stay.")
final class RemoveCommand extends RunsCommand {
    @Parameters(paramLabel = "NAME", arity = "1..*", description = "The runs, as 'hypha runs ls' names them.")
    private List<String> names = List.of();

    RemoveCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    int run(Runs runs) throws IOException, InterruptedException {
        for (String each : names) {
            runs.remove(each);
            if (!format.isJson()) {
                out().println("deleted " + each);
            }
        }
        if (format.isJson()) {
            OutputFormat.print(out(), Map.of("deleted", names));
        }
        return OK;
    }
}
