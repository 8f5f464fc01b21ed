package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeInfo;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.observability.RuntimeTraces;
import dev.hypha.observability.prometheus.PrometheusListener;
import dev.hypha.testkit.coordination.Eventually;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// An application with Tomcat and Actuator, as the client of a worker that starts later.
@Timeout(240)
@ExtendWith(OutputCaptureExtension.class)
class WebApplicationTest {
    private final Desk desk = new Desk();
    private ConfigurableApplicationContext application;
    private String endpoint;
    private String base;

    @RestController
    @EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
    static class Web {
        final InMemorySpanExporter spans = InMemorySpanExporter.create();

        @Autowired
        DistributedRuntime runtime;

        @GetMapping("/where")
        String where() throws InterruptedException {
            return runtime.spawn(DeskCalls.where()).join();
        }

        @GetMapping("/twice")
        String twice() throws InterruptedException {
            return runtime.spawn(DeskCalls.hold()).join() + " " + where();
        }

        @Bean
        SpanProcessor recorder() {
            return SimpleSpanProcessor.create(spans);
        }

        @Bean
        PrometheusListener hyphasOwnEndpoint() {
            return PrometheusListener.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        }
    }

    @BeforeEach
    void start(@TempDir Path folder) {
        endpoint = "unix:" + folder.resolve("worker");
        application = new SpringApplicationBuilder(Web.class)
                .properties(
                        "server.address=127.0.0.1",
                        "server.port=0",
                        "hypha.client=true",
                        "hypha.node=web",
                        "hypha.peers=" + endpoint,
                        "hypha.placement-timeout=90s",
                        "management.endpoints.web.exposure.include=health,prometheus",
                        "management.endpoint.health.show-details=always",
                        "management.tracing.sampling.probability=1")
                .run();
        base = "http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port");
    }

    @AfterEach
    void stop() {
        application.close();
    }

    private ClusterRuntimeBuilder worker() {
        return Apps.worker().listen(endpoint).bind(Desk.class, desk);
    }

    private HttpResponse<String> get(String path) {
        return Apps.get(base + path).join();
    }

    private void awaitReadiness(int status) throws Exception {
        Eventually.await(() -> get("/actuator/health/readiness"), response -> response.statusCode() == status);
        assertEquals(200, get("/actuator/health/liveness").statusCode());
    }

    @Test
    void withoutAClusterItIsNotReadySaysWhyAndRecovers(CapturedOutput log) throws Exception {
        awaitReadiness(503);
        assertHas(get("/actuator/health/hypha").body(), "reaches no worker", endpoint);
        Eventually.await(log::getAll, text -> text.contains("HYP-BOOT-004 not ready: node web reaches no worker"));
        for (int round = 0; round < 2; round++) {
            try (var _ = worker().start()) {
                awaitReadiness(200);
                assertEquals("worker", get("/where").body());
                assertHas(get("/actuator/health/hypha").body(), "\"workers\":1");
                Eventually.await(log::getAll, text -> text.contains("node web is ready"));
            }
            awaitReadiness(503);
        }
    }

    @Test
    void aRequestCanStillSpawnCallsWhileTheApplicationStops(CapturedOutput log) throws Exception {
        try (var _ = worker().start()) {
            var response = Apps.get(base + "/twice");
            desk.entered.await();
            HyphaRuntime runtime = application.getBean(HyphaRuntime.class);
            Thread closing = Thread.ofPlatform().start(application::close);
            Eventually.await(log::getAll, text -> text.contains("Commencing graceful shutdown"));
            desk.released.countDown();
            assertEquals("worker worker", response.join().body());
            closing.join();
            assertEquals(NodeInfo.State.LEFT, runtime.self().state());
        }
    }

    @Test
    void actuatorHasTheNumbersOfHyphasOwnEndpoint() throws Exception {
        // This series ends when the worker is there.
        Eventually.await(() -> get("/actuator/prometheus").body(), text -> text.contains("state=\"connecting\""));
        try (var _ = worker().start()) {
            for (int i = 0; i < 7; i++) {
                assertEquals("worker", get("/where").body());
            }
            String own = application
                    .getBean(PrometheusListener.class)
                    .uri()
                    .orElseThrow()
                    .resolve("/metrics")
                    .toString();
            Eventually.await(
                    () -> List.of(Scrape.of(own), Scrape.of(base + "/actuator/prometheus")),
                    both -> both.getFirst().equals(both.getLast())
                            && both.getLast().sum("hypha_call_ended_total") == 7);
        }
    }

    @Test
    void oneTraceLeadsFromTheRequestToTheRemoteTask() throws Exception {
        InMemorySpanExporter here = application.getBean(Web.class).spans;
        InMemorySpanExporter there = InMemorySpanExporter.create();
        try (var sdk = OpenTelemetrySdk.builder()
                        .setTracerProvider(SdkTracerProvider.builder()
                                .addSpanProcessor(SimpleSpanProcessor.create(there))
                                .build())
                        .build();
                var _ = worker().listener(RuntimeTraces.of(sdk)).start()) {
            assertEquals("worker", get("/where").body());
            SpanData request = only(here, SpanKind.SERVER);
            SpanData call = only(here, SpanKind.CLIENT);
            SpanData task = only(there, SpanKind.SERVER);
            assertHas(request.getName(), "/where");
            assertEquals(request.getSpanId(), call.getParentSpanId());
            assertEquals(call.getSpanId(), task.getParentSpanId());
            assertEquals(request.getTraceId(), task.getTraceId());
        }
    }

    private static SpanData only(InMemorySpanExporter spans, SpanKind kind) throws Exception {
        return Eventually.await(
                        () -> spans.getFinishedSpanItems().stream()
                                .filter(span -> span.getKind() == kind)
                                .toList(),
                        found -> found.size() == 1)
                .getFirst();
    }
}
