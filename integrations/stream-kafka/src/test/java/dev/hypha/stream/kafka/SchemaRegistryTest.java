package dev.hypha.stream.kafka;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.hypha.stream.StreamException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SchemaRegistryTest {
    @TempDir
    private Path folder;

    private static Optional<String> first(SchemaRegistry registry) throws IOException {
        return registry.request("/schemas/ids/1", Optional.empty());
    }

    private static void assertRefused(String expected, SchemaRegistry registry) {
        StreamException refusal = assertThrows(StreamException.class, () -> first(registry));
        assertHas(refusal, expected);
        assertFalse(refusal.getMessage().contains("sesame"), refusal::getMessage);
    }

    @Test
    void anOutagePassesButAWrongLoginOrAddressDoesNot() throws IOException {
        try (FakeRegistry server = new FakeRegistry()) {
            assertEquals(Optional.empty(), first(server.client()));
            assertRefused("correct its address", SchemaRegistry.at(server.url() + "/wrong/"));
            server.add("s", "AVRO", "\"long\"");
            server.require("Basic YWxpOnNlc2FtZQ==");
            assertRefused("correct its login", server.client());
            Path login = folder.resolve("login");
            SchemaRegistry registry = server.client().loginFile(login);
            assertRefused("provide it on every node", registry);
            Files.writeString(login, "eve:sesame");
            assertRefused("status 401", registry);
            Files.writeString(login, "ali:sesame\n");
            assertHas(first(registry), "long");
            server.answerWith(503);
            assertHas(assertThrows(IOException.class, () -> first(registry)), "status 503");
        }
    }

    @Test
    @Tag("long")
    void aCertificateMustBeTrusted() throws Exception {
        Certificates own = Certificates.create(folder, "registry");
        char[] password = Certificates.PASSWORD.toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(own.store().toFile(), password), password);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        HttpsServer https = HttpsServer.create();
        https.setHttpsConfigurator(new HttpsConfigurator(tls));
        try (FakeRegistry server = new FakeRegistry(https)) {
            server.add("s", "AVRO", "\"long\"");
            SchemaRegistry registry = SchemaRegistry.at("https://127.0.0.1:" + server.port());
            assertRefused("is not trusted", registry);
            assertRefused("provide it as PEM", registry.trustFile(own.store()));
            assertHas(first(registry.trustFile(own.certificate())), "long");
        }
    }
}
