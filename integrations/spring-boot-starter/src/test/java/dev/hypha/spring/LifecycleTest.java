package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.NodeInfo;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.local.LocalRuntime;
import dev.hypha.observability.RuntimeTraces;
import dev.hypha.spi.NodeSetup;
import dev.hypha.testkit.coordination.Eventually;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.core.NestedExceptionUtils;

@Timeout(180)
class LifecycleTest {
    private static final String LISTEN = "hypha.listen=tcp://127.0.0.1:0";

    @Test
    @EnabledOnOs(OS.LINUX)
    void withoutPropertiesCallsRunHereAndNoSocketOpens() throws IOException {
        Set<String> before = sockets();
        Apps.bare().run(context -> {
            assertEquals(
                    "local",
                    context.getBean(DistributedRuntime.class)
                            .spawn(DeskCalls.where())
                            .join());
            assertTrue(before.containsAll(sockets()));
        });
        Apps.bare(LISTEN).run(_ -> assertFalse(before.containsAll(sockets())));
    }

    private static Set<String> sockets() throws IOException {
        Set<String> open = new HashSet<>();
        try (Stream<Path> files = Files.list(Path.of("/proc/self/fd"))) {
            for (Path file : files.toList()) {
                try {
                    open.add(Files.readSymbolicLink(file).toString());
                } catch (NoSuchFileException e) {
                    // closed meanwhile
                }
            }
        }
        open.removeIf(each -> !each.startsWith("socket:"));
        return open;
    }

    @Test
    void theApplicationsOwnRuntimeWins() {
        Apps.bare("hypha.listen=not read")
                .withBean("own", LocalRuntime.class, LocalRuntime::start)
                .run(context -> assertEquals(
                        Set.of("own"),
                        context.getBeansOfType(DistributedRuntime.class).keySet()));
    }

    @Test
    void itCanBeTurnedOff() {
        Apps.bare("hypha.enabled=false")
                .run(context -> assertEquals(Map.of(), context.getBeansOfType(DistributedRuntime.class)));
    }

    @Test
    void aWorkerFinishesItsCallsBeyondSpringsTimeoutForAPhase() {
        Desk desk = new Desk();
        Apps.bare(LISTEN, "hypha.node=app", "hypha.drain-timeout=2m", "spring.lifecycle.timeout-per-shutdown-phase=1ms")
                .withConfiguration(AutoConfigurations.of(LifecycleAutoConfiguration.class))
                .withBean(Desk.class, () -> desk)
                .run(context -> {
                    HyphaRuntime runtime = context.getBean(HyphaRuntime.class);
                    ApplicationAvailability availability = context.getBean(ApplicationAvailability.class);
                    String endpoint = runtime.cluster()
                            .orElseThrow()
                            .endpoint()
                            .orElseThrow()
                            .toString();
                    try (ClusterRuntime client =
                            ClusterRuntime.builder().client().peers(endpoint).start()) {
                        JoinHandle<String> call = client.spawn(DeskCalls.hold());
                        desk.entered.await();
                        Thread closing = Thread.ofPlatform().start(context::close);
                        Eventually.await(runtime::whyNotReady, Optional.of("node app drains")::equals);
                        assertSame(desk, context.getBean(Desk.class));
                        desk.released.countDown();
                        assertEquals("app", call.join());
                        closing.join();
                    }
                    assertNull(availability.getLastChangeEvent(LivenessState.class));
                });
    }

    @Test
    void aNodeThatAnOperatorDrainsBreaksLiveness() {
        Apps.bare(LISTEN).run(context -> {
            context.getBean(HyphaRuntime.class).cluster().orElseThrow().drain(Duration.ZERO);
            assertEquals(
                    LivenessState.BROKEN,
                    context.getBean(ApplicationAvailability.class).getState(LivenessState.class));
        });
    }

    @Test
    void aStoppedContextStartsANewNode() {
        Apps.bare(LISTEN, "hypha.node=app").run(context -> {
            HyphaRuntime runtime = context.getBean(HyphaRuntime.class);
            context.stop();
            assertEquals(Optional.of("node app has left"), runtime.whyNotReady());
            context.start();
            assertEquals("app", runtime.spawn(DeskCalls.where()).join());
        });
    }

    @Test
    void failFastRefusesAClientWithoutACluster(@TempDir Path folder) {
        assertHas(
                Apps.refusal(Apps.bare(
                        "hypha.fail-fast=true",
                        "hypha.connect-timeout=200ms",
                        "hypha.client=true",
                        "hypha.peers=unix:" + folder.resolve("nobody"))),
                "HYP-RUN-003",
                "nobody");
    }

    @Test
    void failFastRefusesAWorkerWithoutAQuorum() {
        assertHas(
                Apps.refusal(Apps.bare(
                        LISTEN, "hypha.fail-fast=true", "hypha.connect-timeout=200ms", "hypha.cluster-size=3")),
                "HYP-BOOT-004",
                "fenced");
    }

    @Test
    void failFastWaitsForTheQuorum() {
        try (ClusterRuntime other = Apps.worker().start()) {
            Apps.bare(
                            LISTEN,
                            "hypha.fail-fast=true",
                            "hypha.connect-timeout=90s",
                            "hypha.cluster-size=3",
                            "hypha.peers=" + other.endpoint().orElseThrow())
                    .run(context -> assertEquals(
                            2,
                            context.getBean(HyphaRuntime.class)
                                    .cluster()
                                    .orElseThrow()
                                    .view()
                                    .present()
                                    .size()));
        }
    }

    record Hasty(DistributedRuntime runtime) {
        Hasty {
            runtime.detach(DeskCalls.where());
        }
    }

    @Test
    void aCallFromAConstructorIsExplained() {
        Apps.bare()
                .withBean(Hasty.class)
                .run(context -> assertHas(
                        NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure())
                                .getMessage(),
                        "HYP-BOOT-003",
                        "ApplicationRunner"));
    }

    @Test
    void customizersAndSetupsChangeTheNode() {
        Apps.bare(LISTEN, "hypha.node=app", "hypha.settings.shelf=7")
                .withBean(HyphaCustomizer.class, () -> node -> node.node("renamed"))
                .withBean(
                        NodeSetup.class,
                        () -> node -> node.label("shelf", node.setting("shelf").orElseThrow()))
                .run(context -> {
                    NodeInfo self = context.getBean(HyphaRuntime.class).self();
                    assertEquals("renamed", self.id().name());
                    assertEquals("7", self.labels().get("shelf"));
                });
    }

    @Test
    void coordinationAcceptsTheBean() {
        Apps.bare()
                .run(context -> assertTrue(Coordination.of(context.getBean(DistributedRuntime.class))
                        .tryLock("stock", Duration.ofMinutes(1))
                        .isPresent()));
    }

    @Test
    void otelOffRecordsNoSpans() {
        for (String otel : List.of("global", "off")) {
            Apps.bare("hypha.otel=" + otel)
                    .withBean(OpenTelemetry.class, OpenTelemetry::noop)
                    .run(context -> assertEquals(
                            otel.equals("off") ? 0 : 1,
                            context.getBeansOfType(RuntimeTraces.class).size()));
        }
    }
}
