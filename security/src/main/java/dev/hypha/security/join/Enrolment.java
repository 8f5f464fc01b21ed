package dev.hypha.security.join;

import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.pem.Passphrase;
import dev.hypha.security.tls.CredentialFiles;
import dev.hypha.security.tls.CredentialPaths;
import dev.hypha.security.tls.CredentialSource;
import dev.hypha.spi.internal.NodeLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;

/// Defines how a node gets its certificate automatically. The certificate is kept in a folder, in the form of
/// [MemberCredentials#write]. If there is none yet, it is fetched with a token; later it is renewed by the
/// authority's server.
///
/// A token is used once and ignored if there is a certificate, so a node can be restarted with the same
/// configuration.
///
/// @param folder the folder of the key, certificate, roots and revocation lists
/// @param token the token; empty if there is none, or it is in a file
/// @param tokenFile a file of mode 0600 with the token; it does not need to exist if there is a certificate
/// @param server the address of the authority's server, as `host:port`; empty if the token or the folder's
///     [#SERVER_FILE] contains it
/// @param passphraseFile a file with the passphrase of the key in the first line
/// @param renewing whether the certificate is renewed when two thirds of its lifetime are over
public record Enrolment(
        Path folder,
        Optional<JoinToken> token,
        Optional<Path> tokenFile,
        Optional<String> server,
        Optional<Path> passphraseFile,
        boolean renewing) {
    /// The file with the address of the server that last certified the member, for the next renewal.
    public static final String SERVER_FILE = "ca-server";

    private static final Logger LOG = NodeLog.of(Enrolment.class);

    /// The files that a node watches.
    ///
    /// @return the files of the folder; the revocation list does not need to exist
    public CredentialPaths paths() {
        Path revocations = folder.resolve(MemberCredentials.REVOCATIONS_FILE);
        return new CredentialPaths(
                folder.resolve(MemberCredentials.CERTIFICATE_FILE),
                folder.resolve(MemberCredentials.KEY_FILE),
                passphraseFile,
                folder.resolve(MemberCredentials.ROOTS_FILE),
                Files.exists(revocations) ? Optional.of(revocations) : Optional.empty());
    }

    /// Joins if there is no certificate yet, and reads the folder. Waits for the network for up to half a minute.
    ///
    /// @return the credentials, which are renewed as long as there is a listener
    /// @throws SecurityRefusal `HYP-SEC-037` if there is neither a certificate nor a token, or the server's
    ///     address is unknown; otherwise as [JoinClient#join], or if the files cannot be used
    public CredentialSource open() {
        Path certificate = folder.resolve(MemberCredentials.CERTIFICATE_FILE);
        if (Files.notExists(certificate)) {
            join(certificate);
        }
        CredentialPaths paths = paths();
        if (!renewing) {
            return CredentialFiles.open(paths);
        }
        server.or(() -> MemberFolder.at(folder).server()).ifPresentOrElse(JoinClient::checkServer, () -> {
            throw new SecurityRefusal(
                    "HYP-SEC-037",
                    "the certificate in " + folder + " must be renewed, but the server for that is unknown: set"
                            + " security.join.server to the address of 'hypha ca serve'");
        });
        return new RenewingSource(
                CredentialFiles.openBeforeLists(paths, folder.resolve(MemberCredentials.REVOCATIONS_FILE)),
                () -> new CertificateRenewer(folder, server, passphrase(), InstantSource.system(), new SecureRandom()));
    }

    private void join(Path certificate) {
        JoinToken read = token.or(this::tokenInFile)
                .orElseThrow(() -> new SecurityRefusal(
                        "HYP-SEC-037",
                        "there is no " + certificate + ", and no token to request it with: set"
                                + " security.join.token-file to a token of 'hypha ca token', or copy the files of"
                                + " 'hypha ca issue' to " + folder));
        String address = server.or(read::server)
                .orElseThrow(() -> new SecurityRefusal(
                        "HYP-SEC-037",
                        "the token for " + read.id() + " does not contain the address of the authority: set"
                                + " security.join.server to the address of 'hypha ca serve'"));
        MemberFolder.at(folder).prepare(); // first, so that no token is used up for files that cannot be written
        MemberCredentials joined;
        try {
            joined = JoinClient.create().join(read, address);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while joining", e);
        }
        MemberFolder.at(folder).remember(address);
        joined.write(folder, passphrase(), new SecureRandom());
        LOG.info(
                "joined as {}, with a certificate until {}",
                joined.id(),
                joined.chain().getFirst().getNotAfter().toInstant());
    }

    private Optional<JoinToken> tokenInFile() {
        return tokenFile.map(JoinToken::read);
    }

    private Passphrase passphrase() {
        return passphraseFile.map(Passphrase::read).orElse(Passphrase.NONE);
    }
}
