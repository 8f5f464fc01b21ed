package dev.hypha.alerts.internal.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.pem.Passphrase;
import dev.hypha.security.pem.Pem;
import dev.hypha.security.pem.PemKeys;
import dev.hypha.spi.internal.HttpClients;
import dev.hypha.spi.internal.SecretFiles;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/// The files with which a console proves itself to a receiver, and checks it.
///
/// @param tokenFile has a bearer token
/// @param trustFile has the authorities that replace those of the JDK
public record ReceiverAccess(
        Optional<Path> tokenFile,
        Optional<Login> login,
        Optional<Path> trustFile,
        Optional<ClientCertificate> certificate) {
    /// For basic authentication.
    public record Login(String username, Path passwordFile) {}

    /// Both files are in PEM.
    public record ClientCertificate(Path file, Path keyFile) {}

    /// Reads the value of the header `Authorization`.
    Optional<String> authorization() throws IOException {
        if (login.isPresent()) {
            String pair = login.get().username + ":" + password().orElse("");
            return Optional.of("Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8)));
        }
        return tokenFile.isEmpty()
                ? Optional.empty()
                : Optional.of("Bearer " + SecretFiles.token(tokenFile.get()).orElse(""));
    }

    private Optional<String> password() throws IOException {
        Path file = login.orElseThrow().passwordFile;
        try {
            return SecretFiles.password(file);
        } catch (CharacterCodingException _) {
            throw new FileSystemException(file.toString(), null, "a password-file must be in UTF-8");
        }
    }

    /// Reads the certificates. Without any, the JVM's own settings of TLS apply.
    public Optional<SSLContext> tls() throws SSLException {
        try {
            List<X509Certificate> roots = trustFile.isPresent() ? Pem.certificates(trustFile.get()) : List.of();
            if (certificate.isPresent()) {
                return Optional.of(HttpClients.tls(
                        roots,
                        PemKeys.read(certificate.get().keyFile, Passphrase.NONE),
                        Pem.certificates(certificate.get().file)));
            }
            return trustFile.isPresent() ? Optional.of(HttpClients.tls(roots)) : Optional.empty();
        } catch (GeneralSecurityException | IOException | SecurityRefusal e) {
            throw new SSLException(e.getMessage(), e);
        }
    }
}
