package dev.hypha.security.join;

import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.internal.Spans;
import dev.hypha.security.pem.Passphrase;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Keeps the credentials in a member's folder valid. It fetches a new certificate when two thirds of the lifetime are
/// over, and the authority's revocation lists each hour, and replaces the files, from which a node that watches them
/// loads the changes. After a failure it logs a warning and tries again, first after a minute, then after growing
/// pauses of up to an hour; the less time is left, the shorter the pause. It runs on one virtual thread until
/// [#close].
///
/// It uses the configured server and the one in the folder's file [Enrolment#SERVER_FILE]. The file is read each
/// time, so a new address of the authority, or of one that replaces it, is used without a restart.
///
/// Members that were started together renew at different times: each waits for an additional random time of up to a
/// tenth of its certificate's lifetime.
public final class CertificateRenewer implements AutoCloseable {
    private static final Logger LOG = NodeLog.of(CertificateRenewer.class);
    private static final String ENDED = "HYP-SEC-036";
    private static final Duration PAUSE_MIN = Duration.ofMinutes(1);
    private static final Duration PAUSE_MAX = Duration.ofHours(1);
    private static final Duration RENEWED_PAUSE_MIN = Duration.ofSeconds(10);
    private static final int JITTER_PARTS = 10;
    private static final int LEFT_PARTS = 10;

    private final MemberFolder folder;
    private final Path place;
    private final Optional<String> server;
    private final Passphrase passphrase;
    private final InstantSource clock;
    private final SecureRandom random;
    private final JoinClient client;
    private final double jitter;
    private final Thread thread = Thread.ofVirtual()
            .name("hypha-certificate-renewer")
            .unstarted(ErrorGuard.restarting("the renewal of the certificate", this::run));
    private Duration pause = PAUSE_MIN;
    private @Nullable X509Certificate lost;

    /// Creates a renewer, which does nothing before [#start].
    ///
    /// @param folder a folder that [MemberCredentials#write] has written
    /// @param server the address of the authority's server, as `host:port`
    /// @param passphrase the passphrase of both the old and the new key
    /// @param clock the clock
    /// @param random the source of keys and random delays
    public CertificateRenewer(
            Path folder, String server, Passphrase passphrase, InstantSource clock, SecureRandom random) {
        this(folder, Optional.of(server), passphrase, clock, random);
    }

    /// Creates a renewer that can use the server's address in the folder.
    ///
    /// @param folder a folder that [MemberCredentials#write] has written
    /// @param server the address of the authority's server, as `host:port`; empty to use only the one in the
    ///     folder
    /// @param passphrase the passphrase of both the old and the new key
    /// @param clock the clock
    /// @param random the source of keys and random delays
    public CertificateRenewer(
            Path folder, Optional<String> server, Passphrase passphrase, InstantSource clock, SecureRandom random) {
        this.folder = MemberFolder.at(folder);
        this.place = folder;
        this.server = server;
        this.passphrase = passphrase;
        this.clock = clock;
        this.random = random;
        this.client = new JoinClient(clock, random);
        this.jitter = random.nextDouble();
    }

    /// Starts to maintain the folder immediately. May be called only once.
    ///
    /// @return this
    public CertificateRenewer start() {
        thread.start();
        return this;
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(step());
            }
        } catch (InterruptedException e) {
            LOG.debug("the renewer of {} has ended", place);
        }
    }

    /// Renews the certificate if it is time, and fetches revocation lists.
    ///
    /// @return how long to wait before the next step
    Duration step() throws InterruptedException {
        Instant now = clock.instant();
        MemberCredentials current;
        try {
            current = MemberCredentials.read(place, passphrase);
        } catch (SecurityRefusal e) {
            return failed(e, Duration.ZERO);
        }
        Duration left = Duration.between(now, end(current));
        if (!left.isPositive()) {
            sayLost(current, "it has ended");
            // the one that replaces it may have the same short lifetime
            return longer(shorter(life(current).dividedBy(LEFT_PARTS), PAUSE_MAX), RENEWED_PAUSE_MIN);
        }
        Instant due = due(current);
        if (now.isBefore(due)) {
            learn(current);
            return shorter(Duration.between(now, due), PAUSE_MAX); // it may be replaced in the meantime
        }
        try {
            MemberCredentials renewed = asking(address -> {
                MemberCredentials fresh = client.renew(current, address);
                folder.renew(fresh, passphrase, random);
                folder.remember(address);
                return fresh;
            });
            LOG.info("renewed the certificate of {}, until {}", renewed.id(), end(renewed));
            pause = PAUSE_MIN;
            learn(renewed);
            // a short-lived certificate may be due at once; the pause protects the server
            return longer(shorter(Duration.between(now, due(renewed)), PAUSE_MAX), RENEWED_PAUSE_MIN);
        } catch (SecurityRefusal e) {
            Duration wait = failed(e, left);
            learn(current);
            return wait;
        }
    }

    private Duration failed(SecurityRefusal e, Duration left) {
        Duration wait =
                left.isPositive() ? longer(shorter(pause, left.dividedBy(LEFT_PARTS)), Duration.ofSeconds(1)) : pause;
        LOG.warn(
                "the certificate in {} could not be renewed{}; {}: {}",
                place,
                left.isPositive() ? ", " + Spans.text(left) + " before its end" : "",
                e.code().equals(ENDED)
                        ? "retries cannot succeed until it is replaced"
                        : "next try in " + Spans.text(wait),
                e.getMessage());
        pause = shorter(pause.multipliedBy(2), PAUSE_MAX);
        return wait;
    }

    /// Logs, once for each certificate, that it can no longer be renewed.
    private void sayLost(MemberCredentials credentials, String why) {
        X509Certificate certificate = credentials.chain().getFirst();
        if (!certificate.equals(lost)) {
            lost = certificate;
            LOG.error(
                    "{} the certificate of {} in {} cannot be renewed any more: {}, at {}; join again with a token:"
                            + " 'hypha ca token', then 'hypha cert join --force --out {}'",
                    ENDED,
                    credentials.id(),
                    place,
                    why,
                    end(credentials),
                    place);
        }
    }

    /// Fetches revocation lists. A failure is not a problem yet: the existing lists stay in use, and a warning is
    /// logged when they are old.
    private void learn(MemberCredentials current) throws InterruptedException {
        try {
            boolean news = asking(address -> folder.learn(client.revocations(current, address), current.chain()));
            if (news) {
                LOG.info("received a new revocation list for {}", current.id());
            }
        } catch (SecurityRefusal e) {
            LOG.info("no revocation lists for {}, next try within an hour: {}", current.id(), e.getMessage());
        }
    }

    /// A request to a server.
    @FunctionalInterface
    private interface Question<R> {
        R ask(String address) throws InterruptedException;
    }

    /// Sends a request to the known servers, one after the other, until one has answered.
    private <R> R asking(Question<R> question) throws InterruptedException {
        Set<String> addresses = new LinkedHashSet<>(server.stream().toList());
        folder.server().ifPresent(addresses::add);
        if (addresses.isEmpty()) {
            throw new SecurityRefusal(
                    "HYP-SEC-037",
                    "the address of the authority's server is unknown: write its host:port to "
                            + place.resolve(Enrolment.SERVER_FILE));
        }
        List<SecurityRefusal> refusals = new ArrayList<>();
        for (String address : addresses) {
            try {
                return question.ask(address);
            } catch (SecurityRefusal e) {
                refusals.add(e);
            }
        }
        SecurityRefusal last = refusals.removeLast();
        refusals.forEach(each -> LOG.info("one of several servers could not answer: {}", each.getMessage()));
        throw last;
    }

    private Instant due(MemberCredentials credentials) {
        long jitterMillis = (long) (jitter * life(credentials).toMillis() / JITTER_PARTS);
        return JoinClient.renewalDue(credentials.chain().getFirst()).plusMillis(jitterMillis);
    }

    private static Duration life(MemberCredentials credentials) {
        return Duration.between(credentials.chain().getFirst().getNotBefore().toInstant(), end(credentials));
    }

    private static Instant end(MemberCredentials credentials) {
        return credentials.chain().getFirst().getNotAfter().toInstant();
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    /// Waits until it is closed.
    ///
    /// @throws InterruptedException if interrupted while waiting
    public void awaitEnd() throws InterruptedException {
        thread.join();
    }

    /// Stops maintaining the folder.
    @Override
    public void close() {
        thread.interrupt();
    }
}
