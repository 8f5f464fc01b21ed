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
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/// Spawns a batch while the cluster has one worker, and then starts two more. They take over calls that wait, although
/// nothing here asks for that, and all nodes have their default settings.
final class GrowingCluster {
    /// The work that waits when the last worker has joined, in seconds of one worker.
    private static final double BACKLOG_SECONDS = 5;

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
                RepeatedText batch = text.lasting(BACKLOG_SECONDS, runtime);
                out.printf(
                        "Text:     %,.1f MB of %s, %,d times over%n",
                        batch.bytes() / 1e6, corpus.source(), batch.times());
                List<JoinHandle<ShardCount>> calls = batch.spawn(runtime);
                out.printf("Spawned:  %d calls, and another for each that ends until two workers join%n", calls.size());
                keepBacklogUntil(addTwo(workers, runtime), batch, calls, runtime);
                long ended = ended(calls);
                for (WorkerProcess each : workers.processes().subList(1, 3)) {
                    out.printf("Added:    %s at %s, when %d calls had ended%n", each.name(), each.endpoint(), ended);
                }
                WordTally tally = addUp(calls);
                for (WorkerProcess each : workers.processes()) {
                    int share = tally.shardsByNode().getOrDefault(each.name(), 0);
                    out.printf(
                            "Share:    %s ran %d calls (%.0f %%)%n", each.name(), share, 100.0 * share / calls.size());
                }
                return check(out, batch.extendedTo(calls.size()), tally);
            }
        }
    }

    /// Starts two workers. The result is done when both have joined.
    private static Future<?> addTwo(Workers workers, DistributedRuntime runtime)
            throws IOException, InterruptedException {
        String first = workers.last().endpoint();
        workers.add("--peer", first);
        workers.add("--peer", first);
        FutureTask<Workers> joined = new FutureTask<>(() -> {
            workers.awaitKnownTo(runtime);
            return workers;
        });
        Thread.startVirtualThread(joined);
        return joined;
    }

    /// Replaces the calls that end, because a JVM may take any time to start on a busy machine.
    private static void keepBacklogUntil(
            Future<?> joined, RepeatedText batch, List<JoinHandle<ShardCount>> calls, DistributedRuntime runtime)
            throws IOException, InterruptedException {
        while (!joined.isDone()) {
            long wanted = ended(calls) + batch.shards().size();
            while (calls.size() < wanted) {
                calls.add(batch.spawn(calls.size(), runtime));
            }
            Thread.sleep(100);
        }
        if (joined.state() == Future.State.FAILED) {
            throw new IOException(joined.exceptionNow().getMessage(), joined.exceptionNow());
        }
    }

    private static long ended(List<JoinHandle<ShardCount>> calls) {
        return calls.stream().filter(JoinHandle::isDone).count();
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
