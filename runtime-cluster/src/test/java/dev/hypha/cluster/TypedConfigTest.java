package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.Taint;
import dev.hypha.discovery.DiscoverySpec;
import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Configurations with the additional characters that editors, shells and container files add.
class TypedConfigTest {
    private static final String MARK = "\uFEFF";

    @TempDir
    private Path directory;

    private ClusterConfig load(String name, String text, Charset charset) throws IOException {
        return ClusterConfig.load(Files.write(directory.resolve(name), text.getBytes(charset)), Map.of());
    }

    private String problem(String name, String text) {
        return assertThrows(ConfigException.class, () -> load(name, text, StandardCharsets.UTF_8))
                .getMessage();
    }

    private static ClusterConfig variables(Path empty, Map<String, String> environment) {
        return ClusterConfig.load(empty, environment);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, true", "UTF-16LE, true", "UTF-16BE, true", "UTF-16LE, false", "UTF-16BE, false"})
    void theEncodingOfAFileSaysNothing(String charset, boolean marked) throws IOException {
        String mark = marked ? MARK : "";
        for (String end : List.of("\n", "\r\n", "\r")) {
            String yaml = mark + "mode: cluster" + end + "cluster: caf\u00E9" + end;
            String properties = mark + "mode=cluster" + end + "cluster=caf\u00E9" + end;
            assertEquals(
                    "caf\u00E9",
                    load("a.yaml", yaml, Charset.forName(charset)).identity().cluster());
            assertEquals(
                    "caf\u00E9",
                    load("a.properties", properties, Charset.forName(charset))
                            .identity()
                            .cluster());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2GB", "2048 MB", "2147483648"})
    void theMemoryOfANodeIsASize(String size) throws IOException {
        ClusterConfig config = load("a.yaml", "resources: {hypha.memory: " + size + "}\n", StandardCharsets.UTF_8);

        assertEquals(Map.of("hypha.memory", 2L << 30), config.identity().resources());
    }

    @Test
    void latin1IsReadAsPropertiesAndNamedInYaml() throws IOException {
        assertEquals(
                "caf\u00E9",
                load("a.properties", "cluster=caf\u00E9\n", StandardCharsets.ISO_8859_1)
                        .identity()
                        .cluster());
        String message = assertThrows(
                        ConfigException.class,
                        () -> load("a.yaml", "mode: local\ncluster: caf\u00E9 x\n", StandardCharsets.ISO_8859_1))
                .getMessage();
        assertEquals(
                "HYP-CONF-003 a.yaml cannot be read: line 2 has a character that is not in UTF-8; save the file as"
                        + " UTF-8",
                message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            C:\\data\\temp\\new       | C:\\data\\temp\\new
            C:\\\\data\\\\temp        | C:\\data\\temp
            C:\\users\\temp           | C:\\users\\temp
            C:/data/temp              | C:/data/temp
            "C:\\data\\temp"          | C:\\data\\temp
            /data/my\\ folder         | /data/my folder
            /data/\\u0061             | /data/a
            """)
    void pathsOfWindowsKeepTheirBackslashes(String written, String meant) throws IOException {
        ClusterConfig config = load(
                "a.properties", "checkpoint.store=file\ncheckpoint.path=" + written + "\n", StandardCharsets.UTF_8);
        assertEquals(meant, config.checkpoints().options().get("path"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"C:\\\\data\\temp", "data\\temp", "\\temp", "data\\logs", "\\\\server\\share"})
    void aBackslashThatWouldGetLostIsRefused(String written) {
        String problem = problem("a.properties", "checkpoint.store=file\ncheckpoint.path=" + written + "\n");
        assertEquals(
                "HYP-CONF-002 a.properties, line 2: 'checkpoint.path' contains a backslash that would be lost, in"
                        + " '" + written
                        + "'; write each backslash of a path twice, or use /",
                problem);
    }

    @Test
    void aPathThatSwallowsTheNextLineIsRefused() {
        String problem = problem("a.properties", "checkpoint.store=file\ncheckpoint.path=C:\\data\\\nnode=a\n");
        assertTrue(problem.contains("line 2: 'checkpoint.path' ends in a backslash, which joins it"), problem);
    }

    @Test
    void linesThatGoOnAreOneEntry() throws IOException {
        ClusterConfig config = load("a.properties", """
                # a comment that ends in a backslash \\
                peers = tcp://a:1,\\
                        tcp://b:2 , \\
                        tcp\\://c\\:3
                ! another
                node : worker
                """, StandardCharsets.UTF_8);
        assertEquals(
                List.of(new Endpoint.Tcp("a", 1), new Endpoint.Tcp("b", 2), new Endpoint.Tcp("c", 3)),
                config.network().peers());
        assertEquals(Optional.of(new NodeId("worker")), config.identity().node());
    }

    @Test
    void quotesAndBlanksAroundVariablesGo() throws IOException {
        Path empty = Files.createFile(directory.resolve("empty.yaml"));
        ClusterConfig config = variables(
                empty,
                Map.of(
                        "HYPHA_CLUSTER", "\"shop\"\r",
                        "HYPHA_NODE", "' worker-1 '",
                        "HYPHA_LISTEN", "\u201Ctcp://127.0.0.1:7101\u201D",
                        "HYPHA_PEERS", "\"tcp://a:1\", 'tcp://b:2'\u00A0",
                        "HYPHA_LABELS", "\"zone='eu-1',disk=ssd\"",
                        "HYPHA_SECURITY_POLICY", "\"\"",
                        "HYPHA_CLIENT", "False"));
        assertEquals("shop", config.identity().cluster());
        assertEquals(Optional.of(new NodeId("worker-1")), config.identity().node());
        assertEquals(
                Optional.of(new Endpoint.Tcp("127.0.0.1", 7101)),
                config.network().listen());
        assertEquals(
                List.of(new Endpoint.Tcp("a", 1), new Endpoint.Tcp("b", 2)),
                config.network().peers());
        assertEquals(Map.of("zone", "eu-1", "disk", "ssd"), config.identity().labels());
        assertEquals(Optional.empty(), config.authorization().policy());
    }

    @Test
    void letterCaseOfWordsSaysNothing() throws IOException {
        ClusterConfig config = load("A.YAML", """
                mode: Local
                client: TRUE
                listen: TCP://127.0.0.1:7101/
                fencing: STATIC_OLDEST
                taints: [spot:noschedule]
                cancel-grace: 500MS
                drain-timeout: 2M
                checkpoint: {store: File}
                otel: OFF
                log: {format: JSON}
                """, StandardCharsets.UTF_8);
        assertEquals(ClusterConfig.Mode.LOCAL, config.mode());
        assertTrue(config.identity().client());
        assertEquals(
                Optional.of(new Endpoint.Tcp("127.0.0.1", 7101)),
                config.network().listen());
        assertEquals(FencingPolicy.STATIC_OLDEST, config.fencing().policy());
        assertEquals(List.of(Taint.noSchedule("spot")), config.identity().taints());
        assertEquals(500, config.options().cancelGrace().toMillis());
        assertEquals(120, config.options().drainTimeout().toSeconds());
        assertEquals(Optional.of("file"), config.checkpoints().store());
        assertEquals(Map.of("otel", "off"), config.observation().settings());
        assertEquals(LogFormat.JSON, config.logFormat());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tcp://localhost      | the port is missing, as in tcp://host:port
            tcp://localhost:http | a port is a number, was 'http'
            tcp://::1:7101       | an IPv6 address goes into brackets, as in tcp://[::1]:7100
            unix:hypha.sock      | the path of a Unix socket must be absolute, was hypha.sock
            """)
    void whatIsWrongWithAnEndpointIsSaid(String endpoint, String reason) {
        String message = problem("a.yaml", "listen: '" + endpoint + "'\n");
        assertEquals(
                "HYP-CONF-002 a.yaml, line 1: 'listen' must be tcp://host:port or unix:/path, was '" + endpoint + "': "
                        + reason,
                message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.yaml       | discovery: 'static:tcp://a:1,tcp://b:2'
            a.yaml       | discovery: ['static:tcp://a:1,tcp://b:2']
            a.properties | discovery=static:tcp://a:1,tcp://b:2
            a.properties | discovery=static:tcp://a:1,tcp://b:2,
            """)
    void waysOfDiscoveryMayHaveCommas(String name, String line) throws IOException {
        assertEquals(
                List.of(DiscoverySpec.parse("static:tcp://a:1,tcp://b:2")),
                load(name, line, StandardCharsets.UTF_8).network().discovery());
    }

    @Test
    void severalWaysWithCommasAreToldApart() throws IOException {
        String dns = "dns:nodes.example.org:7101?resolver=127.0.0.1:5353,[::1]:53&ttl-max=30s";
        ClusterConfig config = load(
                "a.properties",
                "discovery=static:tcp://a:1,tcp://b:2, " + dns + ",file:/etc/hypha/nodes",
                StandardCharsets.UTF_8);
        assertEquals(
                List.of(
                        DiscoverySpec.parse("static:tcp://a:1,tcp://b:2"),
                        DiscoverySpec.parse(dns),
                        DiscoverySpec.parse("file:/etc/hypha/nodes")),
                config.network().discovery());
        assertTrue(problem("a.yaml", "discovery: ['dns:nodes']").contains("'nodes' has no port"));
    }

    @Test
    void mergesAndEndlessNestingAreNamed() {
        assertTrue(problem("a.yaml", "<<: {mode: local}\n").contains("line 1: '<<' merges another part"));
        assertTrue(problem("a.yaml", "labels: &a\n  b: *a\n").contains("is nested deeper than any key"));
    }

    @Test
    void pathsAreExpandedWithTheVariablesOfTheNode() throws IOException {
        Path file = Files.writeString(directory.resolve("a.yaml"), """
                checkpoint: {store: file, path: ~/checkpoints}
                security:
                  directory: ${SECRETS}/node
                """);
        ClusterConfig config = variables(
                file, Map.of("HOME", "/home/ann", "SECRETS", "/run", "HYPHA_SECURITY_POLICY", "~/policy.yaml"));
        assertEquals("/home/ann/checkpoints", config.checkpoints().options().get("path"));
        assertEquals(
                Path.of("/home/ann/policy.yaml"),
                config.authorization().policy().orElseThrow());
        assertEquals(
                Path.of("/run/node/key.pem"), config.tls().orElseThrow().files().key());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "checkpoint: {store: redis, password-file: $UNSET/a}",
                "checkpoint: {store: redis, trust-file: $UNSET/a}",
                "coordination: {algorithm: raft, expect: 1, folder: $UNSET/a}",
                "{checkpoint.store: file, rollout: {drive: true, token-file: $UNSET/a}}",
                "security: {directory: a, join: {token-file: $UNSET/a}}",
                "security: {certificate: a, key: $UNSET/a, trust: a}",
                "discovery: 'file:$UNSET/a'",
                "discovery: 'consul:http://127.0.0.1:1/a?token-file=$UNSET/a'"
            })
    void aVariableThatIsNotSetIsNamed(String text) {
        String message = problem("a.yaml", text);
        assertTrue(message.contains("variable UNSET is not set"), message);
    }

    @Test
    void thePathOfAnotherStoreIsLeftAlone() throws IOException {
        ClusterConfig config = load("a.yaml", "checkpoint: {store: s3, path: 's3://a//b'}", StandardCharsets.UTF_8);
        assertEquals("s3://a//b", config.checkpoints().options().get("path"));
    }

    @Test
    void theRulesOfAllYamlFilesHold() throws IOException {
        String text = "cluster:\tshop\t# " + "\uD83D\uDE80 ".repeat(2000);
        assertEquals(
                "shop", load("a.yaml", text, StandardCharsets.UTF_8).identity().cluster());
        assertTrue(problem("a.yaml", "cluster: !env").startsWith("HYP-CONF-002 a.yaml, line 1 has '!env'"));
        assertTrue(problem("a.yaml", "peers: " + "[".repeat(20_000)).contains("nested too deeply"));
    }
}
