package dev.hypha.transport.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.security.LogLines;
import dev.hypha.testkit.internal.Await;
import hypha.shaded.io.netty.channel.nio.NioIoHandler;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class LoopWatchTest {
    @AutoClose
    private final LogLines log = new LogLines(LoopWatch.class.getName());

    private final CompletableFuture<Void> answer = new CompletableFuture<>();

    private void askTheDatabase() {
        answer.join();
    }

    private List<String> warningsOf(String thread) {
        return log.warnings().stream()
                .filter(line -> line.startsWith("HYP-RUN-013 the event loop " + thread))
                .toList();
    }

    @Test
    void aBlockedLoopIsLoggedWithTheMethodThatWaits() {
        EventLoops network = new EventLoops(1, NioIoHandler.newFactory());
        MemoryLoop memory = new MemoryLoop("hypha-memory");
        try {
            network.execute(this::askTheDatabase);
            memory.execute(this::askTheDatabase);
            for (String thread : List.of("hypha-io", "hypha-memory")) {
                Await.until(
                        () -> "a warning for " + thread + " among " + log.warnings(),
                        () -> warningsOf(thread).stream()
                                .anyMatch(line -> line.contains("LoopWatchTest.askTheDatabase(")));
            }
        } finally {
            answer.complete(null);
            memory.stop();
            var _ = network.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        }
    }

    @Test
    void onlyLongBlocksAreLoggedAndEachOnce() {
        Queue<Runnable> tasks = new ArrayDeque<>();
        LoopWatch watch = new LoopWatch(Thread.ofPlatform().name("slow").unstarted(() -> {}), tasks::add);
        int limit = LoopWatch.PERIODS_MAX;
        for (int blocked : List.of(limit - 1, limit - 1, 0, 4 * limit, 1, limit)) {
            for (int look = 0; look <= blocked; look++) {
                watch.look();
            }
            assertEquals(1, tasks.size());
            tasks.remove().run();
        }
        Await.until(() -> warningsOf("slow").size() >= 2);
        assertEquals(2, warningsOf("slow").size());
    }
}
