package dev.hypha.security.join;

import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.SpiffeId;
import dev.hypha.security.pem.PemFiles;
import dev.hypha.spi.internal.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/// A token with which its holder can fetch one certificate, once. It contains a secret, the fingerprint of the
/// authority that issues the certificate, and the identity in the certificate. Everyone who has its text can use it,
/// so treat it like a password. [#text] returns that text; [#toString] does not contain it.
///
/// The fingerprint is the SHA-256 of the root certificate's public key (`SubjectPublicKeyInfo`), as in HTTP public
/// key pinning (RFC 7469). With it, the holder can authenticate the server without any other information.
public final class JoinToken {
    private static final String PREFIX = "hypha-join-1.";
    /// White space, including non-breaking and invisible characters.
    private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Z}\u200B\uFEFF]+");

    private static final int SECRET_BYTES = 32;
    private static final int HASH_BYTES = 32;
    private static final int CHECK_BYTES = 4;
    private static final int TEXT_LENGTH_MAX = 1024;

    private final SpiffeId id;
    private final Optional<String> server;
    private final byte[] fingerprint;
    private final byte[] secret;

    /// Creates a token.
    ///
    /// @param id the identity in the certificate
    /// @param server the address of the server, as `host:port`; empty if the holder gets it in another way
    /// @param fingerprint the fingerprint of the root, as returned by [#fingerprint]
    /// @param secret 32 random bytes
    public JoinToken(SpiffeId id, Optional<String> server, byte[] fingerprint, byte[] secret) {
        if (fingerprint.length != HASH_BYTES || secret.length != SECRET_BYTES) {
            throw new IllegalArgumentException("fingerprint and secret have 32 bytes each");
        }
        this.id = id;
        this.server = server;
        this.fingerprint = fingerprint.clone();
        this.secret = secret.clone();
    }

    /// Parses a token.
    ///
    /// @param text the result of [#text]; spaces and line breaks are ignored, because mail programs insert them
    ///     into long words
    /// @return the token
    /// @throws SecurityRefusal `HYP-SEC-031` if it is not a token, or was cut off or changed
    public static JoinToken parse(String text) {
        String stripped = BLANKS.matcher(text).replaceAll("");
        if (!stripped.startsWith(PREFIX) || stripped.length() > TEXT_LENGTH_MAX) {
            throw malformed("it does not begin with " + PREFIX);
        }
        try {
            byte[] all = Base64.getUrlDecoder().decode(stripped.substring(PREFIX.length()));
            int length = all.length - CHECK_BYTES;
            byte[] content = Arrays.copyOf(all, Math.max(0, length));
            if (length <= 0 || !Arrays.equals(check(content), Arrays.copyOfRange(all, length, all.length))) {
                throw malformed("it was cut off or changed");
            }
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(content));
            byte[] fingerprint = in.readNBytes(HASH_BYTES);
            byte[] secret = in.readNBytes(SECRET_BYTES);
            SpiffeId id = SpiffeId.parse(in.readUTF());
            String server = in.readUTF();
            if (in.available() > 0) {
                throw malformed("it is too long");
            }
            return new JoinToken(id, server.isEmpty() ? Optional.empty() : Optional.of(server), fingerprint, secret);
        } catch (IOException | IllegalArgumentException e) { // without e, which may contain a part of the secret
            throw malformed("it was cut off or changed");
        }
    }

    /// Reads a token from a file that others cannot read.
    ///
    /// @param file a file that contains only the token
    /// @return the token
    /// @throws SecurityRefusal as [#parse], and `HYP-SEC-021` or `-022` if the file cannot be read, or is open to
    ///     others
    public static JoinToken read(Path file) {
        return parse(new String(TextFiles.utf8(PemFiles.readSecret(file)), StandardCharsets.UTF_8));
    }

    private static SecurityRefusal malformed(String why) {
        return new SecurityRefusal(
                "HYP-SEC-031",
                "this is not a join token: " + why + "; copy it again completely, or create one with 'hypha ca token"
                        + " NAME'");
    }

    /// The token as one word without characters that are special in a shell. Everyone who sees it can use it.
    ///
    /// @return as [#parse] reads it
    public String text() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.write(fingerprint);
            out.write(secret);
            out.writeUTF(id.uri());
            out.writeUTF(server.orElse(""));
            out.write(check(bytes.toByteArray()));
        } catch (IOException e) {
            throw new IllegalStateException("memory cannot be written", e);
        }
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toByteArray());
    }

    /// The identity in the certificate.
    ///
    /// @return the identity
    public SpiffeId id() {
        return id;
    }

    /// The address of the server that issues the certificate.
    ///
    /// @return the address as `host:port`, if the token contains it
    public Optional<String> server() {
        return server;
    }

    /// The secret, which must be sent only to the authority's server.
    ///
    /// @return the secret as text
    String secretText() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    }

    /// Whether a certificate belongs to the root that this token pins.
    ///
    /// @param certificate any
    /// @return true if it has the pinned public key
    public boolean pins(X509Certificate certificate) {
        return MessageDigest.isEqual(fingerprint, fingerprint(certificate));
    }

    /// The fingerprint of a root.
    ///
    /// @param certificate its certificate
    /// @return the SHA-256 of its public key
    public static byte[] fingerprint(X509Certificate certificate) {
        return sha256(certificate.getPublicKey().getEncoded());
    }

    /// The fingerprint of a root as text, which people can compare.
    ///
    /// @param certificate its certificate
    /// @return `sha256:` and 64 hexadecimal digits
    public static String fingerprintText(X509Certificate certificate) {
        return "sha256:" + HexFormat.of().formatHex(fingerprint(certificate));
    }

    /// The hash of a secret, which is all that an authority keeps of it.
    ///
    /// @param secret the secret
    /// @return its SHA-256; the secret cannot be found from it, because it is random
    public static byte[] hash(byte[] secret) {
        return sha256(secret);
    }

    private static byte[] check(byte[] content) {
        return Arrays.copyOf(sha256(content), CHECK_BYTES);
    }

    private static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /// The identity, without the secret.
    @Override
    public String toString() {
        return "a join token for " + id;
    }
}
