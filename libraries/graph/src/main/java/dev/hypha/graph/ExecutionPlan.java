package dev.hypha.graph;

import dev.hypha.graph.internal.Descriptions;
import dev.hypha.graph.internal.edges.Assignment;
import dev.hypha.graph.internal.edges.Needs;
import dev.hypha.graph.internal.edges.UnreadIds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The plan of a job, before anything is read or started: its stages, which of them repeat, and which partitions each
/// worker gets, if there are as many workers as the job asks for. Jobs on a cluster and jobs within one process
/// follow the same plan.
///
/// @param spec the job's specification; empty if the job was built from objects of this process
/// @param stages the stages, in order
/// @param owners the worker of each partition
/// @param checkpointEvery the number of supersteps between checkpoints; 0 for no checkpoints
public record ExecutionPlan(Optional<JobSpec> spec, List<Stage> stages, List<Integer> owners, int checkpointEvery) {
    private static final String SUPERSTEP = "superstep";

    /// Copies the lists.
    public ExecutionPlan {
        stages = List.copyOf(stages);
        owners = List.copyOf(owners);
    }

    /// A part of a job that ends with a barrier.
    ///
    /// @param name the stage's name
    /// @param repeats how often it runs at most
    /// @param what a description of its work
    public record Stage(String name, long repeats, String what) {}

    /// Plans a job.
    ///
    /// @param spec the job
    /// @return the plan
    public static ExecutionPlan of(JobSpec spec) {
        JobSpec.Execution execution = spec.execution();
        GraphSource source = spec.openSource();
        GraphProgram program = spec.openProgram();
        return of(
                Optional.of(spec),
                new Parts(
                        program,
                        // The vertices that a program names have no numbers yet.
                        UnreadIds.hasTextIds(source)
                                ? SpecText.with(spec.algorithm(), spec.parameters())
                                : Descriptions.of(program),
                        execution.partitioner() + " partitions of " + Descriptions.of(source),
                        SpecText.ofSink(spec.sink())),
                new Numbers(
                        execution.partitions(),
                        execution.workers(),
                        execution.supersteps(),
                        spec.checkpoint().every()));
    }

    /// The parts of a job.
    ///
    /// @param program the program that vertices run
    /// @param graph a description of its partitions, for people
    /// @param sink a description of the results' destination, for people
    record Parts(GraphProgram program, String programText, String graph, String sink) {}

    /// The numbers of a job.
    ///
    /// @param partitions the number of partitions
    /// @param workers the number of workers that the job asks for
    /// @param supersteps the maximum number of supersteps, whatever the program says
    /// @param checkpointEvery the number of supersteps between checkpoints; 0 for no checkpoints
    record Numbers(int partitions, int workers, int supersteps, int checkpointEvery) {}

    static ExecutionPlan of(Optional<JobSpec> spec, Parts parts, Numbers numbers) {
        boolean checkpoints = numbers.checkpointEvery > 0;
        String stores = checkpoints ? "; a checkpoint every " + numbers.checkpointEvery + " supersteps" : "";
        List<Stage> stages = List.of(
                new Stage(
                        "load",
                        1,
                        numbers.partitions + " " + parts.graph + ", of which workers keep "
                                + kept(Needs.of(parts.program))),
                new Stage("begin", 1, "initial values" + (checkpoints ? ", or those of the last checkpoint" : "")),
                new Stage(
                        SUPERSTEP,
                        Math.min(numbers.supersteps, parts.program.superstepsMax()),
                        parts.programText + stores),
                new Stage("finish", 1, "results to " + parts.sink));
        return new ExecutionPlan(
                spec, stages, Assignment.even(numbers.partitions, numbers.workers), numbers.checkpointEvery);
    }

    private static String kept(Needs needs) {
        List<String> kept = new ArrayList<>();
        if (needs.collects()) {
            kept.add("who is heard");
        }
        if (needs.pushes()) {
            kept.add("who hears");
        }
        if (needs.weights()) {
            kept.add("weights");
        }
        if (needs.neighbours()) {
            kept.add("where edges lead");
        }
        String ways = needs.direction() == Direction.BOTH ? " (both ways)" : "";
        return String.join(", ", kept) + ways;
    }

    /// Describes the stages that are repeated.
    private String cycle() {
        String end = supersteps() == Integer.MAX_VALUE
                ? "until no vertex is active"
                : "until no vertex is active, at most " + supersteps() + " times";
        String stores = checkpointEvery > 0 ? ", checkpoint (every " + checkpointEvery + ")" : "";
        return "prepare, exchange, compute, barrier" + stores + ": " + end;
    }

    /// The maximum number of supersteps.
    int supersteps() {
        return (int) stages.stream()
                .filter(stage -> stage.name().equals(SUPERSTEP))
                .mapToLong(Stage::repeats)
                .max()
                .orElse(0);
    }

    /// The partitions of each worker.
    ///
    /// @return the partitions, by worker
    public Map<Integer, List<Integer>> partitions() {
        Map<Integer, List<Integer>> partitions = new TreeMap<>();
        for (int partition = 0; partition < owners.size(); partition++) {
            partitions
                    .computeIfAbsent(owners.get(partition), worker -> new ArrayList<>())
                    .add(partition);
        }
        return partitions;
    }

    /// The plan as text for people.
    ///
    /// @return several lines
    public String text() {
        StringBuilder text = new StringBuilder();
        spec.ifPresent(job -> describe(job, text));
        text.append("stages\n");
        for (Stage stage : stages) {
            String times = stage.repeats() == 1
                    ? ""
                    : stage.repeats() == Integer.MAX_VALUE
                            ? "until no vertex is active: "
                            : "at most " + stage.repeats() + " times: ";
            text.append(String.format(Locale.ROOT, "  %-10s %s%s%n", stage.name(), times, stage.what()));
        }
        text.append("cycles\n  superstep  ").append(cycle()).append('\n');
        text.append("workers\n");
        partitions()
                .forEach((worker, partitions) ->
                        text.append(String.format(Locale.ROOT, "  %-10d partitions %s%n", worker, partitions)));
        return text.toString();
    }

    private static void describe(JobSpec spec, StringBuilder text) {
        text.append("job ").append(spec.name()).append('\n');
        text.append("  source     ")
                .append(SpecText.typed("type", spec.source()))
                .append('\n');
        text.append("  graph      ").append(SpecText.of(spec.schema())).append('\n');
        text.append("  algorithm  ")
                .append(SpecText.with(spec.algorithm(), spec.parameters()))
                .append('\n');
        text.append("  sink       ").append(SpecText.ofSink(spec.sink())).append('\n');
        text.append("  execution  ").append(SpecText.of(spec.execution())).append('\n');
        text.append("  checkpoint ").append(SpecText.of(spec.checkpoint())).append('\n');
        text.append("  state      ").append(SpecText.of(spec.state())).append('\n');
    }

    /// The plan as JSON for programs.
    ///
    /// @return JSON (RFC 8259) with `job`, if it was specified, `stages`, `cycles` and `workers`
    public String json() {
        List<Object> all = new ArrayList<>();
        for (Stage stage : stages) {
            Map<String, Object> each = new LinkedHashMap<>();
            each.put("name", stage.name());
            each.put("repeats", stage.repeats());
            each.put("what", stage.what());
            all.add(each);
        }
        Map<String, Object> workers = new LinkedHashMap<>();
        partitions().forEach((worker, partitions) -> workers.put(worker.toString(), partitions));
        Map<String, Object> plan = new LinkedHashMap<>();
        spec.ifPresent(job -> plan.put("job", JobFile.map(job)));
        plan.put("stages", all);
        plan.put("cycles", List.of(Map.of("stage", SUPERSTEP, "what", cycle())));
        plan.put("workers", workers);
        return Json.write(plan);
    }
}
