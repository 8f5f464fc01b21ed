package dev.hypha.cli.internal.ca;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.security.Authorizer;
import dev.hypha.security.ConnectionRenewal;
import dev.hypha.security.Identity;
import dev.hypha.security.PeerClaim;
import dev.hypha.security.PeerEvidence;
import dev.hypha.security.SecurityProvider;
import dev.hypha.security.SpiffeId;
import dev.hypha.security.internal.KeyIds;
import dev.hypha.security.join.Enrolment;
import dev.hypha.security.tls.CredentialSource;
import dev.hypha.security.tls.MutualTls;
import dev.hypha.security.tls.TlsOptions;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// A node or a client that lives by the folder of its certificate, and remembers whom it has let in by what.
final class WatchedMember implements SecurityProvider, AutoCloseable {
    private static final ConnectionRenewal QUICK = new ConnectionRenewal(Duration.ofDays(1), Duration.ofMillis(200));

    private final CredentialSource source;
    private final MutualTls tls;
    private final Set<String> accepted = ConcurrentHashMap.newKeySet();
    private final ClusterRuntime runtime;

    /// Starts it.
    ///
    /// @param folder with key and certificate
    /// @param renewing whether it renews them itself
    /// @param peers nodes that it connects to
    WatchedMember(Path folder, boolean renewing, List<String> peers) {
        this.source = new Enrolment(
                        folder, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), renewing)
                .open();
        this.tls = MutualTls.of(source, TlsOptions.DEFAULTS.withRenewal(QUICK));
        ClusterRuntimeBuilder builder = ClusterRuntime.builder().security(this).peers(peers.toArray(String[]::new));
        this.runtime = (isNode()
                        ? builder.authorizer(Authorizer.ALLOW_ALL).listen("tcp://127.0.0.1:0")
                        : builder.client())
                .start();
    }

    boolean isNode() {
        return tls.self().orElseThrow().role() == SpiffeId.Role.NODE;
    }

    ClusterRuntime runtime() {
        return runtime;
    }

    int trusted() {
        return source.current().roots().size();
    }

    X509Certificate certificate() {
        return source.current().certificate();
    }

    /// Whether it has a list that revokes a certificate.
    boolean knowsRevoked(X509Certificate other) {
        return source.current().revocations().stream().anyMatch(list -> list.getRevokedCertificate(other) != null);
    }

    /// Whether it has let a member in by a certificate of an authority.
    ///
    /// @param dialled whether the other one has opened the connection
    boolean hasAccepted(WatchedMember peer, X509Certificate authority, boolean dialled) {
        return accepted.contains(peer.tls.self().orElseThrow().name() + KeyIds.of(authority) + dialled);
    }

    @Override
    public Identity authenticate(PeerEvidence evidence, PeerClaim claim) {
        Identity identity = tls.authenticate(evidence, claim);
        if (evidence instanceof PeerEvidence.Network(var _, var certificates)) {
            accepted.add(claim.node().name()
                    + KeyIds.ofIssuer(certificates.getFirst()).orElseThrow()
                    + claim.dialled());
        }
        return identity;
    }

    @Override
    public void checkListen(InetAddress address) {
        tls.checkListen(address);
    }

    @Override
    public void checkConnect(InetAddress address) {
        tls.checkConnect(address);
    }

    @Override
    public Runnable watch(Consumer<Change> listener) {
        return tls.watch(listener);
    }

    @Override
    public Optional<SpiffeId> self() {
        return tls.self();
    }

    @Override
    public ConnectionRenewal renewal() {
        return tls.renewal();
    }

    @Override
    public Optional<Encryption> encryption() {
        return tls.encryption();
    }

    @Override
    public void close() {
        runtime.close();
    }
}
