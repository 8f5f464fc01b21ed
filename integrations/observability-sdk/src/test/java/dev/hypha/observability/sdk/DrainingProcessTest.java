package dev.hypha.observability.sdk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.local.LocalRuntime;
import dev.hypha.testkit.internal.JvmCommand;
import io.opentelemetry.proto.trace.v1.Span;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A process that has been asked to end goes on telling what its nodes do until they have drained.
@Timeout(120)
@Tag("long")
class DrainingProcessTest {
    /// Runs its only call when the process is ending already, after all other hooks have had their time.
    static final class Draining {
        public static void main(String[] arguments) {
            LocalRuntime runtime =
                    LocalRuntime.builder().observation(Map.of("otel", "sdk")).start();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                try (runtime) {
                    awaitOthers();
                    System.out.println(runtime.spawn(OtlpFunctionsCalls.where()).join());
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }));
            System.exit(0);
        }

        /// An SDK's own hook has a thread that is over when the SDK is.
        private static void awaitOthers() throws InterruptedException {
            for (Thread each : Thread.getAllStackTraces().keySet()) {
                boolean hook =
                        each.getName().startsWith("Thread-") || each.getName().startsWith("hypha-telemetry");
                if (hook && !each.equals(Thread.currentThread())) {
                    each.join();
                }
            }
        }
    }

    @Test
    void telemetryGoesOnWhileANodeDrains() throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            assertEquals("local", run(receiver));
            receiver.await(Span.SpanKind.SPAN_KIND_SERVER, ".where");
            assertEquals("local", run(receiver));
            assertEquals(2, receiver.instances.size(), "each process has a name of its own");
        }
    }

    private static String run(OtlpReceiver receiver) throws Exception {
        ProcessBuilder builder = JvmCommand.of(Draining.class).builder().redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment()
                .putAll(Map.of(
                        "OTEL_EXPORTER_OTLP_ENDPOINT",
                        receiver.endpoint(),
                        "OTEL_EXPORTER_OTLP_PROTOCOL",
                        "http/protobuf"));
        Process process = builder.start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), out);
        return out.strip();
    }
}
