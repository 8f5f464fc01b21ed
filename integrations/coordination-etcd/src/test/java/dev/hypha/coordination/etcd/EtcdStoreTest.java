package dev.hypha.coordination.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.coordination.spi.StoreAccess;
import dev.hypha.testkit.FreePorts;
import dev.hypha.testkit.coordination.SharedStoreContract;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class EtcdStoreTest extends SharedStoreContract {
    private static EtcdServers etcd;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        etcd = new EtcdServers(folder, 1);
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(etcd).ifPresent(EtcdServers::close);
    }

    @Override
    protected SharedStore open(String namespace) {
        return new EtcdStore(etcd.access("namespace", namespace));
    }

    private static void use(StoreAccess access) throws IOException {
        try (SharedStore store = new EtcdStore(access)) {
            store.found(new byte[] {1});
        }
    }

    @Test
    void wrongSettingsAreRefusedAtTheStart() {
        assertRefused("coordination.etcd.endpoints is missing", () -> new EtcdStore(etcd.access("endpoints", "")));
        assertRefused(
                "must have the form https://host:port", () -> new EtcdStore(etcd.access("endpoints", "etcd:2379")));
        assertRefused(
                "has no TLS, and etcd.invalid is not this machine",
                () -> new EtcdStore(etcd.access("endpoints", "http://etcd.invalid:2379")));
        assertRefused(
                "no user and no password",
                () -> new EtcdStore(etcd.access("endpoints", "https://ali:sesame@127.0.0.1")));
        assertRefused("needs a password-file", () -> etcd.access("username", "ali"));
    }

    @Test
    void afterAFailureTheNextMemberIsAsked() throws IOException {
        try (SharedStore store = new EtcdStore(
                etcd.access("endpoints", "http://127.0.0.1:" + FreePorts.next() + "," + etcd.endpoints()))) {
            assertRefused("it takes no connections", store.log("0")::head);
            assertEquals(0, store.log("0").head().last());
        }
    }

    @Test
    void certificatesAndPasswordsAreChecked(@TempDir Path folder) throws Exception {
        certify(folder);
        String certificate = folder.resolve("own.crt").toString();
        String key = folder.resolve("own.key").toString();
        Path password = Files.writeString(folder.resolve("password"), "open barley");
        try (EtcdServers secured = new EtcdServers(
                folder,
                1,
                "--cert-file=" + certificate,
                "--key-file=" + key,
                "--trusted-ca-file=" + certificate,
                "--client-cert-auth",
                "--bcrypt-cost=4")) {
            List<String> tls = List.of("trust-file", certificate, "certificate-file", certificate, "key-file", key);
            StoreAccess anonymous = secured.access(tls.toArray(String[]::new));
            assertRefused("trust-file", () -> use(secured.access()));
            assertThrows(IOException.class, () -> use(secured.access("trust-file", certificate)));
            use(anonymous);
            enableLogins(anonymous);

            assertRefused("check coordination.etcd.username", () -> use(anonymous));
            StoreAccess ali = secured.access(
                    Stream.concat(tls.stream(), Stream.of("username", "ali", "password-file", password.toString()))
                            .toArray(String[]::new));
            try (SharedStore store = new EtcdStore(ali)) {
                SharedStore.Log log = store.log("0");
                assertRefused("authentication failed", log::head);
                Files.writeString(password, "open sesame\r\n", StandardCharsets.UTF_16);
                SharedStore.Leader leader = log.lead("a", Duration.ofMinutes(2)).orElseThrow();

                secured.kill(0); // it forgets its tokens
                secured.start(0);
                Await.until(() -> appends(log, leader));
                assertTrue(
                        log.commitSnapshot(leader, "1", new byte[] {1}, 1) && log.renew(leader, Duration.ofMinutes(2)));
            }
        }
    }

    private static boolean appends(SharedStore.Log log, SharedStore.Leader leader) {
        try {
            return log.append(leader, 1, new byte[] {1});
        } catch (IOException connectionOfTheKilledServer) {
            return false;
        }
    }

    /// Gives `ali` only the rights that the manual names.
    private static void enableLogins(StoreAccess access) throws IOException {
        try (Gateway gateway = new Gateway(access)) {
            for (String user : List.of("root", "ali")) {
                gateway.post("auth/user/add", Map.of("name", user, "password", "open sesame"));
                gateway.post("auth/role/add", Map.of("name", user));
                gateway.post("auth/user/grant", Map.of("user", user, "role", user));
            }
            gateway.post(
                    "auth/role/grant",
                    Map.of(
                            "name",
                            "ali",
                            "perm",
                            Map.of(
                                    "permType",
                                    "READWRITE",
                                    "key",
                                    "hypha/".getBytes(StandardCharsets.UTF_8),
                                    "range_end",
                                    "hypha0".getBytes(StandardCharsets.UTF_8))));
            gateway.post("auth/enable", Map.of());
        }
    }

    @Test
    void aNoteIsReplacedAndAges() throws Exception {
        assertKeepsNotes();
    }
}
