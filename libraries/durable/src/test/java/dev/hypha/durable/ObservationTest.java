package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.Placement;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.observability.RuntimeTraces;
import dev.hypha.spi.ServiceMetrics;
import dev.hypha.testkit.internal.Await;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Traces and metrics.
@Timeout(180)
class ObservationTest extends WithWorkers {
    @Test
    void aTraceContinuesAfterARestartAndIntoSteps() throws Exception {
        InMemorySpanExporter spans = InMemorySpanExporter.create();
        OpenTelemetrySdk telemetry = OpenTelemetrySdk.builder()
                .setTracerProvider(SdkTracerProvider.builder()
                        .addSpanProcessor(SimpleSpanProcessor.create(spans))
                        .build())
                .build();
        scripts.define("parent", () -> Durable.current().step("s", once("step")).join());
        start(0, builder -> builder.listener(RuntimeTraces.of(telemetry)));
        Span request = telemetry.getTracer("shop").spanBuilder("request").startSpan();
        try (Scope _ = request.makeCurrent()) {
            durable.submit("id", repeatable("parent"));
        }
        runtime.close();
        start(4, builder -> builder.listener(RuntimeTraces.of(telemetry)));
        join("id");

        Map<String, SpanData> byName =
                spans.getFinishedSpanItems().stream().collect(Collectors.toMap(SpanData::getName, each -> each));
        assertEquals(
                request.getSpanContext().getSpanId(),
                byName.get("test.repeatable").getParentSpanId());
        assertEquals(
                byName.get("test.repeatable").getSpanId(),
                byName.get("test.once").getParentSpanId());
        assertEquals(
                Optional.of(byName.get("test.once").getTraceId()),
                describe("id").traceId());
    }

    @Test
    void metricsShowTheOldestDueCallAndDeadLetters() throws Exception {
        start();
        failAlways("bad");
        durable.submit("bad", once("bad")).outcome();
        durable.submit("unplaced", once("a").on(Placement.selecting("gpu")));
        advance(ofHours(2));
        ServiceMetrics metrics = NodeBridge.of(runtime).metrics();
        Await.until(() -> metrics.read("hypha.durable.runs").equals(Map.of("failed", 1L)));
        Await.until(() -> metrics.read("hypha.durable.oldest.due").get("") >= 7_200);
        Await.until(() -> metrics.read("hypha.durable.dead.letters").get("") == 1);
        assertEquals(Map.of("", 1L), metrics.read("hypha.durable.store.up"));
    }
}
