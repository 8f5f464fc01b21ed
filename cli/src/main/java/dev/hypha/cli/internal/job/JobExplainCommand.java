package dev.hypha.cli.internal.job;

import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClusterRuntime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// The `job explain` command: says in sentences what a job does, and what it waits for.
@Command(
        name = "explain",
        description = "Says what a job does or waits for: what limits a stream and holds its windows back, and what a"
                + " crash would cost a graph job.",
        footer = {"", "Exit code 0: explained; 1: there is no such job, or no node could be reached; 2: wrong usage."})
final class JobExplainCommand extends JobCommand {
    @Mixin
    private OutputFormat output = new OutputFormat();

    @Parameters(paramLabel = "JOB", description = "The job's id, or its name.")
    private String job = "";

    JobExplainCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected int run(ClusterRuntime runtime) throws InterruptedException {
        JobCommands.Job found = find(runtime, job);
        List<String> sentences = found.explanation();
        if (output.isJson()) {
            Map<String, Object> tree = new LinkedHashMap<>();
            tree.put("id", found.id());
            tree.put("kind", found.kind().kind());
            tree.put("explanation", sentences);
            OutputFormat.print(out(), tree);
        } else {
            sentences.stream().map(DisplayText::line).forEach(out()::println);
        }
        return OK;
    }
}
