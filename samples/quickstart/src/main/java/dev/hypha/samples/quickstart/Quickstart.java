package dev.hypha.samples.quickstart;

import dev.hypha.DistributedRuntime;
import dev.hypha.ProgressLine;
import dev.hypha.RetryPolicy;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.samples.outcomes.Outcomes;
import dev.hypha.samples.workers.QuietLog;
import dev.hypha.samples.workers.WorkerProcess;
import dev.hypha.samples.workers.Workers;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Counts the words of the JDK's own sources on worker processes, and checks the result with one thread.
///
/// This JVM is the driver: a client of the cluster, which cuts the text into shards and adds up the counts. The
/// workers are JVMs on the same machine, which have only the functions on their class path.
public final class Quickstart {
    static final String CLUSTER = "quickstart";
    private static final String OUTCOMES = "--outcomes";
    private static final String GROW = "--grow";

    /// Enough to keep a worker busy.
    private static final int WINDOW_PER_NODE = 2;

    private static final int WARM_UP_SHARDS = 22;
    private static final int ATTEMPTS = 5;
    private static final int ATTEMPTS_IN_CHAOS = 100;
    private static final Duration CONNECT_TIMEOUT = Duration.ofMinutes(1); // for slow machines

    private final QuickstartOptions options;
    private final PrintStream out;

    private Quickstart(QuickstartOptions options, PrintStream out) {
        this.options = options;
        this.out = out;
    }

    /// Runs the program and exits: with 0 if the counts are equal, 1 if they are not, 2 if it could not run.
    ///
    /// @param arguments the options of `./hypha quickstart --help`
    public static void main(String[] arguments) throws InterruptedException {
        if (List.of(arguments).contains(OUTCOMES)) {
            QuietLog.errors();
        } else {
            QuietLog.warnings();
        }
        System.exit(run(System.out, arguments));
    }

    static int run(PrintStream out, String... arguments) throws InterruptedException {
        try {
            if (List.of(arguments).contains(OUTCOMES)) {
                return runOutcomes(out, arguments);
            }
            if (List.of(arguments).contains(GROW)) {
                return runGrowing(out, arguments);
            }
            return new Quickstart(QuickstartOptions.parse(arguments), out).run() ? 0 : 1;
        } catch (IllegalArgumentException | IOException e) {
            out.println("quickstart: " + e.getMessage());
            return 2;
        }
    }

    private static int runOutcomes(PrintStream out, String... arguments) throws IOException, InterruptedException {
        if (arguments.length > 1) {
            throw new IllegalArgumentException(OUTCOMES + " takes no other options: it counts no words");
        }
        return Outcomes.run(out) ? 0 : 1;
    }

    private static int runGrowing(PrintStream out, String... arguments) throws IOException, InterruptedException {
        String[] others =
                Stream.of(arguments).filter(each -> !each.equals(GROW)).toArray(String[]::new);
        for (int i = 0; i < others.length; i += 2) {
            if (!List.of("--input", "--pattern").contains(others[i])) {
                throw new IllegalArgumentException(GROW + " takes only --input and --pattern, not '" + others[i] + "'");
            }
        }
        QuickstartOptions options = QuickstartOptions.parse(others);
        return GrowingCluster.run(out, Corpus.of(options.input(), options.pattern())) ? 0 : 1;
    }

    /// Makes this JVM a client of the workers.
    static DistributedRuntime connect(Workers workers) throws IOException, InterruptedException {
        return ClusterRuntime.builder()
                .cluster(CLUSTER)
                .node("driver")
                .client()
                .peers(workers.endpoints())
                .connectTimeout(CONNECT_TIMEOUT)
                .start();
    }

    private boolean run() throws IOException, InterruptedException {
        Corpus corpus = Corpus.of(options.input(), options.pattern());
        out.printf(
                "Text:     %s, %,d files, %,.1f MB%n",
                corpus.source(), corpus.files().size(), corpus.bytes() / 1e6);
        Count distributed = countOnWorkers(corpus);
        QuickstartReport report = new QuickstartReport(out, options, corpus);
        report.result(distributed);
        out.println("Checking: the same count by one thread in this JVM ...");
        Count alone = countAlone(corpus);
        return report.comparison(distributed, alone);
    }

    private Count countOnWorkers(Corpus corpus) throws IOException, InterruptedException {
        long starting = System.nanoTime();
        try (Workers workers = Workers.start(CLUSTER, options.nodes());
                DistributedRuntime runtime = connect(workers)) {
            out.printf(
                    "Workers:  %s (ready after %.1f s)%n",
                    workers.processes().stream()
                            .map(each -> each.name() + " (process " + each.pid() + ")")
                            .collect(Collectors.joining(", ")),
                    secondsSince(starting));
            warmUp(corpus, runtime);
            Count count = drive(corpus, runtime, workers);
            if (options.keep()) {
                for (WorkerProcess each : workers.processes()) {
                    out.println(
                            "Look at:  " + each.name() + " at " + each.endpoint() + ", " + each.metrics() + "/metrics");
                }
                out.println("Workers:  run on until you press Enter.");
                int unusedKey = System.in.read();
            }
            return count;
        }
    }

    private ShardDriver driver(DistributedRuntime runtime) {
        RetryPolicy retry = RetryPolicy.upTo(options.harm().chaos() ? ATTEMPTS_IN_CHAOS : ATTEMPTS);
        return new ShardDriver(
                runtime,
                WINDOW_PER_NODE * options.nodes(),
                shard -> ShardCounterCalls.count(shard).retrying(retry));
    }

    /// Counts the beginning of the text once before the count that is measured. New JVMs are slow, because they first
    /// have to load and compile the code; a cluster does this once, and not for each job.
    private void warmUp(Corpus corpus, DistributedRuntime runtime) {
        out.print("Warm-up:  the beginning of the text, while the JVMs load and compile the code ... ");
        long begun = System.nanoTime();
        driver(runtime).count(beginning(corpus), options.shardBytes(corpus), _ -> {});
        out.printf("%.1f s%n", secondsSince(begun));
    }

    private List<TextShard> beginning(Corpus corpus) {
        return corpus.firstShards(options.shardBytes(corpus), Math.max(WARM_UP_SHARDS, options.nodes()));
    }

    private Count drive(Corpus corpus, DistributedRuntime runtime, Workers workers) {
        QuickstartOptions.Harm harm = options.harm();
        ShardDriver driver = driver(runtime);
        AtomicBoolean killed = new AtomicBoolean();
        List<TextShard> shards = corpus.shards(options.shardBytes(corpus));
        long bytes = corpus.bytes();
        long begun = System.nanoTime();
        try (ProgressLine progress = ProgressLine.of(() -> driver.progress(bytes), out);
                Chaos chaos = new Chaos(workers, harm.seed(), progress::print)) {
            driver.count(shards, options.shardBytes(corpus), now -> {
                if (harm.chaos()) {
                    chaos.begin();
                }
                if (harm.kill() && now.bytesDone() > bytes / 2 && killed.compareAndSet(false, true)) {
                    WorkerProcess victim = workers.last();
                    victim.kill();
                    progress.print("Killed:   " + victim.name() + ", in the middle of its work");
                }
            });
        }
        return new Count(driver.tally().words(), secondsSince(begun), driver.tally(), driver.accepted());
    }

    private Count countAlone(Corpus corpus) {
        WordTally unusedAsThisIsTheWarmUp = countAlone(beginning(corpus));
        List<TextShard> shards = corpus.shards(options.shardBytes(corpus));
        long begun = System.nanoTime();
        WordTally tally = countAlone(shards);
        return new Count(tally.words(), secondsSince(begun), tally, tally.shards());
    }

    private static WordTally countAlone(List<TextShard> shards) {
        WordTally tally = new WordTally();
        for (TextShard shard : shards) {
            tally.add(new ShardCounter.ShardCount(shard.number(), "driver", 1, ShardCounter.words(shard)));
        }
        return tally;
    }

    /// The result of a count.
    ///
    /// @param words the number of occurrences of each word
    /// @param seconds the time that it took, including reading the text
    /// @param tally the details of the shards
    /// @param accepted the number of calls
    record Count(Map<String, Long> words, double seconds, WordTally tally, long accepted) {}

    static double secondsSince(long nanoTime) {
        return (System.nanoTime() - nanoTime) / 1e9;
    }
}
