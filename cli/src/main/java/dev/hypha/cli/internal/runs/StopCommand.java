package dev.hypha.cli.internal.runs;

import dev.hypha.cli.internal.run.detached.RunStatus;
import dev.hypha.cli.internal.run.detached.Runs;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.JsonOutput;
import dev.hypha.cli.internal.support.Surroundings;
import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `hypha runs stop`.
@Command(name = "stop", description = "Ends a run as Ctrl-C would, which frees its workers, and waits for that.")
final class StopCommand extends RunsCommand {
    private static final Duration LOOK_PERIOD = Duration.ofMillis(200);
    private static final Duration SILENT_WAIT = Duration.ofSeconds(5);

    @Parameters(paramLabel = "NAME", description = NAME)
    private String name = "";

    StopCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    int run(Runs runs) throws IOException, InterruptedException {
        runs.stop(name);
        long begun = System.nanoTime();
        RunStatus run = runs.status(name);
        while (run.end().isEmpty()) {
            if (System.nanoTime() - begun > SILENT_WAIT.toNanos()) {
                messages.sayOnce("waiting for " + name + " to end; its program is killed after a minute");
            }
            Thread.sleep(LOOK_PERIOD);
            run = runs.status(name);
        }
        out().println(
                        format.isJson()
                                ? JsonOutput.of(run.json())
                                : name + " has ended: " + DisplayText.lower(run.state()));
        return OK;
    }
}
