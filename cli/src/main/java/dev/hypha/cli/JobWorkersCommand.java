package dev.hypha.cli;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.graph.GraphCluster;
import dev.hypha.graph.WorkerStatus;
import dev.hypha.stream.StreamCluster;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// The `job workers` command: lists the nodes that run workers of jobs.
@Command(
        name = "workers",
        description = "Lists the nodes that run workers of jobs, and the jobs that use their slots.",
        footer = {"", "Exit code 0: listed; 1: no node could be reached; 2: wrong usage."})
final class JobWorkersCommand extends JobCommand {
    @Mixin
    private OutputFormat output = new OutputFormat();

    JobWorkersCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    int run(ClusterRuntime runtime) throws InterruptedException {
        var workers = JobKinds.ask(() -> GraphCluster.workers(runtime), () -> StreamCluster.workers(runtime));
        List<WorkerStatus> ofGraphs = workers.graphs();
        List<WorkerStatus> ofStreams = workers.streams().stream()
                .map(each -> new WorkerStatus(each.node(), each.slots(), each.used(), each.jobs()))
                .toList();
        if (output.isJson()) {
            Map<String, Object> tree = new LinkedHashMap<>();
            tree.put("workers", ofGraphs.stream().map(JobTree::of).toList());
            tree.put("stream_workers", ofStreams.stream().map(JobTree::of).toList());
            OutputFormat.print(out(), tree);
        } else if (!ofGraphs.isEmpty()) {
            print("SLOTS", ofGraphs);
            if (ofStreams.stream().anyMatch(each -> each.used() > 0)) {
                out().println();
                print("STREAM-SLOTS", ofStreams);
            }
        } else if (!ofStreams.isEmpty()) {
            print("STREAM-SLOTS", ofStreams);
        } else {
            out().println("no node takes workers yet; the first job starts a master, and so does 'hypha job master'");
        }
        return OK;
    }

    private void print(String slots, List<WorkerStatus> workers) {
        Table table = new Table("NODE", slots, "USED", "JOBS");
        for (WorkerStatus worker : workers) {
            table.add(
                    worker.node(),
                    Integer.toString(worker.slots()),
                    Integer.toString(worker.used()),
                    String.join(", ", worker.jobs()));
        }
        table.print(out());
    }
}
