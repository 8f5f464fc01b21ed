package dev.hypha.cli.internal.run;

import dev.hypha.cli.internal.run.detached.DetachedRun;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.Surroundings;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/// The command `hypha run`.
public final class RunGroup implements CommandGroup {
    private final Optional<DetachedRun> detached;

    public RunGroup() {
        this(Optional.empty());
    }

    /// @param detached the run that this JVM is for
    RunGroup(Optional<DetachedRun> detached) {
        this.detached = detached;
    }

    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add("run", _ -> new CommandLine(new RunCommand(surroundings, detached)).setStopAtPositional(true));
    }

    @Override
    public Optional<String> refusal(Exception failure) {
        return failure instanceof LaunchException ? Optional.ofNullable(failure.getMessage()) : Optional.empty();
    }

    @Override
    public List<String> longRunning() {
        return List.of("run");
    }
}
