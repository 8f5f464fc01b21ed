package dev.hypha.observability.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.local.LocalRuntime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Prometheus can read what a node serves.
class ScrapeFormatTest {
    /// As Prometheus does that reads native histograms.
    @Test
    void whoWouldRatherHaveProtobufGetsText() throws Exception {
        PrometheusListener listener = PrometheusListener.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        try (LocalRuntime runtime = LocalRuntime.builder().listener(listener).start()) {
            runtime.spawn(OutcomeFunctionsCalls.twice(4)).join();
            HttpResponse<String> text = Scrape.get(
                    listener.uri().orElseThrow(),
                    "/metrics",
                    "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited;q=0.7,"
                            + "text/plain;version=0.0.4;q=0.3");
            assertEquals(200, text.statusCode());
            assertTrue(text.headers().firstValue("Content-Type").orElse("").startsWith("text/plain"));
            assertTrue(Scrape.parse(text.body()).sum("hypha_call_spawned_total") >= 1);
            HttpResponse<String> open = Scrape.get(
                    listener.uri().orElseThrow(),
                    "/metrics",
                    "application/openmetrics-text;version=1.0.0;q=0.5,*/*;q=0.1");
            assertTrue(open.body().endsWith("# EOF\n"), open::body);
        }
    }

    @Test
    @Tag("process")
    void prometheusTakesAScrape() throws Exception {
        PrometheusListener listener = PrometheusListener.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        try (LocalRuntime runtime = LocalRuntime.builder().listener(listener).start()) {
            runtime.spawn(OutcomeFunctionsCalls.twice(4)).join();
            String body = Scrape.get(listener.uri().orElseThrow(), "/metrics").body();
            Process process;
            try {
                process = new ProcessBuilder("promtool", "check", "metrics")
                        .redirectErrorStream(true)
                        .start();
            } catch (IOException e) {
                assumeTrue(false, "no promtool here; install Debian's package prometheus: " + e.getMessage());
                return;
            }
            try (var in = process.getOutputStream()) {
                in.write(body.getBytes(StandardCharsets.UTF_8));
            }
            String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(
                    "", out.lines().filter(line -> line.startsWith("error")).collect(Collectors.joining()));
            process.waitFor();
        }
    }
}
