package dev.hypha.transport;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.security.SecurityProvider;
import dev.hypha.security.tls.CredentialSource;
import dev.hypha.security.tls.MutualTls;
import dev.hypha.security.tls.TestAuthority;
import dev.hypha.security.tls.TlsCredentials;
import dev.hypha.security.tls.TlsOptions;
import dev.hypha.testkit.internal.Await;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("large")
class TlsResumptionTest extends ResumptionContract {
    private static final TestAuthority CA = MutualTlsContract.CA;
    private final Map<String, Keys> keys = new HashMap<>();

    /// Changes without telling the open connections, so that only the next handshake can notice it.
    private static final class Keys implements CredentialSource {
        final TestAuthority.Issued issued;
        volatile TlsCredentials current;

        Keys(TestAuthority.Issued issued) {
            this.issued = issued;
            this.current = issued.trusting(CA);
        }

        @Override
        public TlsCredentials current() {
            return current;
        }

        @Override
        public Runnable watch(Consumer<TlsCredentials> listener) {
            return () -> {};
        }
    }

    @Override
    SecurityProvider security(TestPeer peer) {
        return MutualTls.of(keysOf(peer), TlsOptions.DEFAULTS);
    }

    private Keys keysOf(TestPeer peer) {
        return keys.computeIfAbsent(peer.self.node().name(), name -> new Keys(CA.node(peer.self.cluster(), name)));
    }

    @Override
    TransportException.Code wrongCluster() {
        return TransportException.Code.NOT_AUTHENTICATED;
    }

    /// The keys must change before the break. Afterwards, a handshake with the former ones may be on its way.
    private void breakWith(TestPeer peer, TlsCredentials credentials) throws Exception {
        server.connection();
        keysOf(peer).current = credentials;
        relay.cut(false);
    }

    private void assertNotResumed(String why) throws Exception {
        assertHas(client.closeReason().message(), why);
        assertEquals(0, server.resumptions.get());
        assertFalse(server.closed.isDone());
    }

    @Test
    void aRevokedClientCannotResume() throws Exception {
        connect();
        var revoked = List.of(CA.revoking(keysOf(client).issued.certificate()));
        breakWith(server, keysOf(server).issued.trusting(revoked, CA));
        assertNotResumed("HYP-SEC-");
    }

    /// It knows all that the first one knew, and its certificate is good for the same name.
    @Test
    void anotherIdentityCannotResume() throws Exception {
        client.self = new Hello("test", client.self.node(), 1, 1, false, Map.of(), List.of(), 0);
        connect();
        breakWith(client, CA.client("test", "client").trusting(CA));
        assertNotResumed("belongs to another process");
    }

    @Test
    void aRenewedCertificateResumes() throws Exception {
        connect();
        breakWith(client, CA.node("test", "client").trusting(CA));
        Await.until("the resumption", () -> server.resumptions.get() > 0);
    }
}
