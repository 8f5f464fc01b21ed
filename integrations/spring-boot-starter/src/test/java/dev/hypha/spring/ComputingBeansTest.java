package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.Threads;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/// Functions of beans that compute share the JVM with the application.
@Timeout(120)
class ComputingBeansTest {
    private final Spinner spinner = new Spinner();
    private final ApplicationContextRunner application =
            Apps.bare("hypha.listen=tcp://127.0.0.1:0", "hypha.cancel-grace=0s").withBean(Spinner.class, () -> spinner);

    static class Spinner {
        final AtomicInteger begun = new AtomicInteger();
        volatile boolean released;

        @DistributedFunction
        void spin() {
            begun.incrementAndGet();
            while (!released) {
                Thread.onSpinWait();
            }
        }

        @DistributedFunction
        void blocks() throws InterruptedException {
            begun.incrementAndGet();
            Thread.sleep(Duration.ofHours(1));
        }

        @DistributedFunction
        int twice(int number) {
            return 2 * number;
        }

        @DistributedFunction(timeLimit = "100ms")
        void hangs() throws InterruptedException {
            Thread.sleep(Duration.ofHours(1));
        }

        @DistributedFunction
        long leavesProgram() throws IOException {
            return TaskContext.current().start(new ProcessBuilder("cat")).pid();
        }

        @DistributedFunction(threads = Threads.POOLED, timeLimit = "1h")
        boolean isPooledAndLimited() {
            return !Thread.currentThread().isVirtual()
                    && TaskContext.current().remaining().isPresent();
        }
    }

    @AfterEach
    void release() {
        spinner.released = true;
    }

    private List<JoinHandle<Void>> spawn(ClusterRuntime node, int calls) {
        return IntStream.range(0, calls)
                .mapToObj(_ -> node.spawn(ComputingBeansTest_SpinnerCalls.spin()))
                .toList();
    }

    @Test
    void aBatchLeavesRoomForTheApplicationAndForShortCalls() {
        application.run(context -> {
            ClusterRuntime node = Apps.node(context);
            int processors = node.inspection().processors().processors();
            List<JoinHandle<Void>> batch = spawn(node, 20 * processors);
            Await.until(() ->
                    spinner.begun.get() + node.inspection().processors().total().waitingForProcessor() == batch.size());

            Thread.startVirtualThread(() -> {}).join();
            assertEquals(
                    42, node.spawn(ComputingBeansTest_SpinnerCalls.twice(21)).join());
            // Before the node knows the function, each carrier takes a call, also the spare ones of earlier batches.
            assertTrue(spinner.begun.get() <= 3 * processors, spinner.begun + " calls have begun");

            release();
            for (JoinHandle<Void> each : batch) {
                each.join();
            }
        });
    }

    @Test
    void blockedCallsWaitForTheirLimitAndThenAllRun() {
        application.run(context -> {
            ClusterRuntime node = Apps.node(context);
            List<JoinHandle<Void>> batch = IntStream.range(0, 2_000)
                    .mapToObj(_ -> node.spawn(ComputingBeansTest_SpinnerCalls.blocks()))
                    .toList();

            Await.until(() -> !node.inspection().limits().isEmpty());
            Await.until(() -> spinner.begun.get() == batch.size());
            batch.forEach(JoinHandle::cancel);
        });
    }

    @Test
    void aStuckNodeIsOutOfServiceAndNamesTheFunction() {
        application.run(context -> {
            ClusterRuntime node = Apps.node(context);
            HealthIndicator indicator = context.getBean("hyphaHealthIndicator", HealthIndicator.class);
            List<JoinHandle<Void>> batch =
                    spawn(node, node.inspection().processors().processors());
            Await.until(() -> spinner.begun.get() == batch.size());

            batch.forEach(JoinHandle::cancel);

            assertHas(await(indicator, Status.OUT_OF_SERVICE).toString(), "is stuck", "Spinner.spin");
            release();
            var _ = await(indicator, Status.UP);
        });
    }

    @Test
    void theOptionsOfFunctionsAndScopesApplyToBeans() {
        application.run(context -> {
            try (JoinScope<Boolean> scope =
                    context.getBean(DistributedRuntime.class).<Boolean>scope().rate(1_000, Duration.ofSeconds(1))) {
                for (int i = 0; i < 70; i++) {
                    assertTrue(scope.spawn(ComputingBeansTest_SpinnerCalls.isPooledAndLimited())
                            .join());
                }
            }
        });
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no cat")
    @Tag("process")
    void theCallsOfBeansEndAtTheirTimeLimitAndWithTheirPrograms() {
        application.run(context -> {
            ClusterRuntime node = Apps.node(context);
            assertHas(
                    assertThrows(CallFailedException.class, node.spawn(ComputingBeansTest_SpinnerCalls.hangs())::join)
                            .getMessage(),
                    "exceeded its time limit");

            long program =
                    node.spawn(ComputingBeansTest_SpinnerCalls.leavesProgram()).join();
            Await.until(() -> ProcessHandle.of(program).isEmpty());
        });
    }

    private static Health await(HealthIndicator indicator, Status status) {
        return Await.value(
                () -> Objects.requireNonNull(indicator.health()),
                health -> health.getStatus().equals(status));
    }
}
