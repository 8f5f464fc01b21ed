package dev.hypha.security.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.SpiffeId;
import dev.hypha.security.authority.AuthorityOptions;
import dev.hypha.security.authority.CaServer;
import dev.hypha.security.authority.CertificateAuthority;
import dev.hypha.security.authority.CertificateSpec;
import dev.hypha.security.authority.Credentials;
import dev.hypha.security.authority.StuckServer;
import dev.hypha.security.pem.Passphrase;
import dev.hypha.security.pem.Pem;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CertificateRenewerTest {
    private static final Passphrase NONE = Passphrase.NONE;
    private static final Duration LIFE = Duration.ofDays(30);
    private static final Duration HOUR = Duration.ofHours(1);

    private volatile Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private CertificateAuthority authority;
    private CaServer server;
    private Path folder;

    @BeforeEach
    void start(@TempDir Path temporary) {
        folder = temporary.resolve("worker-1");
        authority = CertificateAuthority.create(AuthorityOptions.of("demo").withClock(() -> now));
        server = CaServer.start(authority, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        join(LIFE);
    }

    /// Writes a new certificate of the authority into the folder.
    private void join(Duration life) {
        Credentials issued = authority.issue(
                CertificateSpec.of(SpiffeId.node("demo", "worker-1")).withLifetime(life));
        new MemberCredentials(issued.key(), issued.chain(), List.of(authority.root()), Optional.empty())
                .write(folder, NONE, new SecureRandom());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.999_999})
    void itRenewsBetweenTwoThirdsOfTheLifeAndATenthLater(double jitter) throws InterruptedException {
        BigInteger first = serial();
        SecureRandom random = new SecureRandom() {
            @Override
            public double nextDouble() {
                return jitter;
            }
        };
        try (CertificateRenewer renewer = new CertificateRenewer(folder, address(), NONE, () -> now, random)) {
            now = now.plus(LIFE.multipliedBy(2).dividedBy(3)).minus(HOUR);
            Duration wait = renewer.step();
            assertEquals(first, serial());
            assertTrue(wait.isPositive() && wait.compareTo(HOUR) <= 0, wait.toString());
            now = now.plus(LIFE.dividedBy(10)).plus(HOUR);
            assertEquals(HOUR, renewer.step());
            assertNotEquals(first, serial());
            assertEquals(now.plus(LIFE), end());
        }
    }

    @Test
    void itTriesAgainMoreAndMoreSeldomWhileThereIsTime() throws InterruptedException {
        now = now.plus(LIFE.multipliedBy(4).dividedBy(5));
        server.close();
        try (CertificateRenewer renewer = renewer()) {
            assertEquals(Duration.ofMinutes(1), renewer.step());
            assertEquals(Duration.ofMinutes(2), renewer.step());
            for (int i = 0; i < 8; i++) {
                assertTrue(renewer.step().compareTo(HOUR) <= 0);
            }
            assertEquals(HOUR, renewer.step());
            now = end().minusSeconds(100);
            assertEquals(Duration.ofSeconds(10), renewer.step());
            now = end().plusSeconds(1);
            assertEquals(HOUR, renewer.step());
        }
    }

    /// The address that it was started with is that of an authority which is gone.
    @Test
    void itFollowsTheFolderToAnotherServer() throws InterruptedException {
        BigInteger first = serial();
        now = now.plus(LIFE.multipliedBy(4).dividedBy(5));
        try (CertificateRenewer renewer =
                new CertificateRenewer(folder, nobody(), NONE, () -> now, new SecureRandom())) {
            assertEquals(Duration.ofMinutes(1), renewer.step());
            MemberFolder.at(folder).remember(address());
            renewer.step();
            assertNotEquals(first, serial());
        }
    }

    /// Containers often have names with underscores, which no URI may have.
    @ParameterizedTest
    @ValueSource(strings = {"ca_server:7443", "127.0.0.1.1:7443", "127.0.0.1:77443"})
    void anAddressThatCannotBeDialledIsNoEndOfIt(String wrong) throws InterruptedException {
        BigInteger first = serial();
        now = now.plus(LIFE.multipliedBy(4).dividedBy(5));
        try (CertificateRenewer renewer = new CertificateRenewer(folder, wrong, NONE, () -> now, new SecureRandom())) {
            assertEquals(Duration.ofMinutes(1), renewer.step());
            MemberFolder.at(folder).remember(address());
            renewer.step();
            assertNotEquals(first, serial());
        }
        MemberCredentials current = MemberCredentials.read(folder, NONE);
        JoinClient client = new JoinClient(() -> now, new SecureRandom());
        SecurityRefusal refusal = assertThrows(SecurityRefusal.class, () -> client.renew(current, wrong));
        assertEquals("HYP-SEC-034", refusal.code());
        assertTrue(refusal.getMessage().contains(wrong), refusal.getMessage());
    }

    /// The one that a token gets in its place ends as soon.
    @Test
    void itLooksAgainInTimeWhereCertificatesLiveForMinutes() throws InterruptedException {
        Duration life = Duration.ofMinutes(30);
        join(life);
        now = end().plusSeconds(1);
        try (CertificateRenewer renewer = renewer()) {
            Duration wait = renewer.step();
            assertTrue(wait.isPositive() && wait.compareTo(life.dividedBy(3)) < 0, wait.toString());
        }
    }

    @Test
    void itFetchesRevocationsBetweenRenewals() throws InterruptedException {
        SpiffeId laptop = SpiffeId.client("demo", "laptop");
        BigInteger revoked =
                authority.issue(CertificateSpec.of(laptop)).certificate().getSerialNumber();
        try (CertificateRenewer renewer = renewer()) {
            renewer.step();
            assertEquals(1, MemberFolder.at(folder).revocations().size(), "there was no list before");
            authority.revoke(laptop);
            assertEquals(HOUR, renewer.step());
        }
        assertNotNull(MemberFolder.at(folder).revocations().getFirst().getRevokedCertificate(revoked));
    }

    /// The new certificate would outlive the authority.
    @Test
    void itFetchesRevocationsAlsoWhileARenewalIsRefused() throws InterruptedException {
        server.close();
        authority = CertificateAuthority.create(AuthorityOptions.of("demo")
                .withLifetime(LIFE.plus(Duration.ofDays(1)))
                .withClock(() -> now));
        server = CaServer.start(authority, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        join(LIFE);
        now = now.plus(LIFE.multipliedBy(4).dividedBy(5));
        BigInteger first = serial();
        try (CertificateRenewer renewer = renewer()) {
            assertEquals(Duration.ofMinutes(1), renewer.step());
        }
        assertEquals(first, serial());
        assertEquals(1, MemberFolder.at(folder).revocations().size());
    }

    @Test
    @Tag("large")
    void anAnswerThatDoesNotEndIsGivenUp() throws Exception {
        MemberCredentials current = MemberCredentials.read(folder, NONE);
        try (StuckServer stuck = new StuckServer(authority, false)) {
            JoinClient client = new JoinClient(() -> now, new SecureRandom(), Duration.ofSeconds(3));
            SecurityRefusal refusal = assertThrows(SecurityRefusal.class, () -> client.renew(current, stuck.address()));
            assertEquals("HYP-SEC-034", refusal.code());
            assertTrue(refusal.getMessage().contains("did not complete its answer"), refusal.getMessage());
        }
    }

    /// The server has proved to be the right one, so it is not to blame.
    @Test
    void anAlertAboutTheOwnCertificateIsToldAsThat() throws Exception {
        MemberCredentials current = MemberCredentials.read(folder, NONE);
        now = end().plusSeconds(60);
        try (StuckServer refusing = new StuckServer(authority, true)) {
            JoinClient client = new JoinClient(() -> now, new SecureRandom());
            SecurityRefusal refusal =
                    assertThrows(SecurityRefusal.class, () -> client.renew(current, refusing.address()));
            assertEquals("HYP-SEC-036", refusal.code(), refusal.getMessage());
            assertTrue(refusal.getMessage().contains("join again with a token"), refusal.getMessage());
        }
    }

    @Test
    void itRunsByItselfUntilItIsClosed() throws InterruptedException {
        BigInteger first = serial();
        now = now.plus(LIFE.multipliedBy(9).dividedBy(10));
        CertificateRenewer renewer = renewer().start();
        Await.until(() -> !serial().equals(first));
        renewer.close();
        renewer.awaitEnd();
    }

    private CertificateRenewer renewer() {
        return new CertificateRenewer(folder, address(), NONE, () -> now, new SecureRandom());
    }

    private String address() {
        return "127.0.0.1:" + server.address().getPort();
    }

    private BigInteger serial() {
        return Pem.certificates(folder.resolve(MemberCredentials.CERTIFICATE_FILE))
                .getFirst()
                .getSerialNumber();
    }

    private Instant end() {
        return MemberCredentials.read(folder, NONE)
                .chain()
                .getFirst()
                .getNotAfter()
                .toInstant();
    }

    /// An address of this machine where nobody answers: a port that was just given back.
    private static String nobody() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "127.0.0.1:" + socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
