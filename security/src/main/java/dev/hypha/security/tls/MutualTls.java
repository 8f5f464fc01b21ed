package dev.hypha.security.tls;

import dev.hypha.security.CertifiedLabels;
import dev.hypha.security.ConnectionRenewal;
import dev.hypha.security.Identity;
import dev.hypha.security.PeerClaim;
import dev.hypha.security.PeerEvidence;
import dev.hypha.security.SecurityProvider;
import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.SpiffeId;
import dev.hypha.security.internal.OwnKey;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/// Mutual TLS 1.3 on every socket: both ends authenticate with certificates of the cluster's own authorities. Only
/// these certificates determine the names of nodes.
///
/// A peer's certificate is checked during the handshake, and again before the first frame is accepted. These
/// conditions must hold: it leads to a trusted root; the whole path is currently valid; its key usage fits; it cannot
/// sign others; it contains exactly one URI, a [SpiffeId] of this cluster; a peer that listens or runs calls has a
/// node's certificate; it is not revoked. A peer whose name differs from its certificate is refused. Open connections
/// are checked again when roots or revocations change. Each refusal has its own code.
///
/// Keys and trust are read for each handshake. Connections within a process ([PeerEvidence.SameProcess])
/// are not encrypted, and are [Identity#LOCAL]. Thread-safe.
///
/// ```java
/// MutualTls security = MutualTls.of(CredentialFiles.open(paths), TlsOptions.DEFAULTS);
/// ClusterRuntime.builder().security(security).listen("tcp://0.0.0.0:7101").start();
/// ```
public final class MutualTls implements SecurityProvider {
    private final CredentialSource source;
    private final TlsOptions options;
    private final TlsEngines engines;
    private final SpiffeId self;
    private final ConnectionEncryption encryption = new ConnectionEncryption();
    private final Upkeep upkeep;
    private final CredentialWarnings warnings;
    private volatile Present present;

    /// The current credentials and the objects that are derived from them.
    private record Present(TlsCredentials credentials, PeerVerifier verifier, Encryption encryption) {}

    private MutualTls(CredentialSource source, TlsOptions options) {
        this.source = source;
        this.options = options;
        this.engines = options.engines();
        TlsCredentials first = source.current();
        this.self = CredentialCheck.identityOf(first);
        CredentialCheck.check(first, options.clock());
        this.present = presentOf(first);
        this.warnings = new CredentialWarnings(options.clock());
        this.upkeep = new Upkeep(source, () -> warnings.look(present().credentials));
    }

    /// Creates mutual TLS with credentials that may change.
    ///
    /// @param source the source of keys and trusted authorities
    /// @param options the options
    /// @return the provider
    /// @throws SecurityRefusal `HYP-SEC-015` if the credentials cannot be used: the key does not belong to the
    ///     certificate, or peers would refuse the certificate
    public static MutualTls of(CredentialSource source, TlsOptions options) {
        return new MutualTls(source, options);
    }

    /// Creates mutual TLS with credentials that do not change.
    ///
    /// @param credentials the key and the trusted authorities
    /// @return the provider
    /// @throws SecurityRefusal `HYP-SEC-015` if the credentials cannot be used
    public static MutualTls of(TlsCredentials credentials) {
        return of(CredentialSource.of(credentials), TlsOptions.DEFAULTS);
    }

    private Present presentOf(TlsCredentials credentials) {
        PeerVerifier verifier =
                new PeerVerifier(credentials.roots(), credentials.revocations(), self.cluster(), options.clock());
        return new Present(
                credentials,
                verifier,
                engines.with(
                        credentials,
                        new OwnKey(credentials.key(), credentials.chain()),
                        HandshakeCheck.trust(verifier)));
    }

    /// The current state. If the source has new credentials, the first caller that notices this applies them.
    @SuppressWarnings("ReferenceEquality") // sources hand out the same set until it changes
    private Present present() {
        Present known = present;
        TlsCredentials now = source.current();
        if (known.credentials != now) {
            known = presentOf(now);
            present = known;
        }
        return known;
    }

    /// The identity of this node, taken from its certificate.
    ///
    /// @return the identity, which stays the same when the certificate changes
    @Override
    public Optional<SpiffeId> self() {
        return Optional.of(self);
    }

    @Override
    public Map<String, String> ownLabels() {
        return CertifiedLabels.of(present().credentials.certificate());
    }

    @Override
    public Optional<Instant> certificateExpiry() {
        return Optional.of(expiry());
    }

    /// When this node's certificate expires.
    ///
    /// @return the last moment at which it is valid
    public Instant expiry() {
        return present().credentials.certificate().getNotAfter().toInstant();
    }

    /// How long this node's certificate is still valid.
    ///
    /// @return negative if it has expired
    public Duration untilExpiry() {
        return Duration.between(options.clock().instant(), expiry());
    }

    @Override
    public void checkListen(InetAddress address) {
        if (self.role() != SpiffeId.Role.NODE) {
            throw new SecurityRefusal(
                    "HYP-SEC-010",
                    self + " is the identity of a client, and only nodes may accept connections, at "
                            + address.getHostAddress() + " or elsewhere; use a certificate for a node");
        }
    }

    @Override
    public void checkConnect(InetAddress address) {
        // any address is allowed: the peer must authenticate itself
    }

    @Override
    public Identity authenticate(PeerEvidence evidence, PeerClaim claim) {
        return switch (evidence) {
            case PeerEvidence.SameProcess() -> Identity.LOCAL;
            case PeerEvidence.Network(var _, var certificates) -> identify(certificates, claim);
            case PeerEvidence.User(var user, var same, var certificates) -> {
                if (!same) {
                    throw new SecurityRefusal(
                            "HYP-SEC-002",
                            "refuses " + claim.node() + " at a Unix socket: it runs as the user " + user
                                    + ", not as this process's own; run both as one user, or use TCP");
                }
                yield identify(certificates, claim);
            }
        };
    }

    /// Checks the certificate of a client that has connected by another protocol, such as HTTPS, by the same rules
    /// and revocation lists as that of a peer.
    ///
    /// @param chain the client's certificate first; the handshake must have proved that the client holds its key
    /// @return the identity in the certificate
    /// @throws SecurityRefusal if the certificate is not accepted
    public SpiffeId verifyClient(List<X509Certificate> chain) {
        return present().verifier.verify(chain, Usage.CLIENT);
    }

    /// The current key and certificate, for a connection of another protocol between nodes. Ask again for each
    /// connection, because they change.
    ///
    /// @return a key manager for both ends of a connection
    public X509ExtendedKeyManager keyManager() {
        TlsCredentials credentials = present().credentials;
        return new OwnKey(credentials.key(), credentials.chain());
    }

    /// The current roots and revocations, for a connection of another protocol between nodes. Ask again for each
    /// check, because they change.
    ///
    /// @return a trust manager with the rules of the node's own handshakes
    public X509ExtendedTrustManager trustManager() {
        return HandshakeCheck.trust(present().verifier);
    }

    /// The authorities that are trusted now.
    ///
    /// @return their certificates
    public Set<X509Certificate> roots() {
        return present().credentials.roots();
    }

    private Identity identify(List<X509Certificate> certificates, PeerClaim claim) {
        SpiffeId proved = present().verifier.verify(certificates, claim.dialled() ? Usage.CLIENT : Usage.SERVER);
        if (!proved.admits(claim.node().name(), claim.runsCalls())) {
            throw new SecurityRefusal(
                    "HYP-SEC-011",
                    "the peer says that it is " + claim.node() + ", but its certificate contains " + proved
                            + "; configure the name in its certificate, or no name");
        }
        if (claim.runsCalls() && proved.role() != SpiffeId.Role.NODE) {
            throw new SecurityRefusal(
                    "HYP-SEC-010",
                    "the peer says that it runs calls, but its certificate is for a client, " + proved
                            + "; issue one for a node, or make it a client");
        }
        return proved.identity();
    }

    @Override
    public ConnectionRenewal renewal() {
        return options.renewal();
    }

    @Override
    public Optional<Encryption> encryption() {
        return Optional.of(encryption);
    }

    @Override
    public Runnable watch(Consumer<Change> listener) {
        return upkeep.add(listener);
    }

    /// Creates engines with the current credentials.
    private final class ConnectionEncryption implements Encryption {
        @Override
        public SSLEngine accepting() {
            return present().encryption.accepting();
        }

        @Override
        public SSLEngine connecting(String host, int port) {
            return present().encryption.connecting(host, port);
        }
    }

    /// A text without the key.
    @Override
    public String toString() {
        return "MutualTls[" + self + " by " + engines.name() + "]";
    }
}
