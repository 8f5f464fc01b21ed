package dev.hypha.cli.internal.job;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.Help;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.graph.JobWish;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The commands of `hypha job`.
public final class JobGroup implements CommandGroup {
    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add("job", words -> job(surroundings, words));
    }

    @Override
    public Optional<String> refusal(Exception failure) {
        return JobCommand.KINDS.stream()
                .flatMap(kind -> kind.refusal(failure).stream())
                .findFirst();
    }

    private static CommandLine job(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("submit", _ -> new JobSubmitCommand(surroundings))
                .add("ls", _ -> new JobListCommand(surroundings))
                .add("status", _ -> new JobStatusCommand(surroundings))
                .add("explain", _ -> new JobExplainCommand(surroundings))
                .add("logs", _ -> new JobLogsCommand(surroundings))
                .add("workers", _ -> new JobWorkersCommand(surroundings))
                .add("master", _ -> new JobMasterCommand(surroundings))
                .add("pause", _ -> control(surroundings, JobWish.PAUSE))
                .add("resume", _ -> control(surroundings, JobWish.RESUME))
                .add("cancel", _ -> control(surroundings, JobWish.CANCEL))
                .add("take-over", _ -> new JobTakeOverCommand(surroundings))
                .add("savepoint", _ -> new JobSavepointCommand(surroundings))
                .below(new CommandLine(new Jobs()));
    }

    private static CommandLine control(Surroundings surroundings, JobWish wish) {
        CommandLine made = new CommandLine(
                wish == JobWish.RESUME
                        ? new JobResumeCommand(surroundings)
                        : new JobControlCommand(surroundings, wish));
        made.getCommandSpec().usageMessage().description(JobControlCommand.description(wish));
        return made;
    }

    @Command(
            name = "job",
            description = "Runs and manages graph jobs and streams on a cluster.",
            footer = {
                "",
                "docs/graph.md and docs/stream-jobs.md describe job files, and samples/jobs",
                "has examples. A job continues without the command that submitted it."
            })
    private static final class Jobs extends Help {}
}
