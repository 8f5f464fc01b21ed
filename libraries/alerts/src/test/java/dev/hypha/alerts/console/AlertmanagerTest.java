package dev.hypha.alerts.console;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Installed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A real Alertmanager with a private authority, which asks for a client certificate and a password.
@Tag("process")
@Timeout(240)
class AlertmanagerTest {
    private static final Path PROGRAM = Path.of("/usr/bin/prometheus-alertmanager");
    private static final String PASSWORD = "open: sesame";
    private static final String BCRYPT = "$2b$04$bZtYfQHA2Y3rr/6YdyhsAuiRj9Yh4ABy0SLNBM9mMIEw7WYGjBwXO";
    private static final String TRUST = ", trust-file: '@server.pem'";
    private static final String CERTIFICATE = ", certificate-file: '@client.pem', key-file: '@client.key'";
    private static final String LOGIN = ", username: hypha, password-file: '@password'";

    @TempDir
    Path folder;

    private int port;

    @Test
    void itGetsAnAlertItsEndAndATest() throws Exception {
        assumeTrue(Files.isExecutable(PROGRAM), "needs prometheus-alertmanager");
        assumeTrue(Installed.program("openssl").isPresent(), "openssl is not installed");
        Set<String> failing = new CopyOnWriteArraySet<>(Set.of("disk"));
        Files.writeString(folder.resolve("password"), "outdated\n");
        try (Webhook behind = new Webhook();
                ChildJvm _ = start(behind);
                TestCluster cluster = TestCluster.start(1, ClusterTransport.TCP, 1, new ClusterSetup.None());
                TestConsole console =
                        new TestConsole(cluster.client(), failing, settings(TRUST + CERTIFICATE + LOGIN))) {
            String id = console.await("disk", "open").path("id").asText();
            Await.until(() -> console.get("overview").toString().contains("check username and password-file"));
            Files.writeString(folder.resolve("password"), PASSWORD + "\r\n");

            JsonNode alert = await(behind, "disk", "firing");
            assertEquals(id, alert.at("/labels/id").asText());
            assertEquals("critical", alert.at("/labels/severity").asText());
            assertEquals(
                    "https://ops.example.org/hypha/#/alerts/" + id,
                    alert.path("generatorURL").asText());
            failing.clear();
            await(behind, "disk", "resolved");

            assertHas(test(CERTIFICATE + LOGIN).orElseThrow(), "a private authority needs trust-file");
            assertTrue(test(TRUST + LOGIN).isPresent());
            assertEquals(Optional.empty(), test(TRUST + CERTIFICATE + LOGIN));
            await(behind, "This is a test", "firing");
        }
    }

    private String settings(String access) {
        return "console-url: https://ops.example.org/hypha\nreceivers: [{alertmanager: 'https://127.0.0.1:" + port + "'"
                + access.replace("@", folder + "/") + "}]";
    }

    private Optional<String> test(String access) throws InterruptedException {
        return AlertSettings.parse(settings(access))
                .sendTest("shop")
                .values()
                .iterator()
                .next();
    }

    private static JsonNode await(Webhook behind, String summary, String status) {
        return Await.value(
                        () -> behind.requests.stream()
                                .flatMap(it -> it.body().path("alerts").valueStream())
                                .filter(it ->
                                        it.at("/annotations/summary").asText().equals(summary)
                                                && it.path("status").asText().equals(status))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private ChildJvm start(Webhook behind) throws Exception {
        for (String name : List.of("server", "client")) {
            try (ChildJvm openssl = run(
                    "openssl req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -addext subjectAltName=IP:127.0.0.1"
                            + " -subj /CN=%1$s -keyout %1$s.key -out %1$s.pem".formatted(name))) {
                openssl.endsWith(0);
            }
        }
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Files.writeString(folder.resolve("routes.yml"), """
                route: {receiver: hook, group_wait: 0s, group_interval: 200ms}
                receivers: [{name: hook, webhook_configs: [{url: '%s', send_resolved: true}]}]
                """.formatted(behind.url()));
        Files.writeString(folder.resolve("web.yml"), """
                tls_server_config:
                  cert_file: server.pem
                  key_file: server.key
                  client_ca_file: client.pem
                  client_auth_type: RequireAndVerifyClientCert
                basic_auth_users: {hypha: '%s'}
                """.formatted(BCRYPT));
        return run(PROGRAM
                + " --config.file=routes.yml --web.config.file=web.yml --storage.path=. --cluster.listen-address="
                + " --web.listen-address=127.0.0.1:" + port);
    }

    private ChildJvm run(String command) throws IOException {
        return ChildJvm.start(new ProcessBuilder(command.split(" ", -1))
                .directory(folder.toFile())
                .redirectErrorStream(true));
    }
}
