package dev.hypha.spi.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RequestThreadsTest {
    @Test
    void onlyARequestThatWaitsForItsClientLosesItsThread() throws Exception {
        CompletableFuture<String> interrupted = new CompletableFuture<>();
        CountDownLatch works = new CountDownLatch(1);
        try (RequestThreads threads = new RequestThreads("test", 2)) {
            threads.execute(() -> {
                try (RequestThreads.Work _ = RequestThreads.working()) {
                    works.countDown();
                    block("working", interrupted);
                }
            });
            works.await();
            threads.execute(() -> block("slow", interrupted));

            while (nextIsVirtual(threads)) {
                Thread.sleep(20);
            }

            assertEquals("slow", interrupted.get());
        }
    }

    private static boolean nextIsVirtual(RequestThreads threads) throws Exception {
        return CompletableFuture.supplyAsync(() -> Thread.currentThread().isVirtual(), threads)
                .get();
    }

    private static void block(String name, CompletableFuture<String> interrupted) {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            interrupted.complete(name);
        }
    }
}
