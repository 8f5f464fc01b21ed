package dev.hypha.cli.internal.cert;

import dev.hypha.cli.internal.support.Lifetime;
import dev.hypha.security.SpiffeId;
import dev.hypha.security.authority.CertificateSpec;
import dev.hypha.security.authority.Serials;
import dev.hypha.security.join.MemberCredentials;
import dev.hypha.security.join.MemberFolder;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.cert.X509Certificate;

/// Prints what was issued, and where the files are.
public final class IssuedText {
    private IssuedText() {}

    public static void print(PrintWriter out, CertificateSpec spec, X509Certificate certificate) {
        out.println("Issued a certificate for " + spec.id() + ", until "
                + Lifetime.text(certificate.getNotAfter().toInstant()) + " (" + Lifetime.text(spec.lifetime())
                + "), serial " + Serials.text(certificate.getSerialNumber()) + ".");
    }

    /// Prints the other authorities that a member trusts. After an authority was replaced, somebody must remove the
    /// previous one.
    public static void printTrust(PrintWriter out, Path folder, X509Certificate own) {
        MemberFolder.at(folder).trusted().stream()
                .filter(root -> !root.equals(own))
                .forEach(root -> out.println("It still trusts another authority too: "
                        + TrustCommand.described(root)
                        + ". When no member needs that one any more, run: hypha cert trust " + folder
                        + " --drop AUTHORITY"));
    }

    public static void printFiles(PrintWriter out, Path folder, SpiffeId id) {
        out.println("  " + folder.resolve(MemberCredentials.KEY_FILE) + "   its private key: keep it secret");
        out.println("  " + folder.resolve(MemberCredentials.CERTIFICATE_FILE) + "  its certificate");
        out.println("  " + folder.resolve(MemberCredentials.ROOTS_FILE) + "    the authority that it trusts");
        out.println("  " + folder.resolve(MemberCredentials.REVOCATIONS_FILE) + "   the revoked certificates");
        if (id.role() == SpiffeId.Role.NODE) {
            out.println("To run the node on this machine: hypha node --listen tcp://127.0.0.1:7101" + " --directory "
                    + folder + " --policy policy.yaml");
            out.println("Without a policy it allows nothing; 'hypha policy starter' prints a first one.");
        }
    }
}
