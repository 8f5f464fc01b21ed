package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class UnknownVariablesTest {
    /// The variables that Kubernetes sets for services named `hypha` and `hypha-workers`. The latter has a
    /// named port.
    private static final Map<String, String> OF_SERVICES = Map.ofEntries(
            Map.entry("HYPHA_SERVICE_HOST", "10.96.7.1"),
            Map.entry("HYPHA_SERVICE_PORT", "7101"),
            Map.entry("HYPHA_PORT", "tcp://10.96.7.1:7101"),
            Map.entry("HYPHA_PORT_7101_TCP", "tcp://10.96.7.1:7101"),
            Map.entry("HYPHA_PORT_7101_TCP_PROTO", "tcp"),
            Map.entry("HYPHA_PORT_7101_TCP_PORT", "7101"),
            Map.entry("HYPHA_PORT_7101_TCP_ADDR", "10.96.7.1"),
            Map.entry("HYPHA_WORKERS_SERVICE_HOST", "10.96.7.2"),
            Map.entry("HYPHA_WORKERS_SERVICE_PORT_METRICS", "9464"),
            Map.entry("HYPHA_WORKERS_PORT", "tcp://10.96.7.2:9464"));

    @TempDir
    private Path directory;

    private List<String> problems(String file, Map<String, String> environment) throws IOException {
        Path written = Files.writeString(directory.resolve("node.yaml"), file);
        return UnknownVariables.in(environment, ClusterConfig.load(written, environment));
    }

    @ParameterizedTest
    @CsvSource({
        "HYPHA_LISTN, HYPHA_LISTEN",
        "HYPHA_PEER, HYPHA_PEERS",
        "hypha_listen, HYPHA_LISTEN",
        "HYPHA_NODE_NAME, HYPHA_NODE",
        "HYPHA_CLUSTER_NAME, HYPHA_CLUSTER",
        "HYPHA_SECURITY_CERT_IFICATE, HYPHA_SECURITY_CERTIFICATE",
        "HYPHA_CHECKPOINT_STOR, HYPHA_CHECKPOINT_STORE"
    })
    void aTypingErrorIsNamedWithWhatWasMeant(String typed, String meant) throws IOException {
        assertEquals(
                List.of("HYP-CONF-001 environment variable " + typed + " is not a setting and is ignored; did you mean "
                        + meant + "?"),
                problems("", Map.of(typed, "x", "PATH", "/bin", "HYPHA_CLUSTER_SIZ", " ")));
    }

    @Test
    void whatKubernetesSaysOfServicesIsNeitherASettingNorWarnedOf() throws IOException {
        assertEquals(List.of(), problems("", OF_SERVICES));
        assertEquals(1, problems("", Map.of("HYPHA_PORT", "7101")).size());
    }

    @ParameterizedTest
    @MethodSource("dev.hypha.cluster.ConfigKeys#all")
    void noSettingLooksLikeWhatKubernetesSays(DeclaredKey key) {
        assertTrue(!key.variable().matches("HYPHA_(.*_)?(SERVICE_HOST|SERVICE_PORT.*|PORT|PORT_\\d.*)"));
    }

    @Test
    void variablesThatTheConfigurationNamesAreKnown() throws IOException {
        assertEquals(
                List.of(),
                problems(
                        """
                        checkpoint: {store: redis, password-variable: HYPHA_REDIS_PASSWORD}
                        settings: {token-variable: HYPHA_SHOP_TOKEN}
                        """,
                        Map.of(
                                "HYPHA_REDIS_PASSWORD", "open sesame",
                                "HYPHA_SHOP_TOKEN", "abc",
                                "HYPHA_HOME", "/opt/hypha")));
    }

    @Test
    void variablesThatAnotherOneNamesAreKnown() {
        assertEquals(
                List.of(),
                new ClientOptions(Map.of(
                                "HYPHA_CHECKPOINT_PASSWORD_VARIABLE", "HYPHA_REDIS_PASSWORD",
                                "HYPHA_REDIS_PASSWORD", "open sesame"))
                        .unknownVariables());
    }

    @Test
    @Tag("process")
    void aNodeWarnsOnceAndStarts() throws IOException, InterruptedException {
        warnsOnceBefore(
                "node ",
                JvmCommand.of(NodeMain.class, "--listen", "tcp://127.0.0.1:0").builder());
    }

    @Test
    @Tag("process")
    void soDoesAProgramThatOpensAFile() throws IOException, InterruptedException {
        Path config = Files.writeString(directory.resolve("local.yaml"), "mode: local\n");
        Tasks.open(directory);
        warnsOnceBefore(
                "the call ended",
                JvmCommand.of(LocalProgram.class, config.toString(), directory.toString())
                        .builder());
    }

    private static void warnsOnceBefore(String ready, ProcessBuilder command) throws IOException, InterruptedException {
        command.environment().putAll(new TreeMap<>(OF_SERVICES));
        command.environment().put("HYPHA_LABEL", "zone=eu-1");
        Process process = command.redirectErrorStream(true).start();
        StringBuilder said = new StringBuilder();
        try (var lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null && !line.startsWith(ready); line = lines.readLine()) {
                said.append(line).append('\n');
            }
        } finally {
            process.destroyForcibly().waitFor();
        }
        assertEquals(2, said.toString().split("HYP-CONF-001", -1).length, said::toString);
        assertTrue(said.toString().contains("HYPHA_LABEL is not a setting"), said::toString);
    }
}
