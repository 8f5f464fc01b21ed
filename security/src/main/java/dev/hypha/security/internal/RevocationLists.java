package dev.hypha.security.internal;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Handles the revocation lists of several authorities that are in one file.
public final class RevocationLists {
    /// The extension with the number of a list (RFC 5280, section 5.2.3).
    private static final String OID_NUMBER = "2.5.29.20";

    /// The extension that identifies the key which has signed a list (RFC 5280, section 5.2.1).
    private static final String OID_KEY = "2.5.29.35";

    /// Two lists may have been issued in the same second; then the number decides.
    private static final Comparator<X509CRL> BY_AGE =
            Comparator.comparing(RevocationLists::issuedAt).thenComparing(RevocationLists::number);

    private RevocationLists() {}

    /// Whether an authority has signed a list. Comparing names is not enough: two authorities may have the same
    /// name while one replaces the other.
    ///
    /// @param list the list
    /// @param issuer the authority's certificate
    /// @return true if it was signed with the key of this certificate
    public static boolean isOf(X509CRL list, X509Certificate issuer) {
        if (!list.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
            return false;
        }
        try {
            list.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /// Adds lists to the known ones. Each replaces only an older list of the same authority, so revocations of
    /// other authorities remain in force.
    ///
    /// @param known the lists so far
    /// @param fresh the lists to add; those that none of the authorities has signed are ignored
    /// @param authorities the authorities whose lists are kept
    /// @return the resulting lists
    public static List<X509CRL> merged(
            List<X509CRL> known, List<X509CRL> fresh, Collection<X509Certificate> authorities) {
        List<X509CRL> merged = new ArrayList<>(known);
        for (X509CRL each : fresh) {
            Optional<X509Certificate> issuer =
                    authorities.stream().filter(one -> isOf(each, one)).findFirst();
            if (issuer.isEmpty()) {
                continue;
            }
            List<X509CRL> former =
                    merged.stream().filter(one -> isOf(one, issuer.get())).toList();
            if (!former.contains(each) && former.stream().allMatch(one -> BY_AGE.compare(one, each) <= 0)) {
                merged.removeAll(former);
                merged.add(each);
            }
        }
        return List.copyOf(merged);
    }

    /// Finds the lists whose revocations would be lost because older lists of the same authority replace them.
    ///
    /// @param known the lists so far
    /// @param next the lists that replace them; an authority that has none here was removed on purpose
    /// @param authorities identify the signer of lists that do not name its key
    /// @return some of `known`
    public static List<X509CRL> rolledBack(
            List<X509CRL> known, List<X509CRL> next, Collection<X509Certificate> authorities) {
        return known.stream()
                .filter(list -> isRolledBack(
                        list,
                        next.stream()
                                .filter(each -> haveOneSigner(list, each, authorities))
                                .toList()))
                .toList();
    }

    private static boolean isRolledBack(X509CRL list, List<X509CRL> successors) {
        return !successors.isEmpty()
                && successors.stream().allMatch(each -> BY_AGE.compare(each, list) < 0)
                && list.getRevokedCertificates() != null
                && list.getRevokedCertificates().stream()
                        .anyMatch(entry -> successors.stream()
                                .allMatch(each -> each.getRevokedCertificate(entry.getSerialNumber()) == null));
    }

    /// A node may not have the certificate of an intermediate authority, so the id of the key counts too.
    private static boolean haveOneSigner(X509CRL one, X509CRL other, Collection<X509Certificate> authorities) {
        byte[] key = one.getExtensionValue(OID_KEY);
        return one.getIssuerX500Principal().equals(other.getIssuerX500Principal())
                && ((key != null && Arrays.equals(key, other.getExtensionValue(OID_KEY)))
                        || authorities.stream().anyMatch(each -> isOf(one, each) && isOf(other, each)));
    }

    /// The number of a list.
    ///
    /// @param list the list
    /// @return the number, or 0 if the list contains none
    public static BigInteger number(X509CRL list) {
        byte[] extension = list.getExtensionValue(OID_NUMBER);
        if (extension == null) {
            return BigInteger.ZERO;
        }
        try {
            byte[] number = new DerReader(extension).content(Der.OCTET_STRING);
            return new BigInteger(new DerReader(number).content(Der.INTEGER));
        } catch (IllegalArgumentException | ArithmeticException e) {
            return BigInteger.ZERO;
        }
    }

    @SuppressWarnings("JavaUtilDate") // X509CRL gives no other
    private static Instant issuedAt(X509CRL list) {
        return list.getThisUpdate().toInstant();
    }
}
