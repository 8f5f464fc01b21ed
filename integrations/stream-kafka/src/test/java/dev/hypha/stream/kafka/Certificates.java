package dev.hypha.stream.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.JvmCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;

/// A key with a self-signed certificate for loopback.
///
/// @param store both as PKCS 12, with [#PASSWORD]
/// @param certificate as PEM
record Certificates(Path store, Path certificate) {
    static final String PASSWORD = "open-sesame";

    static Certificates create(Path folder, String name) throws Exception {
        Path store = folder.resolve(name + ".p12");
        Process keytool = new ProcessBuilder(
                        Path.of(JvmCommand.java()).resolveSibling("keytool").toString(),
                        "-J-XX:TieredStopAtLevel=1",
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=" + name,
                        "-ext",
                        "san=ip:127.0.0.1",
                        "-keystore",
                        store.toString(),
                        "-storepass",
                        PASSWORD)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertEquals(0, keytool.waitFor());
        byte[] encoded = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray())
                .getCertificate("mykey")
                .getEncoded();
        return new Certificates(
                store,
                Files.writeString(
                        folder.resolve(name + ".pem"),
                        "-----BEGIN CERTIFICATE-----\n"
                                + Base64.getMimeEncoder().encodeToString(encoded) + "\n-----END CERTIFICATE-----\n"));
    }
}
