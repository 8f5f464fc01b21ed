package dev.hypha.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.observability.prometheus.PrometheusListener;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What a node with certificates says of them, and of those whom it refuses, at `/metrics`.
@Timeout(60)
class SecurityMetricsTest {
    private static final String POLICY = """
            rules:
              - name: all-call
                effect: allow
                principals: ["spiffe://shop/*/*"]
                functions: ["*"]
            """;

    @TempDir
    private Path folder;

    private static HttpResponse<String> get(URI server, String path) {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                    HttpRequest.newBuilder(server.resolve(path)).build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /// The sum of a metric's lines that have a label.
    private static double sum(URI server, String metric, String label) {
        Matcher line = Pattern.compile("(?m)^" + metric + "\\{[^}]*" + Pattern.quote(label) + "[^}]*} (\\S+)$")
                .matcher(get(server, "/metrics").body());
        double sum = 0;
        while (line.find()) {
            sum += Double.parseDouble(line.group(1));
        }
        return sum;
    }

    @Test
    void daysOfTheCertificateAreToldAndWhoIsRevokedIsCutAndCounted() throws Exception {
        PrometheusListener listener = PrometheusListener.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        try (LiveCluster cluster = new LiveCluster(folder, POLICY)) {
            cluster.listening(listener).node("a", "  crl: " + folder.resolve("hypha-ca/crl.pem"));
            ClusterRuntime client = cluster.client("web");
            URI metrics = listener.uri().orElseThrow();
            double days = sum(metrics, "hypha_security_certificate_remaining_days", "hypha_node_name=\"a\"");
            assertTrue(days > 29 && days <= 30, () -> days + " days of 30 are left");

            JoinHandle<String> order =
                    client.spawn(ShopCalls.order("revoked", "4000-1234").on(Placement.onNode(new NodeId("a"))));
            Await.until(() -> sum(metrics, "hypha_task_active", "hypha_node_name=\"a\"") != 0);
            String refused = "hypha_security_connections_refused_total";
            assertEquals(0, sum(metrics, refused, "error_type"));
            assertEquals(0, cluster.run("ca", "revoke", "web", "--client").code());
            assertTrue(
                    order.outcome() instanceof Outcome.Failed<String>(var _, Failure.Lost _),
                    () -> "it ended as " + order);
            Await.until(() -> sum(metrics, refused, "error_type=\"HYP-SEC-012\"") != 0);
            Shop.open("revoked");
        }
    }

    /// A rollout must not go on with it.
    @Test
    void aNodeWhoseCertificateIsRevokedIsNotReady() throws Exception {
        PrometheusListener listener = PrometheusListener.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        try (LiveCluster cluster = new LiveCluster(folder, POLICY)) {
            cluster.node("a", "  crl: " + folder.resolve("hypha-ca/crl.pem"));
            cluster.listening(listener).node("b");
            cluster.awaitMet();
            URI server = listener.uri().orElseThrow();
            assertEquals(200, get(server, "/ready").statusCode());
            assertEquals(0, cluster.run("ca", "revoke", "b").code());
            HttpResponse<String> ready = get(server, "/ready");
            while (ready.statusCode() == 200) {
                LockSupport.parkNanos(10_000_000);
                ready = get(server, "/ready");
            }
            assertEquals(503, ready.statusCode());
            assertTrue(ready.body().contains("\"refused\":true"), ready::body);
        }
    }
}
