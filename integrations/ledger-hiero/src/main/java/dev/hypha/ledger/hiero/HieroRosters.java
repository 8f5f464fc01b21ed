package dev.hypha.ledger.hiero;

import com.hedera.hapi.node.base.ServiceEndpoint;
import com.hedera.hapi.node.state.roster.RosterEntry;
import com.hedera.pbj.runtime.io.buffer.Bytes;
import dev.hypha.ledger.Member;
import dev.hypha.ledger.Roster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import org.bouncycastle.asn1.edec.EdECObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.hiero.base.crypto.CertificateUtils;
import org.hiero.base.crypto.KeyGeneratingException;
import org.hiero.consensus.crypto.KeysAndCertsGenerator;
import org.hiero.consensus.model.node.KeysAndCerts;

/// Turns members into Hiero's nodes.
///
/// Hiero wants a certificate for each, but uses only its name and key, as a trust anchor. So every member derives the
/// same unsigned certificate from a key in the roster, and nobody can bring a malformed one, or one in another's name.
final class HieroRosters {
    private static final Instant FOR_EVER = Instant.parse("9999-12-31T23:59:59Z");
    private static final int SIGNATURE_BYTES = 64;

    private HieroRosters() {}

    static com.hedera.hapi.node.state.roster.Roster of(Roster roster) {
        return new com.hedera.hapi.node.state.roster.Roster(roster.members().stream()
                .sorted(Comparator.comparingInt(Member::number))
                .map(each -> new RosterEntry(
                        each.number(),
                        each.weight(),
                        Bytes.wrap(certificate(each)),
                        List.of(new ServiceEndpoint(Bytes.EMPTY, each.port(), each.host()))))
                .toList());
    }

    /// The member's key, and a new one for TLS that it certifies.
    static KeysAndCerts keys(Member self, PrivateKey key) {
        try {
            KeyPair signing = new KeyPair(self.publicKey(), key);
            KeyPair tls = KeysAndCertsGenerator.generateAgreementKeyPair();
            X509Certificate anchor = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(certificate(self)));
            return new KeysAndCerts(
                    signing,
                    tls,
                    anchor,
                    CertificateUtils.generateCertificate(
                            "CN=a-" + self.number(),
                            tls,
                            nameOf(self),
                            signing,
                            new SecureRandom(),
                            key.getAlgorithm().replace("EdDSA", "Ed25519")));
        } catch (GeneralSecurityException | KeyGeneratingException e) {
            throw new IllegalStateException("the JDK cannot make a key for TLS", e);
        }
    }

    private static String nameOf(Member member) {
        return "CN=s-" + member.number();
    }

    private static byte[] certificate(Member member) {
        X500Name name = new X500Name(nameOf(member));
        SubjectPublicKeyInfo key =
                SubjectPublicKeyInfo.getInstance(member.publicKey().getEncoded());
        try {
            return new X509v3CertificateBuilder(
                            name, BigInteger.ONE, Date.from(Instant.EPOCH), Date.from(FOR_EVER), Locale.ROOT, name, key)
                    .build(new Unsigned())
                    .getEncoded();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Unsigned implements ContentSigner {
        @Override
        public AlgorithmIdentifier getAlgorithmIdentifier() {
            return new AlgorithmIdentifier(EdECObjectIdentifiers.id_Ed25519);
        }

        @Override
        public OutputStream getOutputStream() {
            return OutputStream.nullOutputStream();
        }

        @Override
        public byte[] getSignature() {
            return new byte[SIGNATURE_BYTES];
        }
    }
}
