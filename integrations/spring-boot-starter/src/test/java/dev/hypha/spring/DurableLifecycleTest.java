package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.CallState;
import dev.hypha.durable.Durable;
import dev.hypha.durable.Submitted;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spring.internal.DurableAutoConfiguration;
import dev.hypha.testkit.internal.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.GenericApplicationContext;

/// The worker of durable calls follows its application.
@Timeout(300)
class DurableLifecycleTest {
    @TempDir
    Path folder;

    @ImportAutoConfiguration({HyphaAutoConfiguration.class, DurableAutoConfiguration.class})
    static class Starter {}

    /// Its function fails before its runner has returned, and after its application has begun to close.
    static class Prices implements ApplicationRunner, ApplicationListener<ContextClosedEvent> {
        private final Consumer<Durable> runner;
        private final AtomicInteger starts = new AtomicInteger();
        private volatile boolean isLoaded;
        private volatile Runnable whileClosing = () -> {};

        @Autowired
        private Durable durable;

        Prices(Consumer<Durable> runner) {
            this.runner = runner;
        }

        @Override
        public void run(ApplicationArguments arguments) {
            runner.accept(durable);
            isLoaded = true;
        }

        @Override
        public void onApplicationEvent(ContextClosedEvent event) {
            whileClosing.run();
        }

        @DistributedFunction
        int price(int millis) throws InterruptedException {
            starts.incrementAndGet();
            if (!isLoaded) {
                throw new IllegalStateException("no prices");
            }
            Thread.sleep(millis);
            return 42;
        }

        @DistributedFunction
        int seed() {
            return 1;
        }
    }

    private ConfigurableApplicationContext start(Prices prices, String... properties) {
        return new SpringApplicationBuilder(Starter.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .properties("hypha.durable.path=" + folder.resolve("calls.db"), "hypha.ready-timeout=1h")
                .properties(properties)
                .initializers(context -> ((GenericApplicationContext) context).registerBean(Prices.class, () -> prices))
                .run();
    }

    private ConfigurableApplicationContext submitter() {
        return start(new Prices(_ -> {}), "hypha.durable.concurrency=0");
    }

    private static Submitted<Integer> submit(ApplicationContext application) {
        return application
                .getBean(Durable.class)
                .submit(
                        UUID.randomUUID().toString(),
                        DurableLifecycleTest_PricesCalls.price(0).priority(1));
    }

    /// Runs a call of the process itself, which shows that its worker has passed over those of a higher priority.
    private static void passTurn(Durable durable) {
        assertDoesNotThrow(() -> durable.submit(UUID.randomUUID().toString(), DurableLifecycleTest_PricesCalls.seed())
                .join());
    }

    @ParameterizedTest
    @ValueSource(strings = {"hypha.mode=local", "hypha.listen=tcp://127.0.0.1:0"})
    void storedCallsWaitForTheRunnerWhoseOwnCallsRun(String mode) throws Exception {
        try (var other = submitter()) {
            Submitted<Integer> stored = submit(other);

            try (var _ = start(new Prices(DurableLifecycleTest::passTurn), mode)) {
                assertEquals(42, stored.join());
            }
        }
    }

    @Test
    void aStartThatFailsLeavesThemQueued() {
        try (var other = submitter()) {
            Submitted<Integer> stored = submit(other);

            assertThrows(
                    UnsupportedOperationException.class,
                    () -> start(new Prices(durable -> {
                        passTurn(durable);
                        throw new UnsupportedOperationException("a wrong setting");
                    })));

            assertEquals(CallState.QUEUED, stored.status().state());
        }
    }

    @Test
    void aRunnerThatDoesNotReturnHoldsThemUntilTheTimeout() {
        try (var other = submitter()) {
            Submitted<Integer> stored = submit(other);

            start(new Prices(_ -> Await.until(() -> stored.status().state().hasEnded())), "hypha.ready-timeout=1ms")
                    .close();

            assertHas(stored.status().reason(), "no prices");
        }
    }

    @Test
    void neitherAPausedNorAClosingApplicationClaims() throws Exception {
        Prices prices = new Prices(_ -> {});
        try (var other = submitter()) {
            try (var worker = start(prices)) {
                worker.pause();
                Submitted<Integer> duringPause = submit(other);
                passTurn(prices.durable);
                assertEquals(0, prices.starts.get());
                worker.restart();
                assertEquals(42, duringPause.join());

                prices.whileClosing = () -> {
                    var _ = submit(other);
                    passTurn(prices.durable);
                };
            }
            assertEquals(1, prices.starts.get());
        }
    }

    @Test
    @Tag("large")
    void tenRollingRestartsUnderLoadFailNoCall() throws Exception {
        List<Submitted<Integer>> calls = new CopyOnWriteArrayList<>();
        Deque<ConfigurableApplicationContext> replicas = new ArrayDeque<>();
        try (var other = submitter()) {
            Durable durable = other.getBean(Durable.class);
            try (var _ = new BackgroundLoop(Thread.ofPlatform().name("load"), () -> {
                        calls.add(durable.submit("job/" + calls.size(), DurableLifecycleTest_PricesCalls.price(100)));
                        return Duration.ofMillis(10);
                    })
                    .start()) {
                for (int started = 0; started < 2 + 2 * 10; started++) {
                    if (replicas.size() == 2) {
                        replicas.removeFirst().close();
                    }
                    Prices prices = new Prices(DurableLifecycleTest::passTurn);
                    replicas.add(start(prices));
                    Await.until(() -> prices.starts.get() > 0);
                }
            }
            for (Submitted<Integer> each : calls) {
                assertEquals(42, each.join());
            }
        } finally {
            replicas.forEach(ConfigurableApplicationContext::close);
        }
    }
}
