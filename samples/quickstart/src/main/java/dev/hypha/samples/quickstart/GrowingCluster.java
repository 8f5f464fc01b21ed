package dev.hypha.samples.quickstart;

import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.Outcome.Failed;
import dev.hypha.Outcome.Success;
import dev.hypha.samples.quickstart.ShardCounter.ShardCount;
import dev.hypha.samples.workers.WorkerProcess;
import dev.hypha.samples.workers.Workers;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;

/// Spawns a whole batch while the cluster has one worker, and then starts two more. They take over calls that wait,
/// although nothing here asks for that, and all nodes have their default settings.
final class GrowingCluster {
    /// The duration of the batch on one worker, in multiples of that worker's start. The others start more slowly,
    /// because they share the processors with the batch.
    private static final int DURATION_IN_STARTS = 4;

    /// News of a worker takes its time to spread, however fast the machine is.
    private static final double SECONDS_MIN = 6;

    private GrowingCluster() {}

    /// Counts and reports.
    ///
    /// @return whether the count is right
    static boolean run(PrintStream out, Corpus corpus) throws IOException, InterruptedException {
        RepeatedText text = RepeatedText.beginningOf(corpus);
        long starting = System.nanoTime();
        try (Workers workers = Workers.start(Quickstart.CLUSTER, 1)) {
            double start = Quickstart.secondsSince(starting);
            out.printf("Workers:  %s (ready after %.1f s)%n", workers.last().name(), start);
            try (DistributedRuntime runtime = Quickstart.connect(workers)) {
                RepeatedText batch = text.lasting(Math.max(SECONDS_MIN, DURATION_IN_STARTS * start), runtime);
                out.printf(
                        "Text:     %,.1f MB of %s, %,d times over%n",
                        batch.bytes() / 1e6, corpus.source(), batch.times());
                List<JoinHandle<ShardCount>> calls = batch.spawn(runtime);
                out.printf("Spawned:  all %d calls, while there is one worker%n", calls.size());
                addTwo(out, workers, calls);
                WordTally tally = addUp(calls);
                for (WorkerProcess each : workers.processes()) {
                    int share = tally.shardsByNode().getOrDefault(each.name(), 0);
                    out.printf(
                            "Share:    %s ran %d calls (%.0f %%)%n", each.name(), share, 100.0 * share / calls.size());
                }
                return check(out, batch, tally);
            }
        }
    }

    private static void addTwo(PrintStream out, Workers workers, List<JoinHandle<ShardCount>> calls)
            throws IOException, InterruptedException {
        String first = workers.last().endpoint();
        for (WorkerProcess each : List.of(workers.add("--peer", first), workers.add("--peer", first))) {
            String endpoint = each.endpoint();
            long ended = calls.stream().filter(JoinHandle::isDone).count();
            out.printf("Added:    %s at %s, when %d calls had ended%n", each.name(), endpoint, ended);
        }
    }

    private static WordTally addUp(List<JoinHandle<ShardCount>> calls) throws InterruptedException {
        WordTally tally = new WordTally();
        for (JoinHandle<ShardCount> each : calls) {
            switch (each.outcome()) {
                case Success(var count) -> tally.add(count);
                case Failed(var call, var failure) -> tally.add(failure);
            }
        }
        return tally;
    }

    /// Compares the workers' count with that of one thread.
    ///
    /// @return whether they are equal
    static boolean check(PrintStream out, RepeatedText batch, WordTally tally) {
        QuickstartReport.failures(out, tally);
        Map<String, Long> alone = batch.countAlone();
        if (!alone.equals(tally.words())) {
            QuickstartReport.differences(out, tally.words(), alone);
            return false;
        }
        out.printf(
                "Equal:    the workers and one thread agree on %,d words, %,d different ones%n",
                alone.values().stream().mapToLong(Long::longValue).sum(), alone.size());
        return true;
    }
}
