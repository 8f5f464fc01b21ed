package dev.hypha.samples.dev;

import dev.hypha.DistributedRuntime;
import dev.hypha.RetryPolicy;
import dev.hypha.stream.StreamCluster;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamSpec;
import java.nio.file.Path;

/// Spawns a few calls of the [Shop] each second, requests a refund, and runs a slow stream.
final class ShopLoad {
    private static final int SHELVES = 20;
    private static final int ORDERS_PER_INVENTORY = 40;
    private static final int STREAM_ATTEMPTS = 3;

    private static final String STREAM = """
            name: shop-traffic
            program: shop-traffic
            checkpoint: {every: 10s, store: file, path: 'FOLDER'}
            """;

    private ShopLoad() {}

    /// The job file of the stream, with its checkpoints in a folder.
    static String stream(Path folder) {
        return STREAM.replace("FOLDER", folder.toString().replace("'", "''"));
    }

    /// Tries several times, because workers that have just started on a busy machine may answer too late.
    private static void startStream(DistributedRuntime runtime, Path folder) {
        for (int attempt = 0; attempt < STREAM_ATTEMPTS; attempt++) {
            try {
                StreamCluster.submit(runtime, StreamSpec.parse(stream(folder)), DevCluster.NAME);
                return;
            } catch (StreamException e) {
                System.err.println("hypha: the stream shop-traffic has not started: " + e.getMessage());
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /// Runs until the thread is interrupted.
    static void run(DistributedRuntime runtime, Path folder) throws InterruptedException {
        Thread.startVirtualThread(() -> startStream(runtime, folder));
        runtime.spawn(RefundsCalls.request(1).retrying(RetryPolicy.upTo(3)));
        for (int order = 1; ; order++) {
            runtime.spawn(Shop.forOrder(order, ShopCalls.checkout(order)));
            if (order % ORDERS_PER_INVENTORY == 2) {
                runtime.spawn(
                        ShopCalls.inventory(SHELVES).named("hall-" + order).retrying(RetryPolicy.upTo(3)));
            }
            Thread.sleep(250 + Math.round(150 * Math.sin(order / 20.0))); // waves, so that the plots show something
        }
    }
}
