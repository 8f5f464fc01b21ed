package dev.hypha.coordination.redis;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.coordination.spi.StoreAccess;
import dev.hypha.testkit.FreePorts;
import dev.hypha.testkit.coordination.SharedStoreContract;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

@Tag("process")
class RedisStoreTest extends SharedStoreContract {
    private static RedisServer redis;

    @TempDir
    Path folder;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        redis = new RedisServer(data);
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(redis).ifPresent(RedisServer::close);
    }

    @Override
    protected SharedStore open(String namespace) {
        return new RedisStore(
                new StoreAccess("redis", Map.of("url", redis.url(), "namespace", namespace, "timeout", "PT60S")));
    }

    private static void use(Map<String, String> settings) throws IOException {
        Map<String, String> patient = new HashMap<>(settings);
        patient.put("timeout", "PT60S");
        try (SharedStore store = new RedisStore(new StoreAccess("redis", patient))) {
            store.found(new byte[] {1});
            SharedStore.Log log = store.log(UUID.randomUUID().toString());
            assertTrue(log.append(log.lead("a", Duration.ofMinutes(2)).orElseThrow(), 1, new byte[] {1}));
        }
    }

    @Test
    void aServerThatCanLoseWritesIsRefused() throws IOException {
        try (RedisServer lossy =
                new RedisServer(folder, "--appendfsync", "everysec", "--maxmemory-policy", "allkeys-lru")) {
            assertRefused(
                    "HYP-COORD-014 it could lose writes, so that two nodes hold one lock: 'appendfsync' is 'everysec' and must be 'always'; 'maxmemory-policy' is 'allkeys-lru'",
                    () -> use(Map.of("url", lossy.url())));
        }
    }

    @Test
    void aPrimaryAndItsReplicaAreRefused(@TempDir Path other) throws IOException {
        try (RedisServer primary = new RedisServer(folder);
                RedisServer replica =
                        new RedisServer(other, "--replicaof", "127.0.0.1", Integer.toString(primary.port));
                Jedis observer = new Jedis("127.0.0.1", primary.port, 60_000)) {
            Await.until(() -> observer.info("replication").contains("connected_slaves:1"));

            assertRefused("must stand alone", () -> use(Map.of("url", primary.url())));
            assertRefused("must stand alone", () -> use(Map.of("url", replica.url())));
        }
    }

    @Test
    void certificatesPasswordsAndRightsAreChecked() throws Exception {
        certify(folder);
        String certificate = folder.resolve("own.crt").toString();
        String key = folder.resolve("own.key").toString();
        Path password = Files.writeString(folder.resolve("password"), "barley");
        Path users = Files.writeString(folder.resolve("users"), """
                user default off
                user ali on >sesame ~hypha:* +@read +@write +@connection +eval +info +config|get
                user weak on >sesame ~hypha:* +@read +@write +@connection
                """);
        int port = FreePorts.next();
        Map<String, String> settings = new HashMap<>(Map.of(
                "url",
                "rediss://127.0.0.1:" + port,
                "trust-file",
                certificate,
                "certificate-file",
                certificate,
                "key-file",
                key,
                "username",
                "ali",
                "password-file",
                password.toString()));
        try (RedisServer _ = new RedisServer(
                folder,
                "--aclfile",
                users.toString(),
                "--tls-port",
                Integer.toString(port),
                "--tls-cert-file",
                certificate,
                "--tls-key-file",
                key,
                "--tls-ca-cert-file",
                certificate)) {
            assertRefused("check coordination.redis.username", () -> use(settings));
            Files.writeString(password, "sesame\n");
            use(settings);
            settings.put("username", "weak");
            assertRefused("allow CONFIG GET", () -> use(settings));
            settings.put("url", "rediss://localhost:" + port);
            assertRefused("SSLHandshakeException", () -> use(settings));
        }
    }

    @Test
    void aServiceWithoutConfigIsRefusedWithWhatToUseInstead() throws IOException {
        try (RedisServer managed = new RedisServer(folder, "--rename-command", "CONFIG", "hidden")) {
            assertHas(
                    assertThrows(IOException.class, () -> use(Map.of("url", managed.url()))),
                    "do not qualify; set coordination.algorithm");
        }
    }

    @Test
    void aNoteIsReplacedAndAges() throws Exception {
        assertKeepsNotes();
    }
}
