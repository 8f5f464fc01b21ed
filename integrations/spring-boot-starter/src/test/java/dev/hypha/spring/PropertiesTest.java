package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.NodeId;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ConfigException;
import dev.hypha.spring.internal.HyphaSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.ByteArrayResource;

@ExtendWith(OutputCaptureExtension.class)
class PropertiesTest {
    private static ClusterConfig read(String yaml, Map<String, Object> variables) throws IOException {
        StandardEnvironment environment = new StandardEnvironment() {
            @Override
            public Map<String, Object> getSystemEnvironment() {
                return variables;
            }
        };
        new YamlPropertySourceLoader()
                .load("application.yaml", new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8)))
                .forEach(environment.getPropertySources()::addLast);
        return HyphaSettings.of(environment).config();
    }

    @Test
    void theApplicationsVersionIsSpringsUnlessItIsSet() throws IOException {
        String yaml = "spring.application.version: 1.4.0\n";
        assertEquals("1.4.0", read(yaml, Map.of()).applicationVersion().orElseThrow());
        assertEquals(
                "blue",
                read(yaml + "hypha.application-version: blue", Map.of())
                        .applicationVersion()
                        .orElseThrow());
    }

    @Test
    void aFileMeansTheSameBelowHypha(@TempDir Path folder) throws IOException {
        String yaml = """
                cluster: shop
                listen: tcp://127.0.0.1:7101
                peers: [tcp://127.0.0.1:7101, tcp://127.0.0.1:7102]
                discovery: ["static:tcp://127.0.0.1:1,tcp://127.0.0.1:2", "file:/etc/nodes"]
                fencing: off
                otel: off
                metrics: {listen: off}
                labels: {zone: eu-1, diskType: ssd, rack_no: 4}
                resources: [gpu=2]
                taints: [spot:NoSchedule]
                settings: {price.files: "a.csv,b.csv"}
                drain-timeout: 2m
                checkpoint: {store: file, path: /var/lib/hypha}
                coordination: {algorithm: single, members: [one]}
                """;
        assertEquals(
                ClusterConfig.load(Files.writeString(folder.resolve("hypha.yaml"), yaml), Map.of()),
                read("hypha:\n" + yaml.indent(2), Map.of()));
    }

    @Test
    void springDecidesOnSpellingPrecedenceAndPlaceholders(CapturedOutput log) throws IOException {
        ClusterConfig config = read(
                """
                hypha:
                  node: ${POD}
                  listen: ${UNSET:}
                  queueLength: 7
                  drain-timeout: 1s
                  close-on-shutdown: true
                  peers: [tcp://127.0.0.1:1, tcp://127.0.0.1:2]
                  labels: {zone: eu-1, "[example.org/tier]": gold}
                """,
                Map.of(
                        "POD",
                        "web-0",
                        "HYPHA_DRAIN_TIMEOUT",
                        "9s",
                        "HYPHA_PEERS_0",
                        "tcp://127.0.0.1:3",
                        "HYPHA_LABELS",
                        "zone=us-1",
                        "HYPHA_CLUSTER_SIZE",
                        "5",
                        "HYPHA_FAIL_FAST",
                        "true",
                        "HYPHA_SERVICE_HOST",
                        "10.0.0.1",
                        "HYPHA_LISTN",
                        "x"));
        assertEquals(Optional.of(new NodeId("web-0")), config.identity().node());
        assertEquals(Optional.empty(), config.network().listen());
        assertEquals(7, config.options().queueLength());
        assertEquals(5, config.fencing().clusterSize());
        assertEquals(Duration.ofSeconds(9), config.options().drainTimeout());
        assertEquals("[tcp://127.0.0.1:3]", config.network().peers().toString());
        assertEquals(
                Map.of("zone", "us-1", "example.org/tier", "gold"),
                config.identity().labels());
        assertFalse(config.closeOnShutdown());
        assertHas(log.getAll(), "did you mean HYPHA_LISTEN?");
        assertEquals(
                1,
                log.getAll()
                        .lines()
                        .filter(line -> line.contains("HYP-CONF-001"))
                        .count());
    }

    @Test
    void allMistakesAreReportedWithTheirLines() {
        ConfigException thrown = assertThrows(ConfigException.class, () -> read("""
                hypha:
                  cancel-grase: 1s
                  concurrency: many
                  listen: [tcp://127.0.0.1:1]
                  security.join.tokn: top-secret
                """, Map.of()));
        assertHas(
                thrown.getMessage(),
                "did you mean 'cancel-grace'",
                " - 2:",
                "was 'many'",
                " - 3:",
                "hypha.listen[0]",
                "tokn");
        assertFalse(thrown.getMessage().contains("top-secret"));
    }

    @Test
    void halfAClusterIsNotTakenForLocalMode() {
        assertHas(Apps.refusal(Apps.bare("hypha.client=true")), "HYP-CONF-004", "needs peers");
    }

    @Test
    void plaintextStaysOnLoopback() {
        assertHas(Apps.refusal(Apps.bare("hypha.listen=tcp://0.0.0.0:0")), "HYP-SEC-", "insecure");
    }
}
