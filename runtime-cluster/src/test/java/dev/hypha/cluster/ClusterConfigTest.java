package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.Taint;
import dev.hypha.cluster.ClusterConfig.Authorization;
import dev.hypha.cluster.ClusterConfig.Checkpoints;
import dev.hypha.cluster.ClusterConfig.Fencing;
import dev.hypha.cluster.ClusterConfig.Identity;
import dev.hypha.cluster.ClusterConfig.Local;
import dev.hypha.cluster.ClusterConfig.Mode;
import dev.hypha.cluster.ClusterConfig.Network;
import dev.hypha.cluster.ClusterConfig.Observing;
import dev.hypha.cluster.ClusterConfig.Tls;
import dev.hypha.core.NodeOptions;
import dev.hypha.discovery.DiscoverySpec;
import dev.hypha.local.LocalTransport;
import dev.hypha.security.join.Enrolment;
import dev.hypha.security.policy.PolicyAuthorizer;
import dev.hypha.security.tls.CredentialPaths;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.testkit.internal.Checkout;
import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The settings that a configuration file and its environment give.
class ClusterConfigTest {
    private static final ClusterConfig ALL = new ClusterConfig(
            Mode.LOCAL,
            new Identity(
                    "demo",
                    Optional.of(new NodeId("worker-1")),
                    true,
                    Map.of("zone", "eu-1", "example.org/gpu", "true"),
                    List.of(Taint.noSchedule("spot"), new Taint("kind", "batch", Taint.Effect.PREFER_NO_SCHEDULE)),
                    Map.of("gpu", 2L, "memory-mb", 65_536L)),
            new Network(
                    Optional.of(new Endpoint.Tcp("127.0.0.1", 7101)),
                    Optional.of(new Endpoint.Tcp("worker-1.example.org", 0)),
                    List.of(new Endpoint.Tcp("127.0.0.1", 7102), new Endpoint.Tcp("::1", 7103)),
                    List.of(
                            DiscoverySpec.parse("file:/etc/hypha/nodes"),
                            DiscoverySpec.parse("dns:nodes.example.org:7101")),
                    true,
                    Duration.ofMinutes(2)),
            new Authorization(Optional.of(Path.of("/etc/hypha/policy.yaml")), PolicyAuthorizer.Mode.AUDIT),
            new Fencing(FencingPolicy.STATIC_OLDEST, 5),
            NodeOptions.DEFAULT
                    .withConcurrency(4)
                    .withQueueLength(100)
                    .withCancelGrace(Duration.ofMillis(500))
                    .withPlacementTimeout(Duration.ofSeconds(3))
                    .withDrainTimeout(Duration.ofSeconds(30)),
            new Checkpoints(
                    Optional.of("redis"),
                    Map.of(
                            "path", "/var/lib/hypha",
                            "url", "redis://127.0.0.1:6379",
                            "username", "hypha",
                            "password-file", "/run/secrets/redis",
                            "password-variable", "REDIS_PASSWORD",
                            "trust-file", "/etc/hypha/roots.pem",
                            "timeout", "3s",
                            "namespace", "demo")),
            new Observing(Map.of(
                    "metrics.listen", "127.0.0.1:9464",
                    "otel", "sdk",
                    "close-on-shutdown", "true",
                    "replica", "true",
                    "node-setups", "true",
                    "application-version", "1.10",
                    "settings.prices", "/srv/prices.csv",
                    "settings.shop.name", "books")),
            new Local(3, LocalTransport.UNIX),
            Optional.of(new Tls(
                    new CredentialPaths(
                            Path.of("/etc/hypha/node.crt"),
                            Path.of("/etc/hypha/node.key"),
                            Optional.of(Path.of("/etc/hypha/passphrase")),
                            Path.of("/etc/hypha/ca.crt"),
                            Optional.of(Path.of("/etc/hypha/ca.crl"))),
                    Optional.empty(),
                    Duration.ofHours(6))),
            LogFormat.JSON);

    @TempDir
    private Path directory;

    private Path file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private ClusterConfig load(String name, String text) throws IOException {
        return ClusterConfig.load(file(name, text), Map.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"empty.yaml", "empty.yml", "empty.properties"})
    void emptyFileMeansDefaults(String name) throws IOException {
        assertEquals(
                new ClusterConfig(
                        Mode.CLUSTER,
                        new Identity("hypha", Optional.empty(), false, Map.of(), List.of(), Map.of()),
                        new Network(
                                Optional.empty(),
                                Optional.empty(),
                                List.of(),
                                List.of(),
                                false,
                                Duration.ofSeconds(10)),
                        new Authorization(Optional.empty(), PolicyAuthorizer.Mode.ENFORCE),
                        new Fencing(FencingPolicy.AUTO, 0),
                        NodeOptions.DEFAULT,
                        Checkpoints.NONE,
                        new Observing(Map.of()),
                        new Local(1, LocalTransport.MEMORY),
                        Optional.empty(),
                        LogFormat.TEXT),
                load(name, "# nothing\n"));
    }

    @Test
    void yamlMapsEveryKey() throws IOException {
        assertEquals(ALL, load("all.yaml", """
                mode: local
                cluster: demo
                node: worker-1
                client: true
                replica: true
                listen: tcp://127.0.0.1:7101
                advertise: tcp://worker-1.example.org:0
                peers:
                  - tcp://127.0.0.1:7102
                  - tcp://[::1]:7103
                discovery: [file:/etc/hypha/nodes, 'dns:nodes.example.org:7101']
                cluster-size: 5
                fencing: static-oldest
                labels:
                  zone: eu-1
                  example.org/gpu: true
                taints: [spot:NoSchedule, kind=batch:PreferNoSchedule]
                resources: {gpu: 2, memory-mb: 65_536}
                insecure: true
                security:
                  policy: /etc/hypha/policy.yaml
                  policy-mode: audit
                  certificate: /etc/hypha/node.crt
                  key: /etc/hypha/node.key
                  key-passphrase-file: /etc/hypha/passphrase
                  trust: /etc/hypha/ca.crt
                  crl: /etc/hypha/ca.crl
                  max-connection-age: 6h
                concurrency: 4
                queue-length: 100
                cancel-grace: 500ms
                placement-timeout: 3s
                drain-timeout: PT30S
                connect-timeout: 2m
                close-on-shutdown: true
                node-setups: true
                application-version: 1.10
                settings: {prices: /srv/prices.csv, shop: {name: books}}
                checkpoint:
                  store: redis
                  path: /var/lib/hypha
                  url: redis://127.0.0.1:6379
                  username: hypha
                  password-file: /run/secrets/redis
                  password-variable: REDIS_PASSWORD
                  trust-file: /etc/hypha/roots.pem
                  timeout: 3s
                  namespace: demo
                metrics:
                  listen: 127.0.0.1:9464
                otel: sdk
                local:
                  nodes: 3
                  transport: unix
                log: {format: json}
                """));
    }

    @Test
    void propertiesMapEveryKey() throws IOException {
        assertEquals(ALL, load("all.properties", """
                mode=local
                cluster=demo
                node=worker-1
                client=true
                replica=true
                listen=tcp://127.0.0.1:7101
                advertise=tcp://worker-1.example.org:0
                peers=tcp://127.0.0.1:7102, tcp://[::1]:7103
                discovery=file:/etc/hypha/nodes,dns:nodes.example.org:7101
                cluster-size=5
                fencing=static-oldest
                labels.zone=eu-1
                labels.example.org/gpu=true
                taints=spot:NoSchedule,kind=batch:PreferNoSchedule
                resources.gpu=2
                resources.memory-mb=65536
                insecure=true
                security.policy=/etc/hypha/policy.yaml
                security.policy-mode=audit
                concurrency=4
                queue-length=100
                cancel-grace=500ms
                placement-timeout=3s
                drain-timeout=PT30S
                connect-timeout=2m
                close-on-shutdown=true
                node-setups=true
                application-version=1.10
                settings.prices=/srv/prices.csv
                settings.shop.name=books
                checkpoint.store=redis
                checkpoint.path=/var/lib/hypha
                checkpoint.url=redis://127.0.0.1:6379
                checkpoint.username=hypha
                checkpoint.password-file=/run/secrets/redis
                checkpoint.password-variable=REDIS_PASSWORD
                checkpoint.trust-file=/etc/hypha/roots.pem
                checkpoint.timeout=3s
                checkpoint.namespace=demo
                metrics.listen=127.0.0.1:9464
                otel=sdk
                local.nodes=3
                local.transport=unix
                security.certificate=/etc/hypha/node.crt
                security.key=/etc/hypha/node.key
                security.key-passphrase-file=/etc/hypha/passphrase
                security.trust=/etc/hypha/ca.crt
                security.crl=/etc/hypha/ca.crl
                security.max-connection-age=6h
                log.format=json
                """));
    }

    @Test
    void environmentOverridesTheFile() throws IOException {
        Path file = file("some.yaml", """
                cluster: demo
                listen: tcp://127.0.0.1:1
                labels: {zone: eu-1, disk: ssd}
                resources: {gpu: 1, fpga: 1}
                """);
        ClusterConfig config = ClusterConfig.load(
                file,
                Map.of(
                        "HYPHA_LISTEN", "tcp://127.0.0.1:2",
                        "HYPHA_LABELS", "zone=us-1,gpu=true",
                        "HYPHA_RESOURCES", "gpu=4",
                        "HYPHA_CANCEL_GRACE", "1s",
                        "HYPHA_LOCAL_NODES", "7",
                        "HYPHA_NODE", "",
                        "HYPHA_HOME", "/opt/hypha"));
        assertEquals("demo", config.identity().cluster());
        assertEquals(
                Optional.of(new Endpoint.Tcp("127.0.0.1", 2)), config.network().listen());
        assertEquals(
                Map.of("zone", "us-1", "disk", "ssd", "gpu", "true"),
                config.identity().labels());
        assertEquals(Map.of("gpu", 4L, "fpga", 1L), config.identity().resources());
        assertEquals(Duration.ofSeconds(1), config.options().cancelGrace());
        assertEquals(7, config.local().nodes());
        assertEquals(Optional.empty(), config.identity().node());
    }

    @Test
    void aNodeMayFillItsFolderOfCredentials() throws IOException {
        ClusterConfig config = load("join.yaml", """
                security:
                  directory: /var/lib/hypha/worker-1
                  key-passphrase-file: /run/secrets/passphrase
                  join: {token-file: /run/secrets/token, server: 'ca.example.org:7443'}
                  renew: true
                """);
        Enrolment enrolment = new Enrolment(
                Path.of("/var/lib/hypha/worker-1"),
                Optional.empty(),
                Optional.of(Path.of("/run/secrets/token")),
                Optional.of("ca.example.org:7443"),
                Optional.of(Path.of("/run/secrets/passphrase")),
                true);
        assertEquals(Optional.of(new Tls(enrolment.paths(), Optional.of(enrolment), Duration.ofDays(1))), config.tls());
        assertEquals(
                Path.of("/var/lib/hypha/worker-1/cert.pem"),
                config.tls().orElseThrow().files().certificate());
    }

    @ParameterizedTest
    @MethodSource("dev.hypha.cluster.ConfigKeys#all")
    void documentListsEveryKey(DeclaredKey key) throws IOException {
        String row = Files.readAllLines(Checkout.file("docs/configuration.md")).stream()
                .filter(line -> line.startsWith("| `" + key.text() + "` |"))
                .findAny()
                .orElseThrow(() -> new AssertionError("docs/configuration.md has no row for " + key.text()));
        String byThePagesRule = "HYPHA_" + key.text().toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
        assertEquals(byThePagesRule, key.variable());
        if (!key.defaultText().isEmpty()) {
            assertTrue(row.contains("| `" + key.defaultText() + "` |"), row);
        }
    }
}
