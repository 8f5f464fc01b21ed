package dev.hypha.samples.stream;

import dev.hypha.samples.workers.QuietLog;
import dev.hypha.stream.Delivery;
import dev.hypha.stream.StreamStatus;
import java.io.IOException;
import java.util.Optional;

/// Three worker processes count the views in twelve growing files, and one of them is killed twice. The published
/// windows must equal those of a plain loop. Look at [ViewsByPage] for the program, and at [CountingCluster] for its
/// job file.
public final class StreamSample {
    private static final String VICTIM = "worker-2";
    private static final int PORTION = 50_000;

    private StreamSample() {}

    /// Runs the sample, and exits with 1 if the results differ.
    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length > 0) {
            System.out.println("Usage: hypha sample stream");
            System.exit(arguments[0].matches("-h|--help") ? 0 : 2);
        }
        QuietLog.errors();
        System.out.println("Starting three worker processes ...");
        Comparison result;
        try (CountingCluster cluster = new CountingCluster(Delivery.EXACTLY_ONCE, 1)) {
            for (int kill = 0; kill < 2; kill++) {
                long published = cluster.job.status().progress().published();
                cluster.files.append(PORTION);
                StreamStatus status = cluster.await(it -> it.workers().contains(VICTIM)
                        && it.progress().events() == cluster.files.written()
                        && it.progress().published() > published);
                System.out.println(status.line());
                cluster.files.append(PORTION);
                System.out.println("  kill -9 " + VICTIM + ", which runs a worker"
                        + (status.driver().equals(Optional.of(VICTIM)) ? " and the driver" : "")
                        + "; it is started again");
                cluster.kill(VICTIM);
            }
            result = cluster.finish();
            System.out.println(cluster.job.status().line());
        }
        if (!result.print()) {
            System.exit(1);
        }
    }
}
