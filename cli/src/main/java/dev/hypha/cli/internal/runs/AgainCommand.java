package dev.hypha.cli.internal.runs;

import dev.hypha.cli.internal.run.detached.Follower;
import dev.hypha.cli.internal.run.detached.Runs;
import dev.hypha.cli.internal.support.Surroundings;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hypha runs again`.
@Command(
        name = "again",
        description = "Starts a new run with the code, options and arguments of one that has ended.",
        footer = {"", "Remembered results are used. The variables of --env are read anew from this shell."})
final class AgainCommand extends RunsCommand {
    @Parameters(paramLabel = "NAME", description = NAME)
    private String name = "";

    @Option(names = "--detach", description = "Return when the run has begun, and print its name.")
    private boolean detaches;

    AgainCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    int run(Runs runs) throws IOException, InterruptedException {
        if (format.isJson() && !detaches) {
            throw wrong("-o json needs --detach, as standard output is the program's");
        }
        Map<String, String> variables = new HashMap<>();
        for (String each : runs.status(name).variables()) {
            variables.put(
                    each,
                    Optional.ofNullable(surroundings().environment().get(each))
                            .orElseThrow(() ->
                                    wrong(name + " has the variable " + each + ", whose value is not stored; write "
                                            + each + "=VALUE " + place.command("again", name))));
        }
        Follower follower = new Follower(runs, place, messages);
        Follower.Start start = () -> runs.again(name, variables);
        return detaches ? follower.startAndLeave(start, format, out()) : follower.startAndFollow(start);
    }
}
