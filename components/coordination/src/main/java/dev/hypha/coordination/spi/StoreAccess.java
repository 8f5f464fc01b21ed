package dev.hypha.coordination.spi;

import dev.hypha.security.pem.Passphrase;
import dev.hypha.security.pem.Pem;
import dev.hypha.security.pem.PemKeys;
import dev.hypha.spi.internal.HttpClients;
import dev.hypha.spi.internal.Loopback;
import dev.hypha.spi.internal.SecretFiles;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/// The settings `coordination.ALGORITHM.*` of a [SharedStore]: its address, login and certificates.
public final class StoreAccess {
    private final String algorithm;
    private final Map<String, String> settings;

    /// Creates it from the values of [EngineContext#settings].
    public StoreAccess(String algorithm, Map<String, String> settings) {
        this.algorithm = algorithm;
        this.settings = Map.copyOf(settings);
        if (!namespace().matches("[A-Za-z0-9._-]{1,100}")) {
            throw wrong("namespace", "must have 1 to 100 letters, digits, '.', '_' and '-', was '" + namespace() + "'");
        } else if (find("username").isPresent() && find("password-file").isEmpty()) {
            throw wrong("username", "needs a password-file");
        } else if (find("certificate-file").isPresent() != find("key-file").isPresent()) {
            throw wrong("certificate-file", "and key-file go together; set both, or neither");
        }
    }

    /// The value of a key, without `coordination.ALGORITHM.`.
    public Optional<String> find(String key) {
        return Optional.ofNullable(settings.get(key)).filter(value -> !value.isEmpty());
    }

    /// What the names of all keys in the store begin with.
    public String namespace() {
        return find("namespace").orElse("hypha");
    }

    /// How long the server may take for an answer.
    public Duration timeout() {
        return find("timeout").map(Duration::parse).orElse(Duration.ofSeconds(2));
    }

    /// Describes a wrong setting.
    public IllegalArgumentException wrong(String key, String how) {
        return new IllegalArgumentException("HYP-CONF-004 coordination." + algorithm + "." + key + " " + how);
    }

    /// Reads the address of a server, and refuses plaintext beyond loopback unless `insecure` allows it.
    ///
    /// @param scheme the one for plaintext; with an `s` after it, it stands for TLS
    public URI address(String key, String text, String scheme) {
        if (text.contains("@")) {
            throw wrong(key, "must have no user and no password; set username and password-file");
        }
        String form =
                "must have the form " + scheme + "s://host:port, or " + scheme + ":// without TLS, was '" + text + "'";
        try {
            URI address = new URI(text);
            if (address.getHost() == null
                    || !String.valueOf(address.getScheme()).matches(scheme + "s?")) {
                throw wrong(key, form);
            } else if (address.getScheme().equals(scheme)
                    && !Loopback.isHost(address.getHost())
                    && !find("insecure").equals(Optional.of("true"))) {
                throw wrong(
                        key,
                        "has no TLS, and " + address.getHost() + " is not this machine; use " + scheme
                                + "s://, or set coordination." + algorithm + ".insecure");
            }
            return address;
        } catch (URISyntaxException e) {
            throw wrong(key, form);
        }
    }

    /// Reads the first line of `password-file`, so that a new connection sees a changed one.
    public Optional<String> password() throws IOException {
        Optional<String> file = find("password-file");
        try {
            return file.isEmpty()
                    ? file
                    : Optional.of(SecretFiles.password(Path.of(file.get())).orElse(""));
        } catch (IOException e) {
            throw new IOException(
                    "the password-file " + file.orElseThrow() + " cannot be read ("
                            + e.getClass().getSimpleName() + ")",
                    e);
        }
    }

    /// Trusts the certificates of `trust-file`, or else those of the JDK, and shows that of `certificate-file`.
    public SSLContext tls() {
        try {
            List<X509Certificate> roots =
                    find("trust-file").isPresent() ? Pem.certificates(path("trust-file")) : List.of();
            return find("key-file").isEmpty()
                    ? HttpClients.tls(roots)
                    : HttpClients.tls(
                            roots,
                            PemKeys.read(path("key-file"), Passphrase.NONE),
                            Pem.certificates(path("certificate-file")));
        } catch (GeneralSecurityException | IOException e) {
            throw wrong("trust-file", "or the certificate cannot be used: " + e.getMessage());
        }
    }

    private Path path(String key) {
        return Path.of(find(key).orElseThrow());
    }
}
