package dev.hypha.observability.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.local.LocalRuntime;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.BusyCarriers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Probes and metrics need no free carrier of virtual threads.
@Timeout(60)
class BusyProcessTest {
    private final PrometheusListener listener =
            PrometheusListener.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

    @Test
    void answersWhileSlowClientsHaveAllThreadsAndAllCarriersAreBusy() throws Exception {
        List<Socket> slow = new ArrayList<>();
        try (LocalRuntime _ = LocalRuntime.builder().listener(listener).start()) {
            URI uri = listener.uri().orElseThrow();
            for (int i = 0; i < 3 * MetricsServer.THREADS_MAX; i++) {
                slow.add(new Socket(InetAddress.getLoopbackAddress(), uri.getPort()));
                slow.getLast().getOutputStream().write("GET /hea".getBytes(StandardCharsets.UTF_8));
            }
            assertAnswers(uri);
            Await.until(
                    "a slow client to lose its thread",
                    () -> Scrape.get(uri, "/health").statusCode() == 200 && isAnyClosed(slow));

            try (BusyCarriers _ = BusyCarriers.start()) {
                assertAnswers(uri);
            }
        } finally {
            for (Socket each : slow) {
                each.close();
            }
        }
    }

    private static void assertAnswers(URI uri) throws Exception {
        for (String path : List.of("/health", "/ready", "/metrics")) {
            assertEquals(200, Scrape.get(uri, path).statusCode(), path);
        }
    }

    private static boolean isAnyClosed(List<Socket> clients) throws IOException {
        for (Socket each : clients) {
            each.setSoTimeout(1);
            try {
                return each.getInputStream().read() < 0;
            } catch (SocketTimeoutException e) {
                // this one is still open
            }
        }
        return false;
    }
}
