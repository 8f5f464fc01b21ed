package dev.hypha.cli.internal.runs;

import dev.hypha.cli.internal.run.detached.RunPlace;
import dev.hypha.cli.internal.run.detached.Runs;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import java.io.IOException;
import picocli.CommandLine.Mixin;

/// A command for the detached runs of this machine, or of another one.
abstract class RunsCommand extends Subcommand {
    static final String NAME = "The run, as 'hypha runs ls' names it.";

    final Messages messages = new Messages(System.err);

    @Mixin
    RunPlace place = new RunPlace();

    @Mixin
    OutputFormat format = new OutputFormat();

    RunsCommand(Surroundings surroundings) {
        super(surroundings);
    }

    /// Returns the exit code.
    abstract int run(Runs runs) throws IOException, InterruptedException;

    @Override
    public final Integer call() throws InterruptedException {
        try (Runs runs = open()) {
            return run(runs);
        } catch (IOException e) {
            throw RunPlace.trouble(e);
        }
    }

    private Runs open() throws IOException {
        try {
            return place.open(surroundings(), messages);
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }
}
