package dev.hypha.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.security.ConnectionRenewal;
import dev.hypha.security.SecurityProvider;
import dev.hypha.security.tls.CredentialSource;
import dev.hypha.security.tls.MutualTls;
import dev.hypha.security.tls.TestAuthority;
import dev.hypha.security.tls.TlsCredentials;
import dev.hypha.security.tls.TlsEngines;
import dev.hypha.security.tls.TlsOptions;
import dev.hypha.testkit.internal.Await;
import dev.hypha.transport.TransportException.Code;
import hypha.shaded.io.netty.util.concurrent.FastThreadLocalThread;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The contract of every transport, over mutual TLS.
abstract class MutualTlsContract extends TransportContract {
    static final TestAuthority CA = TestAuthority.named("CA");
    private static final Map<String, TestAuthority.Issued> ISSUED = new ConcurrentHashMap<>();

    abstract TlsEngines engines();

    @Override
    Endpoint endpoint() {
        return new Endpoint.Tcp("127.0.0.1", 0);
    }

    @Override
    SecurityProvider security(TestPeer peer) {
        String cluster = peer.self.cluster();
        String name = peer.self.node().name();
        TestAuthority.Issued issued = ISSUED.computeIfAbsent(cluster + "/" + name, _ -> CA.node(cluster, name));
        return MutualTls.of(CredentialSource.of(issued.trusting(CA)), TlsOptions.DEFAULTS.withEngines(engines()));
    }

    /// Connections can close before the handshake: a node that was paused accepts connections of peers that have
    /// given up, and health checks connect without sending anything.
    @Test
    void whoLeavesBeforeTheHandshakeIsNotRefused() throws Exception {
        Endpoint endpoint = listen();
        for (int i = 0; i < 5; i++) {
            new RawPeer(endpoint).close();
        }
        connect(client, endpoint);
        Await.until("only one is left", () -> serving.readings().connections() == 1);
        assertEquals(Map.of(), serving.readings().refusals());
    }

    @Override
    Code wrongCluster() {
        return Code.NOT_AUTHENTICATED;
    }

    @Test
    void bothSidesProveTheirNames() throws Exception {
        assertEquals("spiffe://test/node/server", connect().peer().identity().uri());
        assertEquals(
                "spiffe://test/node/client",
                server.connection().peer().identity().uri());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aConnectionIsRenewedIfItsKeysChangeWhileItIsCreated(boolean ofDialler) throws Exception {
        LateKeys keys = new LateKeys(ofDialler ? "client" : "server");
        ConnectionRenewal atOnce = new ConnectionRenewal(Duration.ofDays(1), Duration.ZERO);
        Transport changing = open(
                options(),
                MutualTls.of(keys, TlsOptions.DEFAULTS.withEngines(engines()).withRenewal(atOnce)));
        Endpoint endpoint = (ofDialler ? serving : changing)
                .listen(endpoint(), server.self, TestPeer.NO_VALUES, server)
                .endpoint();

        var _ = (ofDialler ? changing : dialling).connect(endpoint, client.self, TestPeer.NO_VALUES, client);

        Await.until("the renewal", client.renewalDue::isDone);
    }

    /// Changes its keys once, right after an event loop has read them.
    private static final class LateKeys implements CredentialSource {
        private final AtomicReference<TlsCredentials> current;
        private final TlsCredentials next;
        private volatile Consumer<TlsCredentials> listener = _ -> {};

        LateKeys(String node) {
            current = new AtomicReference<>(CA.node("test", node).trusting(CA));
            next = CA.node("test", node).trusting(CA);
        }

        @Override
        public TlsCredentials current() {
            if (!(Thread.currentThread() instanceof FastThreadLocalThread)) {
                return current.get();
            }
            TlsCredentials read = current.getAndSet(next);
            if (!read.equals(next)) {
                listener.accept(next);
            }
            return read;
        }

        @Override
        public Runnable watch(Consumer<TlsCredentials> added) {
            listener = added;
            return () -> {};
        }
    }
}
