package dev.hypha.samples.quickstart;

import dev.hypha.cluster.ClusterRuntime;
import java.io.IOException;
import java.util.List;

/// Counts the beginning of the text on a node in this JVM. `./hypha` runs this when it makes its cache of classes, so
/// that the JVM sees what workers and driver of the quickstart do most.
public final class Training {
    private static final String CLUSTER = "quickstart-training";
    private static final int SHARDS = 10;
    private static final int WINDOW = 8;

    private Training() {}

    /// Counts once.
    ///
    /// @param arguments the options of `./hypha quickstart`
    /// @throws IOException if the text cannot be read
    public static void main(String[] arguments) throws IOException {
        QuickstartOptions options = QuickstartOptions.parse(arguments);
        Corpus corpus = Corpus.of(options.input(), options.pattern());
        int shardBytes = options.shardBytes(corpus);
        List<TextShard> shards = corpus.firstShards(shardBytes, SHARDS);
        try (ClusterRuntime worker = ClusterRuntime.builder()
                        .cluster(CLUSTER)
                        .node("worker")
                        .listen("tcp://127.0.0.1:0")
                        .start();
                ClusterRuntime driver = ClusterRuntime.builder()
                        .cluster(CLUSTER)
                        .node("driver")
                        .client()
                        .peers(worker.endpoint().orElseThrow().toString())
                        .start()) {
            new ShardDriver(driver, WINDOW, shard -> ShardCounterCalls.count(shard)).count(shards, shardBytes, _ -> {});
        }
    }
}
