package dev.hypha.security.join;

import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.internal.Chains;
import dev.hypha.security.internal.FileMutex;
import dev.hypha.security.internal.RevocationLists;
import dev.hypha.security.pem.Passphrase;
import dev.hypha.security.pem.Pem;
import dev.hypha.security.pem.PemFiles;
import dev.hypha.security.pem.PemKeys;
import dev.hypha.spi.internal.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The folder of a member's [MemberCredentials]. Changes never accidentally exclude a valid peer or readmit a revoked
/// one: a new certificate does not remove trusted authorities, and a revocation by one authority is not affected by
/// the lists of another. Only [#trust] and [#distrust] change which authorities the member trusts.
///
/// Other threads and processes may change the folder at the same time, if they use this class.
public final class MemberFolder {
    private static final String LOCK_FILE = ".lock";

    private final Path folder;

    private MemberFolder(Path folder) {
        this.folder = folder;
    }

    /// Creates the object for a folder, which does not need to exist yet.
    ///
    /// @param folder the folder
    /// @return the object
    public static MemberFolder at(Path folder) {
        return new MemberFolder(folder);
    }

    /// Creates the folder if it does not exist, and checks that [#put] can add to its content. Call this first,
    /// so that no token or serial number is wasted.
    ///
    /// @throws SecurityRefusal as [#put]
    public void prepare() {
        PemFiles.createFolder(folder);
        var _ = holding(() -> trusted().size() + revocations().size());
    }

    /// Puts credentials into the folder, which is created if it does not exist. Key and certificate replace the
    /// existing ones; authorities and revocation lists are added to the existing ones.
    ///
    /// @param fresh the credentials
    /// @param passphrase the passphrase for encrypting the key; with [Passphrase#NONE] it is not encrypted
    /// @param random the source of random numbers for the encryption
    /// @throws SecurityRefusal `HYP-SEC-021` if something cannot be written; `HYP-SEC-020` or `-023` if `ca.pem`
    ///     or `crl.pem` exists and is malformed
    public void put(MemberCredentials fresh, Passphrase passphrase, SecureRandom random) {
        PemFiles.createFolder(folder);
        holding(() -> {
            addTrust(fresh.roots(), fresh.revocations().stream().toList(), fresh.chain());
            writePair(fresh, passphrase, random);
            return true;
        });
    }

    /// Replaces the key and certificate with renewed ones. Does not change which authorities are trusted.
    ///
    /// @param renewed the new credentials
    /// @param passphrase as in [#put]
    /// @param random as in [#put]
    /// @throws SecurityRefusal `HYP-SEC-036` if the member no longer trusts the authority that issued the
    ///     certificate; otherwise as in [#put]
    public void renew(MemberCredentials renewed, Passphrase passphrase, SecureRandom random) {
        holding(() -> {
            if (!isBelow(renewed.chain(), trusted())) {
                throw new SecurityRefusal(
                        "HYP-SEC-036",
                        "the new certificate was issued by an authority that "
                                + folder.resolve(MemberCredentials.ROOTS_FILE)
                                + " no longer trusts, so the former certificate stays; renew it at a server of a"
                                + " trusted authority");
            }
            writePair(renewed, passphrase, random);
            return true;
        });
    }

    private void writePair(MemberCredentials fresh, Passphrase passphrase, SecureRandom random) {
        PemFiles.writeSecret(
                folder.resolve(MemberCredentials.KEY_FILE),
                passphrase.isNone() ? PemKeys.text(fresh.key()) : PemKeys.text(fresh.key(), passphrase, random));
        PemFiles.write(folder.resolve(MemberCredentials.CERTIFICATE_FILE), Pem.text(fresh.chain()));
    }

    /// The authorities that the member trusts.
    ///
    /// @return those in `ca.pem`; none if there is no such file
    /// @throws SecurityRefusal if the file is malformed
    public List<X509Certificate> trusted() {
        Path file = folder.resolve(MemberCredentials.ROOTS_FILE);
        return Files.exists(file) ? Pem.certificates(file) : List.of();
    }

    /// The revocation lists that the member has.
    ///
    /// @return those in `crl.pem`; none if there is no such file
    /// @throws SecurityRefusal if the file is malformed
    public List<X509CRL> revocations() {
        Path file = folder.resolve(MemberCredentials.REVOCATIONS_FILE);
        return Files.exists(file) ? Pem.revocationLists(file) : List.of();
    }

    /// Trusts additional authorities.
    ///
    /// @param authorities their certificates
    /// @param lists their revocation lists
    /// @throws SecurityRefusal as [#put]
    public void trust(Collection<X509Certificate> authorities, List<X509CRL> lists) {
        trust(authorities, lists, List.of());
    }

    /// Trusts additional authorities, with lists that an intermediate authority may have signed.
    ///
    /// @param authorities their certificates
    /// @param lists their revocation lists
    /// @param intermediates the certificates of the intermediate authorities
    /// @throws SecurityRefusal as [#put]
    public void trust(
            Collection<X509Certificate> authorities, List<X509CRL> lists, List<X509Certificate> intermediates) {
        PemFiles.createFolder(folder);
        holding(() -> {
            addTrust(authorities, lists, intermediates);
            return true;
        });
    }

    private void addTrust(
            Collection<X509Certificate> authorities, List<X509CRL> lists, List<X509Certificate> intermediates) {
        List<X509Certificate> before = trusted();
        Set<X509Certificate> all = new LinkedHashSet<>(before);
        all.addAll(authorities);
        List<X509Certificate> issuers = new ArrayList<>(all);
        issuers.addAll(intermediates);
        addLists(lists, issuers); // first, so that no revoked peer is admitted meanwhile
        if (all.size() > before.size()) {
            PemFiles.write(folder.resolve(MemberCredentials.ROOTS_FILE), Pem.text(List.copyOf(all)));
        }
    }

    /// Stops trusting an authority and removes its revocation list.
    ///
    /// @param authority its certificate
    /// @return whether it was trusted
    /// @throws SecurityRefusal `HYP-SEC-015` if that authority issued the member's own certificate, or if no
    ///     other one is trusted; otherwise as [#put]
    public boolean distrust(X509Certificate authority) {
        return holding(() -> {
            List<X509Certificate> left = new ArrayList<>(trusted());
            if (!left.remove(authority)) {
                return false;
            }
            Path certificate = folder.resolve(MemberCredentials.CERTIFICATE_FILE);
            if (left.isEmpty() || (Files.exists(certificate) && !isBelow(Pem.certificates(certificate), left))) {
                throw new SecurityRefusal(
                        "HYP-SEC-015",
                        "the certificate in " + folder + " was issued by the authority to be removed, so peers would"
                                + " refuse it; first replace it with a certificate of another authority");
            }
            PemFiles.write(folder.resolve(MemberCredentials.ROOTS_FILE), Pem.text(left));
            List<X509CRL> lists = revocations();
            List<X509CRL> others = lists.stream()
                    .filter(list -> !RevocationLists.isOf(list, authority))
                    .toList();
            if (!others.isEmpty() && others.size() < lists.size()) {
                writeLists(others);
            }
            return true;
        });
    }

    @SuppressWarnings("JavaUtilDate") // X509Certificate gives no other
    private static boolean isBelow(List<X509Certificate> chain, List<X509Certificate> roots) {
        try {
            Chains.verify(chain, roots, chain.getFirst().getNotAfter().toInstant());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /// Adds new revocation lists.
    ///
    /// @param lists lists of any authorities; a list replaces an older one of the same authority
    /// @param intermediates authorities that may have signed them, in addition to the trusted ones
    /// @return whether anything changed
    /// @throws SecurityRefusal as [#put]
    public boolean learn(List<X509CRL> lists, Collection<X509Certificate> intermediates) {
        return holding(() -> {
            List<X509Certificate> issuers = new ArrayList<>(trusted());
            issuers.addAll(intermediates);
            return addLists(lists, issuers);
        });
    }

    private boolean addLists(List<X509CRL> lists, List<X509Certificate> issuers) {
        List<X509CRL> before = revocations();
        List<X509CRL> merged = RevocationLists.merged(before, lists, issuers);
        if (merged.equals(before)) {
            return false;
        }
        writeLists(merged);
        return true;
    }

    private void writeLists(List<X509CRL> lists) {
        PemFiles.write(
                folder.resolve(MemberCredentials.REVOCATIONS_FILE),
                lists.stream().map(Pem::text).collect(Collectors.joining()));
    }

    /// The server that last certified the member.
    ///
    /// @return its address, if the folder contains one
    public Optional<String> server() {
        Path file = folder.resolve(Enrolment.SERVER_FILE);
        return Files.exists(file)
                ? Optional.of(new String(TextFiles.utf8(PemFiles.read(file)), StandardCharsets.UTF_8).strip())
                : Optional.empty();
    }

    /// Saves the address of the server that certified the member, for the next renewal.
    ///
    /// @param address the address of the authority's server
    /// @throws SecurityRefusal `HYP-SEC-021` if it cannot be written
    public void remember(String address) {
        if (!server().equals(Optional.of(address))) {
            PemFiles.write(folder.resolve(Enrolment.SERVER_FILE), address + "\n");
        }
    }

    private <R> R holding(FileMutex.Action<R> action) {
        try {
            return new FileMutex(folder.resolve(LOCK_FILE)).holding(action);
        } catch (IOException e) {
            throw new SecurityRefusal(
                    "HYP-SEC-021",
                    "the folder " + folder + " cannot be changed ("
                            + e.getClass().getSimpleName() + "); check that it exists, and its owner and mode",
                    e);
        }
    }
}
