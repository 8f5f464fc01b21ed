package dev.hypha.security.tls;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.security.LogLines;
import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.SpiffeId;
import dev.hypha.security.authority.AuthorityOptions;
import dev.hypha.security.authority.CertificateAuthority;
import dev.hypha.security.authority.Credentials;
import dev.hypha.security.internal.RevocationLists;
import dev.hypha.security.pem.Pem;
import dev.hypha.security.tls.TestAuthority.Issued;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509CRL;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The file of revocation lists changes under a node that has seen a revocation.
class OlderListTest {
    private static final TestAuthority OWN = TestAuthority.named("own");

    private final LogLines log = new LogLines(CredentialFiles.class.getName());
    private final CertificateAuthority authority = CertificateAuthority.create(AuthorityOptions.of("test"));
    private final Credentials client =
            authority.issue(SpiffeId.client("test", "reader"), List.of(), List.of(), Duration.ofDays(1));
    private final X509CRL older = authority.crl();

    @TempDir
    private Path folder;

    private PemFolder files;
    private CredentialFiles source;
    private X509CRL newer;

    @BeforeEach
    void startAfterTheRevocation() {
        authority.revoke(client.certificate().getSerialNumber());
        newer = authority.crl();
        files = new PemFolder(folder);
        files.write(OWN.node("test", "rollback"));
        PemFolder.write(folder.resolve("ca.crt"), List.of(OWN.certificate(), authority.root()));
        files.revoke(newer);
        source = CredentialFiles.open(files.paths());
    }

    @AfterEach
    void stop() {
        log.close();
    }

    private void put(X509CRL... lists) throws IOException {
        Files.writeString(files.revocations(), Stream.of(lists).map(Pem::text).collect(Collectors.joining()));
        look();
    }

    private void look() {
        assertFalse(source.look());
        assertTrue(source.look());
    }

    private SpiffeId admit() {
        return MutualTls.of(source, TlsOptions.DEFAULTS).verifyClient(client.chain());
    }

    private List<String> warnings() {
        return log.warnings().stream().filter(it -> it.contains("/rollback ")).toList();
    }

    @Test
    void anOlderListAdmitsNobodyAgain() throws IOException {
        put(older);
        assertEquals(
                "HYP-SEC-012", assertThrows(SecurityRefusal.class, this::admit).code());
        assertEquals(1, warnings().size(), warnings()::toString);
        assertHas(warnings().getFirst(), "HYP-SEC-017", "now has an older one", "a restart admits");

        Issued renewed = OWN.node("test", "rollback");
        files.write(renewed);
        look();
        assertEquals(renewed.chain(), source.current().chain());
        assertEquals(
                "HYP-SEC-012", assertThrows(SecurityRefusal.class, this::admit).code());

        X509CRL newest = authority.crl();
        put(newest);
        assertEquals(List.of(newest), source.current().revocations());
    }

    @Test
    void anOlderListThatRevokesAsMuchIsTakenInSilence() throws IOException {
        put(authority.crl());
        put(newer);
        assertEquals(List.of(newer), source.current().revocations());
        assertEquals(List.of(), warnings());
    }

    @Test
    void aListThatIsRemovedNoLongerCounts() throws IOException {
        put(OWN.revoking());
        assertEquals(client.id(), admit());
        assertEquals(List.of(), warnings());
    }

    @Test
    void anAuthorityWithTheSameNameHasListsOfItsOwn() {
        CertificateAuthority next = CertificateAuthority.create(AuthorityOptions.of("test"));
        X509CRL first = next.crl();
        X509CRL last = authority.crl();
        assertEquals(last.getIssuerX500Principal(), first.getIssuerX500Principal());
        assertEquals(
                List.of(),
                RevocationLists.rolledBack(List.of(last), List.of(first), Set.of(authority.root(), next.root())));
    }

    @Test
    void listsOfAnAuthorityWhoseCertificateIsUnknownAreComparedToo() {
        assertEquals(List.of(newer), RevocationLists.rolledBack(List.of(newer), List.of(older), Set.of()));
    }
}
