package dev.hypha.cli.internal.runs;

import dev.hypha.cli.internal.run.detached.ConsoleAccess;
import dev.hypha.cli.internal.run.detached.RunStatus;
import dev.hypha.cli.internal.run.detached.Runs;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.support.JsonObject;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.Surroundings;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `hypha runs console`.
@Command(
        name = "console",
        description = "Prints the address of a run's console, with the token that signs you in.",
        footer = {
            "",
            "The run needs --console. For a run on another machine, standard error has the",
            "ssh command that forwards its port."
        })
final class ConsoleCommand extends RunsCommand {
    @Parameters(paramLabel = "NAME", description = NAME)
    private String name = "";

    ConsoleCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    int run(Runs runs) throws IOException, InterruptedException {
        RunStatus run = runs.status(name); // first, as a run that has begun has stored its address
        ConsoleAccess console = runs.console(name).orElseThrow(() -> missing(run));
        Optional<String> forward = place.forwardCommand(console);
        if (format.isJson()) {
            JsonObject json = console.json();
            forward.ifPresent(it -> json.set("forward", it));
            OutputFormat.print(out(), json.fields());
        } else {
            place.forwardAdvice(console).ifPresent(messages::say);
            out().println(console.preferred());
        }
        return OK;
    }

    private LaunchException missing(RunStatus run) {
        if (run.end().isPresent()) {
            return LaunchException.ofDetachedRun(name + " has ended, and a console ends with its run; for its summary: "
                    + place.command("attach", name));
        }
        return LaunchException.ofDetachedRun(
                run.progress().isEmpty()
                        ? name + " has not begun yet; if it has --console, ask again when its workers have started"
                        : name + " has no console; start a run with --console");
    }
}
