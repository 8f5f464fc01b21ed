package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.core.NodeOptions;
import dev.hypha.testkit.internal.Await;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Workflows that swallow their stop, hold a lock, or wait on other threads.
@Timeout(180)
class MisusedWorkflowsTest extends WithWorkers {
    @ParameterizedTest
    @ValueSource(classes = {Exception.class, Throwable.class})
    void aLoopThatSwallowsItsCancelComesToAnEnd(Class<?> caught) throws Exception {
        start(4, builder -> builder.options(NodeOptions.DEFAULT.withCancelGrace(ofMillis(100))));
        AtomicInteger turns = new AtomicInteger();
        AtomicReference<Thread> thread = new AtomicReference<>();
        submitParent("plan", () -> {
            thread.set(Thread.currentThread());
            while (turns.get() < 5_000) {
                try {
                    Durable.current().sleep("month " + turns.getAndIncrement(), FOR_EVER);
                } catch (Throwable e) {
                    if (!caught.isInstance(e)) {
                        throw e;
                    }
                }
            }
            return "";
        });
        awaitRest("plan", "'month 0'");
        try (Warnings log = new Warnings()) {
            durable.cancel("plan");
            log.await("HYP-DUR-032");
        }
        awaitState("plan", CallState.CANCELLED);
        Await.until(() -> thread.get().getState() != Thread.State.RUNNABLE);
        assertTrue(turns.get() < 2_000, turns::toString);
    }

    @Test
    void slotsThatWaitForALockAreReported() throws Exception {
        try (Warnings log = new Warnings()) {
            start(1, _ -> {});
            Semaphore lock = new Semaphore(1);
            for (String id : List.of("a", "b")) {
                submitParent(id, () -> {
                    lock.acquire();
                    return Durable.current()
                            .step("number", once("number"), Start.after(ofHours(1)))
                            .join();
                });
            }
            awaitStarts("b", 1);
            Await.until(() -> {
                advance(ofHours(1));
                return log.text().contains("HYP-DUR-031 calls of [test.repeatable]");
            });
        }
    }

    @Test
    void aJoinOnAnotherThreadIsReported() throws Exception {
        try (Warnings log = new Warnings();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            start();
            submitParent(
                            "buyer",
                            () -> threads.submit(Durable.current().step("offer", once("offer"))::join)
                                    .get())
                    .join();
            assertHas(log.text(), "HYP-DUR-033 the workflow 'buyer'");
        }
    }
}
