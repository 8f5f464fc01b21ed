package dev.hypha.cli.internal.job;

import dev.hypha.cli.internal.job.JobCommands.Worker;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.cluster.ClusterRuntime;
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
    protected int run(ClusterRuntime runtime) throws InterruptedException {
        Map<JobCommands, List<Worker>> workers = KindQuestions.askAll(KINDS, kind -> kind.workers(runtime));
        if (output.isJson()) {
            Map<String, Object> tree = new LinkedHashMap<>();
            for (JobCommands kind : KINDS) {
                List<Worker> nodes = workers.getOrDefault(kind, List.of());
                tree.put(
                        kind.workersField(),
                        nodes.stream().map(JobWorkersCommand::json).toList());
            }
            OutputFormat.print(out(), tree);
            return OK;
        }
        // All kinds list the same nodes, so further tables are shown only if their slots are in use.
        boolean hasPrinted = false;
        for (Map.Entry<JobCommands, List<Worker>> each : workers.entrySet()) {
            List<Worker> nodes = each.getValue();
            if (hasPrinted ? nodes.stream().anyMatch(node -> node.used() > 0) : !nodes.isEmpty()) {
                if (hasPrinted) {
                    out().println();
                }
                print(each.getKey().slotsTitle(), nodes);
                hasPrinted = true;
            }
        }
        if (!hasPrinted) {
            out().println("no node takes workers yet; the first job starts a master, and so does 'hypha job master'");
        }
        return OK;
    }

    private static Map<String, Object> json(Worker worker) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("node", worker.node());
        tree.put("slots", worker.slots());
        tree.put("used", worker.used());
        tree.put("jobs", worker.jobs());
        return tree;
    }

    private void print(String slots, List<Worker> workers) {
        Table table = new Table("NODE", slots, "USED", "JOBS");
        for (Worker worker : workers) {
            table.add(
                    worker.node(),
                    Integer.toString(worker.slots()),
                    Integer.toString(worker.used()),
                    String.join(", ", worker.jobs()));
        }
        table.print(out());
    }
}
