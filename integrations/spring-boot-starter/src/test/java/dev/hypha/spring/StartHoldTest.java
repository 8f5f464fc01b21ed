package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.testkit.coordination.Eventually;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/// When the calls of other nodes begin to run in an application that has a runner.
@Timeout(180)
class StartHoldTest {
    @ImportAutoConfiguration(HyphaAutoConfiguration.class)
    static class Starter {}

    /// An application whose runner loads a table, once the test lets it.
    static final class Rates implements ApplicationRunner {
        private final CompletableFuture<Boolean> loading = new CompletableFuture<>();
        private final CompletableFuture<Boolean> mayLoad = new CompletableFuture<>();
        private volatile ConfigurableApplicationContext context;
        private volatile int size;

        @Override
        public void run(ApplicationArguments arguments) {
            loading.complete(true);
            mayLoad.join();
            size = 50;
        }

        @DistributedFunction
        int size() {
            return size;
        }
    }

    private record Starting(Rates rates, CompletableFuture<?> start) implements AutoCloseable {
        static Starting with(String... properties) {
            Rates rates = new Rates();
            var start = CompletableFuture.supplyAsync(
                    () -> new SpringApplicationBuilder(Starter.class)
                            .web(WebApplicationType.NONE)
                            .properties("hypha.listen=tcp://127.0.0.1:0", "hypha.ready-timeout=1h")
                            .properties(properties)
                            .initializers(context -> {
                                rates.context = context;
                                ((GenericApplicationContext) context).registerBean(Rates.class, () -> rates);
                            })
                            .run(),
                    Thread.ofPlatform()::start);
            CompletableFuture.anyOf(rates.loading, start).join();
            return new Starting(rates, start);
        }

        ClusterRuntime node() {
            return Apps.node(rates.context);
        }

        @Override
        public void close() {
            rates.mayLoad.complete(true);
            start.join();
            rates.context.close();
        }
    }

    @Test
    void otherNodesWaitForTheRunnerAndOwnCallsDoNot() throws Exception {
        try (Starting worker = Starting.with();
                ClusterRuntime client = Apps.clientOf(worker.rates.context)) {
            var early = client.spawn(StartHoldTest_RatesCalls.size());
            Eventually.await(() -> early.isDone() || !worker.node().tasks().isEmpty());
            assertEquals(0, worker.node().spawn(StartHoldTest_RatesCalls.size()).join());
            worker.rates.mayLoad.complete(true);
            assertEquals(50, early.join());
        }
    }

    @Test
    void aRunnerThatDoesNotReturnHoldsCallsUntilTheTimeout() throws Exception {
        try (Starting worker = Starting.with("hypha.ready-timeout=1ms");
                ClusterRuntime client = Apps.clientOf(worker.rates.context)) {
            assertEquals(0, client.spawn(StartHoldTest_RatesCalls.size()).join());
        }
    }

    @Test
    void applicationsThatCallEachOtherWhileTheyStartGoOn() throws Exception {
        try (Starting left = Starting.with("hypha.node=left");
                Starting right = Starting.with(
                        "hypha.node=right",
                        "hypha.peers=" + left.node().endpoint().orElseThrow());
                Warnings log = new Warnings()) {
            Eventually.await(() ->
                    left.node().nodes().size() == 2 && right.node().nodes().size() == 2);
            var toRight = left.node().spawn(DeskCalls.where().on(Placement.onNode(new NodeId("right"))));
            var toLeft = right.node().spawn(DeskCalls.where().on(Placement.onNode(new NodeId("left"))));
            // When one call ends, its runner returns.
            Eventually.await(() -> toRight.isDone() || toLeft.isDone());
            (toRight.isDone() ? left : right).rates.mayLoad.complete(true);
            assertEquals("right", toRight.join());
            assertEquals("left", toLeft.join());
            assertHas(log.text(), "HYP-BOOT-007", "wait for each other");
        }
    }
}
