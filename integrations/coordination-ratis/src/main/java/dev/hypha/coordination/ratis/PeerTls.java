package dev.hypha.coordination.ratis;

import dev.hypha.security.PlaintextSecurity;
import dev.hypha.security.SecurityProvider;
import dev.hypha.security.SpiffeId;
import dev.hypha.security.tls.MutualTls;
import dev.hypha.spi.internal.NodeLog;
import java.io.UncheckedIOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSessionContext;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.SingleThreadEventLoop;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.thirdparty.io.netty.util.internal.ThreadExecutorMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Secures gRPC with the node's certificates.
///
/// Each connection gets a new TLS context, so it uses the current key, and cannot resume a session past a revocation.
/// Open connections are closed when their peer is no longer trusted, when the keys change, and at their maximum age;
/// Raft connects again. gRPC does not expose its connections, so they are found through their event loops.
final class PeerTls implements AutoCloseable {
    private static final Logger LOG = NodeLog.of(PeerTls.class);

    private final MutualTls security;
    private final Set<SingleThreadEventLoop> loops = ConcurrentHashMap.newKeySet();
    private final Runnable unwatch;

    private PeerTls(MutualTls security) {
        this.security = security;
        this.unwatch = security.watch(this::review);
    }

    /// Returns empty for plaintext.
    static Optional<PeerTls> of(SecurityProvider security) {
        if (security instanceof MutualTls tls) {
            return Optional.of(new PeerTls(tls));
        } else if (security instanceof PlaintextSecurity) {
            return Optional.empty();
        }
        throw new IllegalArgumentException("HYP-CONF-004 Raft cannot secure its connections with a "
                + security.getClass().getName() + "; use MutualTls, with a CredentialSource of your own if necessary");
    }

    SpiffeId identify(@Nullable SSLSession session) {
        return security.verifyClient(session == null ? List.of() : List.of(chain(session)));
    }

    private static X509Certificate[] chain(SSLSession session) {
        try {
            return Stream.of(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toArray(X509Certificate[]::new);
        } catch (SSLPeerUnverifiedException e) {
            return new X509Certificate[0];
        }
    }

    private void review(SecurityProvider.Change change) {
        for (SingleThreadEventLoop loop : loops) {
            loop.execute(() -> {
                List<Channel> channels = new ArrayList<>();
                loop.registeredChannelsIterator().forEachRemaining(channels::add);
                for (Channel channel : channels) {
                    @Nullable SslHandler tls = channel.pipeline().get(SslHandler.class);
                    if (tls != null && (change == SecurityProvider.Change.KEYS || !mayStay(tls))) {
                        var unusedClosing =
                                channel.pipeline().context(tls).close(); // HTTP/2 would wait for its streams
                    }
                }
            });
        }
    }

    private boolean mayStay(SslHandler tls) {
        if (!tls.handshakeFuture().isSuccess()) {
            return false; // it may have been checked against the old revocations
        }
        SSLSession session = tls.engine().getSession();
        try {
            if (tls.engine().getUseClientMode()) {
                security.trustManager().checkServerTrusted(chain(session), "UNKNOWN");
            } else {
                security.trustManager().checkClientTrusted(chain(session), "UNKNOWN");
            }
        } catch (CertificateException e) {
            LOG.warn("a Raft connection is closed: {}", e.getMessage());
            return false;
        }
        return Duration.ofMillis(System.currentTimeMillis() - session.getCreationTime())
                        .compareTo(security.renewal().ageMax())
                < 0;
    }

    private SslContext fresh(boolean client) {
        if (ThreadExecutorMap.currentExecutor() instanceof SingleThreadEventLoop loop) {
            loops.add(loop);
        }
        SslContextBuilder builder = client
                ? SslContextBuilder.forClient().keyManager(security.keyManager())
                : SslContextBuilder.forServer(security.keyManager()).clientAuth(ClientAuth.REQUIRE);
        try {
            return GrpcSslContexts.configure(builder, SslProvider.JDK)
                    .trustManager(security.trustManager())
                    .protocols("TLSv1.3")
                    .build();
        } catch (SSLException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The context that gRPC keeps for one side of all connections.
    SslContext context(boolean client) {
        SslContext model = fresh(client);
        return new SslContext() {
            @Override
            public SSLEngine newEngine(ByteBufAllocator memory) {
                return fresh(client).newEngine(memory);
            }

            @Override
            public SSLEngine newEngine(ByteBufAllocator memory, String host, int port) {
                return newEngine(memory);
            }

            @Override
            public boolean isClient() {
                return client;
            }

            @Override
            public List<String> cipherSuites() {
                return model.cipherSuites();
            }

            @Override
            @SuppressWarnings("deprecation") // the method is abstract, and gRPC calls it
            public org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolNegotiator
                    applicationProtocolNegotiator() {
                return model.applicationProtocolNegotiator();
            }

            @Override
            public SSLSessionContext sessionContext() {
                return model.sessionContext();
            }
        };
    }

    @Override
    public void close() {
        unwatch.run();
        loops.clear();
    }
}
