package dev.hypha.security.tls;

import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.SpiffeId;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509CRL;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Credentials that are read from PEM files and updated when the files change, so that new keys, certificates,
/// trusted authorities and revocations need no restart.
///
/// As long as there is a listener, the contents of the files are compared every second, not their times. So it makes
/// no difference whether a file is written, replaced by renaming, or switched by a link to one of its parent folders,
/// as Kubernetes does. A change takes effect when two successive reads find the same content, and only if key,
/// certificate and roots match. Otherwise it is ignored with one warning for each change (`HYP-SEC-015`), and the
/// last valid set stays in use. A part that cannot be used does not delay the others, so a revocation takes effect
/// even if a certificate is broken. A revocation list stays in force, with a warning (`HYP-SEC-017`), if an older
/// one of the same authority replaces it.
///
/// Thread-safe.
public final class CredentialFiles implements CredentialSource {
    private static final Logger LOG = NodeLog.of(CredentialFiles.class);
    private static final String UNUSABLE = "HYP-SEC-015";
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration SETTLING = Duration.ofMillis(100);

    private final Supplier<CredentialReading> files;
    private final InstantSource clock;
    private final SpiffeId self;
    private final List<Consumer<TlsCredentials>> listeners = new CopyOnWriteArrayList<>();
    private volatile TlsCredentials current;
    private List<String> seen;
    private List<String> settling = List.of();
    private @Nullable Thread thread;

    private CredentialFiles(Supplier<CredentialReading> files, InstantSource clock) {
        this.files = files;
        this.clock = clock;
        CredentialReading first = files.get();
        this.current = first.complete();
        CredentialCheck.check(current, clock);
        this.self = CredentialCheck.identityOf(current);
        this.seen = first.fingerprints();
    }

    /// Reads the files for the first time.
    ///
    /// @param paths the paths of the files
    /// @return the source
    /// @throws SecurityRefusal if a file cannot be read (`HYP-SEC-020` to `-025`), or they do not match
    ///     (`HYP-SEC-015`)
    public static CredentialFiles open(CredentialPaths paths) {
        return open(paths, InstantSource.system());
    }

    /// Reads the files for the first time.
    ///
    /// @param paths the paths of the files
    /// @param clock the clock for checking what is valid
    /// @return the source
    /// @throws SecurityRefusal as [#open(CredentialPaths)]
    public static CredentialFiles open(CredentialPaths paths, InstantSource clock) {
        return new CredentialFiles(() -> CredentialReading.of(paths), clock);
    }

    /// Reads the files for the first time. The file of the revocation lists does not need to exist yet.
    ///
    /// @param paths the paths of the files
    /// @param revocations the path of that file, which replaces the one in `paths`; until it exists, there are no
    ///     revocations
    /// @return the source
    /// @throws SecurityRefusal as [#open(CredentialPaths)]
    public static CredentialFiles openBeforeLists(CredentialPaths paths, Path revocations) {
        AtomicBoolean there = new AtomicBoolean(); // if the file disappears later, its revocations stay in force
        return new CredentialFiles(
                () -> {
                    there.compareAndSet(false, Files.exists(revocations));
                    return CredentialReading.of(new CredentialPaths(
                            paths.certificate(),
                            paths.key(),
                            paths.passphrase(),
                            paths.trust(),
                            Optional.of(revocations).filter(_ -> there.get())));
                },
                InstantSource.system());
    }

    @Override
    public TlsCredentials current() {
        return current;
    }

    @Override
    public synchronized Runnable watch(Consumer<TlsCredentials> listener) {
        listeners.add(listener);
        if (thread == null) {
            thread = Thread.ofVirtual()
                    .name("hypha-tls-files")
                    .start(ErrorGuard.restarting("the watch of the certificates", this::run));
        }
        return () -> unwatch(listener);
    }

    private synchronized void unwatch(Consumer<TlsCredentials> listener) {
        listeners.remove(listener);
        if (listeners.isEmpty() && thread != null) {
            thread.interrupt();
            thread = null;
        }
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(look() ? PERIOD : SETTLING);
            }
        } catch (InterruptedException e) {
            // there are no listeners any more
        }
    }

    /// Reads the files. A change that was also found by the previous read takes effect if it is valid.
    ///
    /// @return false if there is a change that must be confirmed by another read
    boolean look() {
        CredentialReading reading = files.get();
        @Nullable TlsCredentials changed;
        synchronized (this) {
            if (reading.fingerprints().equals(seen)) {
                settling = List.of();
                return true;
            }
            if (!reading.fingerprints().equals(settling)) {
                settling = reading.fingerprints();
                return false;
            }
            seen = settling;
            settling = List.of();
            changed = takeOver(reading);
        }
        if (changed != null) {
            listeners.forEach(listener -> listener.accept(changed));
        }
        return true;
    }

    private @Nullable TlsCredentials takeOver(CredentialReading reading) {
        TlsCredentials before = current;
        List<TlsCredentials> choices = reading.choices(before);
        @Nullable String problem = reading.problem();
        TlsCredentials chosen = choices.getLast(); // the previous key and roots
        for (TlsCredentials choice : choices) {
            try {
                check(choice);
                chosen = choice;
                break;
            } catch (SecurityRefusal e) {
                problem = problem == null ? reason(e) : problem;
            }
        }
        if (problem != null) {
            LOG.warn("{} {} keeps {}: {}", UNUSABLE, self, kept(before, chosen), problem);
        }
        for (X509CRL list : reading.rolledBack(before)) {
            LOG.warn(
                    "HYP-SEC-017 {} keeps the revocation list of '{}' from {}, because its file now has an older one"
                            + " that revokes less; put the newest list there, or a restart admits revoked members",
                    self,
                    list.getIssuerX500Principal().getName(),
                    list.getThisUpdate().toInstant());
        }
        if (chosen.equals(before)) {
            return null;
        }
        current = chosen;
        LOG.info("{} now uses {}", self, chosen);
        return chosen;
    }

    /// The message of a refusal, for a warning that already has the code [#UNUSABLE].
    private static String reason(SecurityRefusal refusal) {
        String message = String.valueOf(refusal.getMessage());
        return refusal.code().equals(UNUSABLE) ? message.substring(UNUSABLE.length() + 1) : message;
    }

    private void check(TlsCredentials choice) {
        CredentialCheck.check(choice, clock);
        SpiffeId named = CredentialCheck.identityOf(choice);
        if (!named.equals(self)) {
            throw new SecurityRefusal(
                    UNUSABLE, "the certificate now names " + named + "; a node can only change its name by a restart");
        }
    }

    private static String kept(TlsCredentials before, TlsCredentials now) {
        boolean key = now.chain().equals(before.chain());
        boolean roots = now.roots().equals(before.roots());
        return key && roots
                ? "its former key, certificate and roots"
                : key ? "its former key and certificate" : roots ? "its former roots" : "its former revocation lists";
    }
}
