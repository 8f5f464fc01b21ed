package dev.hypha.cli.internal.console;

import static dev.hypha.cli.LiveCluster.endpoint;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cli.LiveCluster;
import dev.hypha.cli.Terminal;
import dev.hypha.security.policy.StarterPolicy;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `hypha console` for a cluster with certificates.
@Timeout(120)
class ConsoleCommandTest {
    @Test
    void twoConsolesShareACertificateAndKnowTheirUsers(@TempDir Path folder) throws Exception {
        try (LiveCluster cluster = new LiveCluster(folder, StarterPolicy.text("shop"))) {
            String command = "console --listen 127.0.0.1:0 --directory @operator --connect-timeout 1m --peer "
                    + endpoint(cluster.node("a"));
            cluster.issueClient("operator");
            Terminal terminal = new Terminal(folder);
            String ada = terminal.succeed("console token ada --tokens @tokens").strip();

            StringWriter refusal = new StringWriter();
            assertEquals(2, terminal.run(command, refusal, refusal));
            assertTrue(refusal.toString().contains("--policy"), refusal::toString);

            try (Terminal.Server own = terminal.start(command + " --policy @policy.yaml", "\n");
                    Terminal.Server shared =
                            terminal.start(command + " --policy @policy.yaml --tokens @tokens", "\n")) {
                assertTrue(
                        nodes(own, own.address().replaceFirst(".*#token=", "")).contains("\"name\":\"a\""));
                assertFalse(shared.address().contains("token"));
                assertTrue(
                        nodes(shared, ada).contains("spiffe://shop/client/ada may not use the permission read-state"));
            }
        }
    }

    private static String nodes(Terminal.Server console, String token) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create(console.address()).resolve("api/v1/nodes"))
                    .header("Authorization", "Bearer " + token)
                    .build();
            return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
        }
    }
}
