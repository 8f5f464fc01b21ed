package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.spi.internal.DeclaredKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Files and variables that are refused, each with a message that says why.
class ConfigProblemsTest {
    @TempDir
    private Path directory;

    private Path file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private ClusterConfig load(String name, String text) throws IOException {
        return ClusterConfig.load(file(name, text), Map.of());
    }

    private String problemOf(String name, String text) {
        return assertThrows(ConfigException.class, () -> load(name, text)).getMessage();
    }

    /// The keys for which not any text is valid.
    static Stream<DeclaredKey> strictKeys() {
        return ConfigKeys.all().stream()
                .filter(key -> key.kind() != DeclaredKey.Kind.PATH)
                .filter(key -> key.kind() != DeclaredKey.Kind.TEXT
                        || !key.text().matches("(jobs|durable|s3|coordination.etcd|coordination.redis)\\..*"))
                .filter(key -> !key.text()
                        .matches("cluster|application-version|log.context-keys|checkpoint.(?!store).*"
                                + "|coordination.algorithm|rollout.allow|units.trusted-keys"
                                + "|blobs.(common-folders|common-bucket|store-servers)"));
    }

    @ParameterizedTest
    @MethodSource("strictKeys")
    void badVariableIsNamed(DeclaredKey key) throws IOException {
        Path file = file(
                "valid.yaml",
                "coordination: {algorithm: raft, expect: 3, folder: raft}\nrollout: {drive: true}\ncheckpoint: {store: memory}");
        String message = assertThrows(
                        ConfigException.class, () -> ClusterConfig.load(file, Map.of(key.variable(), "<>")))
                .getMessage();
        assertTrue(message.contains("environment variable " + key.variable() + " must be "), message);
    }

    @Test
    void unknownKeyIsRefusedWithTheMostSimilarOne() {
        assertEquals(
                "HYP-CONF-001 bad.yaml, line 2: 'cancel-grase' is an unknown key; did you mean 'cancel-grace'?",
                problemOf("bad.yaml", "mode: local\ncancel-grase: 5s\n"));
        assertEquals(
                "HYP-CONF-001 bad.yaml, line 2: 'local.node' is an unknown key; did you mean 'local.nodes'?",
                problemOf("bad.yaml", "local:\n  node: 5\n"));
        assertEquals(
                "HYP-CONF-001 bad.properties, line 1: 'peer' is an unknown key; did you mean 'peers'?",
                problemOf("bad.properties", "peer = tcp://127.0.0.1:7101\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mode: cloud              | must be one of local, cluster, was 'cloud'
            node: a b                | must be 1 to 128 of the characters a-z A-Z 0-9 . _ -, was 'a b'
            client: yes              | must be true or false, was 'yes'
            listen: 7101             | must be tcp://host:port or unix:/path, was '7101'
            peers: [tcp://a:1, b]    | must be tcp://host:port or unix:/path, was 'b'
            labels: eu               | must be labels as in zone=eu-1, was 'eu'
            resources: gpu           | must be resources as in gpu=2, was 'gpu'
            resources: gpu=two       | must give gpu as a whole number of at least 0, was 'two'
            resources: gpu=-1        | must give gpu as a whole number of at least 0, was '-1'
            taints: spot             | must be key=value:NoSchedule, key:PreferNoSchedule or key:NoExecute, was 'spot'
            taints: s:Never          | must be key=value:NoSchedule, key:PreferNoSchedule or key:NoExecute, was 's:Never'
            insecure: 1              | must be true or false, was '1'
            concurrency: 0           | must be a whole number from 1 to 2147483647, was '0'
            queue-length: many       | must be a whole number from 0 to 2147483647, was 'many'
            cancel-grace: 5          | must be a duration such as 500ms, 5s, 2m or PT5S, at least 0s, was '5'
            connect-timeout: 0s      | must be a duration such as 500ms, 5s, 2m or PT5S, at least 1ms, was '0s'
            drain-timeout: -PT1S     | must be a duration such as 500ms, 5s, 2m or PT5S, at least 0s, was '-PT1S'
            local.nodes: 1001        | must be a whole number from 1 to 1000, was '1001'
            local.transport: pigeon  | must be one of memory, unix, tcp, was 'pigeon'
            listen: [a, b]           | takes one value, not a list
            cluster:                 | has no value; give it one, or remove it
            """)
    void badValueIsNamedWithWhatIsAllowed(String line, String problem) {
        String key = line.substring(0, line.indexOf(':'));
        assertEquals("HYP-CONF-002 bad.yaml, line 1: '" + key + "' " + problem, problemOf("bad.yaml", line));
    }

    @Test
    void aModeWithoutAPolicyIsRefused() {
        assertEquals(
                "HYP-CONF-004 bad.yaml, line 1: 'security.policy-mode' needs a policy; add security.policy",
                problemOf("bad.yaml", "security: {policy-mode: audit}\n"));
        assertEquals(
                "HYP-CONF-002 bad.yaml, line 1: 'security.policy-mode' must be one of enforce, audit, was 'on'",
                problemOf("bad.yaml", "security: {policy: p.yaml, policy-mode: on}\n"));
    }

    @Test
    void checkpointOptionsWithoutAStoreAreRefused() {
        assertEquals(
                "HYP-CONF-004 bad.yaml, line 1: 'checkpoint.path' needs checkpoint.store, which is not set",
                problemOf("bad.yaml", "checkpoint: {path: /var/lib/hypha}\n"));
        assertEquals(
                "HYP-CONF-002 bad.yaml, line 1: 'checkpoint.store' must be memory, file, rocksdb, redis, jdbc or the"
                        + " name of another store on the class path, was 'a/b'",
                problemOf("bad.yaml", "checkpoint: {store: a/b}\n"));
        assertEquals(
                "HYP-CONF-001 bad.yaml, line 1: 'checkpoint.password' is an unknown key; did you mean"
                        + " 'checkpoint.store'?",
                problemOf("bad.yaml", "checkpoint: {password: hidden}\n"));
    }

    @Test
    void allProblemsAreReportedAtOnce() {
        ConfigException e = assertThrows(
                ConfigException.class, () -> load("bad.yaml", "client: perhaps\nlissten: x\nconcurrency: 0\n"));
        assertEquals(3, e.problems().size());
    }

    @Test
    void repeatedKeyIsRefused() {
        assertEquals(
                "HYP-CONF-001 twice.yaml, line 2: 'node' is given twice",
                problemOf("twice.yaml", "node: a\nnode: b\n"));
        assertEquals(
                "HYP-CONF-001 twice.properties, line 2: 'node' is given twice",
                problemOf("twice.properties", "node=a\nnode=b\n"));
    }

    @Test
    void fileThatCannotBeReadIsNamed() {
        Path missing = directory.resolve("missing.yaml");
        String message = assertThrows(ConfigException.class, () -> ClusterConfig.load(missing, Map.of()))
                .getMessage();
        assertTrue(message.startsWith("HYP-CONF-003 " + missing + " cannot be read"), message);
        assertEquals(
                "HYP-CONF-003 config.toml must end in .yaml, .yml or .properties",
                problemOf("config.toml", "node = 1"));
        assertEquals(
                "HYP-CONF-003 list.yaml must be keys and values, such as 'listen: tcp://127.0.0.1:7101'",
                problemOf("list.yaml", "- a\n- b\n"));
        assertTrue(problemOf("broken.yaml", "a: [b\n").startsWith("HYP-CONF-003 broken.yaml is not valid YAML"));
        assertTrue(problemOf("broken.properties", "a=\\u12").startsWith("HYP-CONF-003 broken.properties is no"));
    }

    @Test
    void aCertificateNeedsItsKeyAndTrustedAuthorities() {
        assertEquals(
                "HYP-CONF-004 bad.yaml, line 1: 'security.certificate' needs security.certificate, security.key and"
                        + " security.trust: all three, or none of them",
                problemOf("bad.yaml", "security: {certificate: node.crt, key: node.key}\n"));
        assertEquals(
                "HYP-CONF-004 bad.yaml, line 1: 'security.crl' needs security.certificate, security.key and"
                        + " security.trust: all three, or none of them",
                problemOf("bad.yaml", "security: {crl: ca.crl}\n"));
    }

    @Test
    void settingsForJoiningMustFitTogether() {
        assertEquals(
                "HYP-CONF-004 bad.yaml, line 1: 'security.renew' needs the folder of the node's certificate; add"
                        + " security.directory",
                problemOf("bad.yaml", "security: {renew: true}\n"));
        assertEquals(
                "HYP-CONF-004 bad.yaml, line 1: 'security.key' is already in the folder security.directory; remove"
                        + " one of them",
                problemOf("bad.yaml", "security: {directory: x, key: node.key}\n"));
        assertEquals(
                "HYP-CONF-002 bad.yaml, line 1: 'security.join.server' must be host:port, was 'https://x'",
                problemOf("bad.yaml", "security: {directory: x, join: {server: 'https://x'}}\n"));
        String problem = problemOf("bad.yaml", "security: {directory: x, join: {token: hypha-join-1.s3cret}}\n");
        assertTrue(problem.contains("'security.join.token' must be a token of 'hypha ca token': HYP-SEC-031"), problem);
        assertFalse(problem.contains("s3cret"), problem);
    }
}
