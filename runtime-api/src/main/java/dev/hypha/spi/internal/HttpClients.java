package dev.hypha.spi.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/// Makes the clients with which Hypha asks HTTP servers.
public final class HttpClients {
    private HttpClients() {}

    /// Begins a client that follows no redirects, which could take a token to another host. It speaks HTTP/1.1, as some
    /// servers refuse the JDK's offer of an upgrade.
    public static HttpClient.Builder builder(Duration connectTimeout) {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(connectTimeout);
    }

    /// TLS that trusts some authorities, or those of the JDK if there are none.
    public static SSLContext tls(Collection<? extends Certificate> roots) throws GeneralSecurityException, IOException {
        return context(roots, emptyStore());
    }

    /// The same for a client that has a certificate.
    public static SSLContext tls(Collection<? extends Certificate> roots, PrivateKey key, List<X509Certificate> chain)
            throws GeneralSecurityException, IOException {
        KeyStore own = emptyStore();
        own.setKeyEntry("own", key, new char[0], chain.toArray(X509Certificate[]::new));
        return context(roots, own);
    }

    /// Reads certificates in PEM; none from an empty text.
    public static Collection<? extends Certificate> certificatesIn(String pem) throws CertificateException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(UTF_8)));
    }

    private static SSLContext context(Collection<? extends Certificate> roots, KeyStore own)
            throws GeneralSecurityException, IOException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust(roots), null);
        return context;
    }

    /// What trusts some authorities, or those of the JDK if there are none.
    public static TrustManager[] trust(Collection<? extends Certificate> roots)
            throws GeneralSecurityException, IOException {
        KeyStore trusted = emptyStore();
        for (Certificate root : roots) {
            trusted.setCertificateEntry("root-" + trusted.size(), root);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(roots.isEmpty() ? null : trusted);
        return trust.getTrustManagers();
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }
}
