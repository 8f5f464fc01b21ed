package dev.hypha.transport.internal;

import dev.hypha.security.SecurityProvider.Encryption;
import dev.hypha.security.tls.TlsCredentials;
import dev.hypha.security.tls.TlsEngines;
import hypha.shaded.io.netty.buffer.PooledByteBufAllocator;
import hypha.shaded.io.netty.handler.ssl.ClientAuth;
import hypha.shaded.io.netty.handler.ssl.OpenSsl;
import hypha.shaded.io.netty.handler.ssl.SslContext;
import hypha.shaded.io.netty.handler.ssl.SslContextBuilder;
import hypha.shaded.io.netty.handler.ssl.SslProvider;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/// Uses BoringSSL, with Netty's native library. It is faster than the JDK's TLS, and available if
/// `io.netty:netty-tcnative-boringssl-static` for this system is on the class path: see [BoringSslLibrary].
///
/// Sessions cannot be resumed, because Netty issues no tickets for TLS 1.3 unless this is configured.
public final class BoringSslEngines implements TlsEngines {
    private static final String PROTOCOL = "TLSv1.3";

    /// Netty passes the key through a store in memory. With PKCS12, that derives a key from its empty password four
    /// times.
    private static final String KEY_STORE = "JKS";

    /// For [java.util.ServiceLoader].
    public BoringSslEngines() {}

    @Override
    public String name() {
        return "boringssl";
    }

    @Override
    public boolean isAvailable() {
        return BoringSslLibrary.IS_LOADED && OpenSsl.isAvailable();
    }

    @Override
    public Encryption with(TlsCredentials credentials, X509ExtendedKeyManager keys, X509ExtendedTrustManager trust) {
        if (!isAvailable()) { // which loads the library
            throw new IllegalStateException("BoringSSL is not available here; use the JDK's TLS");
        }
        X509Certificate[] chain = credentials.chain().toArray(X509Certificate[]::new);
        SslContext accepting;
        SslContext connecting;
        try {
            accepting = SslContextBuilder.forServer(credentials.key(), chain)
                    .sslProvider(SslProvider.OPENSSL)
                    .keyStoreType(KEY_STORE)
                    .protocols(PROTOCOL)
                    .trustManager(trust)
                    .clientAuth(ClientAuth.REQUIRE)
                    .build();
            connecting = SslContextBuilder.forClient()
                    .sslProvider(SslProvider.OPENSSL)
                    .keyStoreType(KEY_STORE)
                    .protocols(PROTOCOL)
                    .keyManager(credentials.key(), chain)
                    .trustManager(trust)
                    .endpointIdentificationAlgorithm(null) // certificates contain the names of nodes, not of hosts
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException("BoringSSL cannot use " + credentials, e);
        }
        return new Encryption() {
            @Override
            public SSLEngine accepting() {
                return engine(accepting);
            }

            @Override
            public SSLEngine connecting(String host, int port) {
                return engine(connecting);
            }
        };
    }

    /// Creates an engine in the mode that Netty's own handlers use: it processes several records with each call
    /// into the library. Engines of `newEngine` process one record at a time, like the JDK's.
    private static SSLEngine engine(SslContext context) {
        return context.newHandler(PooledByteBufAllocator.DEFAULT).engine();
    }
}
