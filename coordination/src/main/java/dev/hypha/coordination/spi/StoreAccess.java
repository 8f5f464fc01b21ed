package dev.hypha.coordination.spi;

import dev.hypha.security.pem.Passphrase;
import dev.hypha.security.pem.Pem;
import dev.hypha.security.pem.PemKeys;
import dev.hypha.spi.internal.TextFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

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
                    && !isLoopback(address.getHost())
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

    private static boolean isLoopback(String host) {
        try {
            return host.equalsIgnoreCase("localhost")
                    || InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException name) {
            return false;
        }
    }

    /// Reads the first line of `password-file`, so that a new connection sees a changed one.
    public Optional<String> password() throws IOException {
        Optional<String> file = find("password-file");
        try {
            return file.isEmpty()
                    ? file
                    : Optional.of(TextFiles.read(Path.of(file.get()))
                            .lines()
                            .findFirst()
                            .orElse(""));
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
            KeyStore own = emptyStore();
            if (find("key-file").isPresent()) {
                own.setKeyEntry(
                        "own",
                        PemKeys.read(path("key-file"), Passphrase.NONE),
                        new char[0],
                        Pem.certificates(path("certificate-file")).toArray(X509Certificate[]::new));
            }
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(own, new char[0]);
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(find("trust-file").isPresent() ? roots() : null);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw wrong("trust-file", "or the certificate cannot be used: " + e.getMessage());
        }
    }

    private KeyStore roots() throws GeneralSecurityException, IOException {
        KeyStore roots = emptyStore();
        for (X509Certificate root : Pem.certificates(path("trust-file"))) {
            roots.setCertificateEntry("root-" + roots.size(), root);
        }
        return roots;
    }

    private Path path(String key) {
        return Path.of(find(key).orElseThrow());
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }
}
