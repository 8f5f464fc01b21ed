package dev.hypha.cli;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.graph.SubmittedJob;
import dev.hypha.graph.console.JobExplanation;
import dev.hypha.stream.SubmittedStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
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
    int run(ClusterRuntime runtime) throws InterruptedException {
        switch (JobTarget.find(runtime, job)) {
            case JobTarget.OfGraph(SubmittedJob graph) -> {
                JobExplanation why = JobExplanation.of(graph.status(), graph.waitsFor());
                print(
                        graph.id(),
                        "graph",
                        Stream.concat(Stream.of(why.state()), why.crash().stream())
                                .toList());
            }
            case JobTarget.OfStream(SubmittedStream stream) ->
                print(stream.id(), "stream", stream.status().explanation());
        }
        return OK;
    }

    private void print(String id, String kind, List<String> sentences) {
        if (output.isJson()) {
            Map<String, Object> tree = new LinkedHashMap<>();
            tree.put("id", id);
            tree.put("kind", kind);
            tree.put("explanation", sentences);
            OutputFormat.print(out(), tree);
        } else {
            sentences.stream().map(DisplayText::line).forEach(out()::println);
        }
    }
}
