package dev.hypha.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;

import dev.hypha.testkit.internal.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A pool whose only engine is in use for long.
@Timeout(60)
final class EnginePoolTest {
    private final TypeTable types = new TypeTable(CatalogueSet.of());
    private final ForyFactory factory =
            new ForyFactory(types, new StandIns(types), CodecLimits.DEFAULTS, false, List.of());
    private final AtomicInteger made = new AtomicInteger();
    private final CompletableFuture<Void> secondMayFinish = new CompletableFuture<>();
    private final EnginePool<Encoder> pool = new EnginePool<>(1, () -> {
        if (made.incrementAndGet() == 2) {
            secondMayFinish.join();
        }
        return new Encoder(factory, CodecLimits.DEFAULTS, new Nesting[0]);
    });
    private final Encoder held = pool.take(0);

    private List<Thread> queue(int count) throws InterruptedException {
        List<Thread> callers = Stream.generate(() -> Thread.startVirtualThread(() -> pool.give(pool.take(0))))
                .limit(count)
                .toList();
        Await.until(() -> made.get() > 2
                || (made.get() == 2 && callers.stream().allMatch(each -> each.getState() == Thread.State.WAITING)));
        return callers;
    }

    @Test
    void theCallsOfABatchDoNotEachCreateAnEngine() throws InterruptedException {
        List<Thread> callers = queue(100);
        assertEquals(2, made.get());

        secondMayFinish.complete(null);
        for (Thread each : callers) {
            each.join(); // although the first engine never returns
        }
    }

    @Test
    void anEventLoopAndANestedCodecPassTheQueue() throws InterruptedException, ExecutionException {
        var _ = queue(3);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertNotSame(held, pool.take(0));
            assertNotSame(held, threads.submit(() -> pool.take(1)).get());
        } finally {
            secondMayFinish.complete(null);
        }
    }
}
