package dev.hypha.blobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeInfo;
import dev.hypha.blobs.Shop.Prices;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Hold;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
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
@Tag("timed")
class LargeFileTest {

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
                    .node(
                            peers.length == 0
                                    ? "first"
                                    : "other-" + ProcessHandle.current().pid())
                    .coordination(Map.of("algorithm", "single", "members", "first"))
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
        int blocks = Trial.size(300, 1000);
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
            try (Share<MemorySegment> file = shareBesideOtherWork(client)) {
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

    /// Brings the file to all workers, while a lock is renewed and small calls go on.
    private Share<MemorySegment> shareBesideOtherWork(ClusterRuntime client) throws Exception {
        long usual = 0;
        for (int round = 0; round < Trial.size(1, 10); round++) { // all but the last warm up
            long until = System.nanoTime() + Duration.ofSeconds(1).toNanos();
            usual = p99Micros(client, () -> System.nanoTime() - until >= 0);
        }
        long busy = p99MicrosOnBusyCores(client);
        try (Hold lock =
                Coordination.of(client).lock("file", Duration.ofSeconds(Trial.size(30, 3)), Duration.ofMinutes(1))) {
            FutureTask<Share<MemorySegment>> sharing = new FutureTask<>(() -> {
                Share<MemorySegment> file = Sharing.of(client).file(folder.resolve("data"));
                for (var each : client.spawnEverywhere(ShopCalls.size(file.ref()))) {
                    assertEquals(Files.size(folder.resolve("data")), each.join());
                }
                return file;
            });
            Thread.ofVirtual().start(sharing);
            long beside = p99Micros(client, sharing::isDone);
            System.out.printf(
                    "p99 of small calls: %d us; %d us on busy cores; %d us beside the file%n", usual, busy, beside);
            assertTrue(lock.valid());
            return sharing.get();
        }
    }

    /// The workers share this machine, so a transfer keeps all its cores busy.
    private static long p99MicrosOnBusyCores(ClusterRuntime client) throws InterruptedException {
        long until = System.nanoTime() + Duration.ofSeconds(Trial.size(1, 3)).toNanos();
        BooleanSupplier done = () -> System.nanoTime() - until >= 0;
        for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
            Thread.ofPlatform().daemon().start(() -> {
                while (!done.getAsBoolean()) {
                    Thread.onSpinWait();
                }
            });
        }
        return p99Micros(client, done);
    }

    private static long p99Micros(ClusterRuntime client, BooleanSupplier done) throws InterruptedException {
        List<Long> micros = new ArrayList<>();
        do {
            long begun = System.nanoTime();
            assertEquals(1, client.spawn(ShopCalls.one()).join());
            micros.add((System.nanoTime() - begun) / 1000);
        } while (!done.getAsBoolean());
        Collections.sort(micros);
        return micros.get(micros.size() * 99 / 100);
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
