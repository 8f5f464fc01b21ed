package dev.hypha.blobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.NodeInfo;
import dev.hypha.blobs.Shop.Prices;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A file that is larger than the heaps of the workers, which are processes.
@Timeout(600)
@Tag("long")
class LargeFileTest {
    private static final boolean TRIAL = Boolean.getBoolean("hypha.trial");

    @TempDir
    Path folder;

    private final List<ChildJvm> workers = new ArrayList<>();

    static final class Worker {
        private Worker() {}

        static void main(String[] peers) throws InterruptedException {
            ChildJvm.endWithParent();
            ClusterRuntime node = ClusterRuntime.builder()
                    .listen("tcp://127.0.0.1:0")
                    .peers(peers)
                    .start();
            System.out.println("at " + node.endpoint().orElseThrow());
            new CountDownLatch(1).await();
        }
    }

    private String start(String... peers) throws IOException {
        workers.add(JvmCommand.of(Worker.class, peers)
                .optimized()
                .options("-Xmx256m", "-Djava.io.tmpdir=" + Files.createDirectories(folder.resolve("tmp")))
                .start());
        return workers.getLast().awaitGroup("^at (\\S+)");
    }

    @AfterEach
    void stop() {
        workers.forEach(ChildJvm::close);
    }

    @Test
    void sharedFileIsLargerThanTheHeapAndAKilledWorkerLeavesNothing() throws Exception {
        byte[] block = new byte[251 << 12];
        new Random(1).nextBytes(block);
        int blocks = TRIAL ? 1000 : 300;
        long sum = blocks
                * IntStream.range(0, block.length)
                        .mapToLong(at -> (at % 251 + 1L) * block[at])
                        .sum();
        try (OutputStream out = Files.newOutputStream(folder.resolve("data"))) {
            for (int each = 0; each < blocks; each++) {
                out.write(block);
            }
        }
        String first = start();
        start(first);
        start(first);
        try (ClusterRuntime client =
                ClusterRuntime.builder().client().peers(first).start()) {
            awaitWorkers(client, 3);
            try (Share<MemorySegment> file = Sharing.of(client).file(folder.resolve("data"))) {
                for (var each : client.spawnEverywhere(ShopCalls.sum(file.ref()))) {
                    assertEquals(sum, each.join());
                }
                workers.getLast().kill();
            }
            assertEquals(1, largeFiles());
            start(first);
            awaitWorkers(client, 3);
            try (Share<Prices> prices = Sharing.of(client).put(Prices.of(2))) {
                for (var each : client.spawnEverywhere(ShopCalls.price(prices.ref(), 1))) {
                    assertEquals(1, each.join());
                }
            }
            assertEquals(0, largeFiles());
        }
    }

    private static void awaitWorkers(ClusterRuntime client, int count) {
        Await.until(() -> count
                == client.nodes().stream()
                        .filter(node -> node.runsCalls() && node.state() == NodeInfo.State.ACTIVE)
                        .count());
    }

    private long largeFiles() throws IOException {
        try (Stream<Path> files = Files.find(folder.resolve("tmp"), 2, (_, file) -> file.size() > 100_000_000)) {
            return files.count();
        }
    }
}
