package dev.hypha.security.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hypha.spi.internal.AtomicFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;

/// The keys and signatures of units and ledgers. Public keys and signatures are texts in Base64.
public final class Ed25519 {
    private static final String ALGORITHM = "Ed25519";
    private static final String BEGIN = "-----BEGIN PRIVATE KEY-----";
    private static final String END = "-----END PRIVATE KEY-----";
    private static final int FILE_BYTES_MAX = 1 << 14;

    private Ed25519() {}

    /// Makes a new pair of keys.
    public static KeyPair generate() {
        return generate(new SecureRandom());
    }

    /// Makes the pair of keys that follows from some random bytes.
    public static KeyPair generate(SecureRandom seeds) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM, "SunEC");
            generator.initialize(NamedParameterSpec.ED25519, seeds);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK has no Ed25519", e);
        }
    }

    /// Derives the public key, unless the private one is of another kind.
    public static Optional<KeyPair> pairOf(PrivateKey key) {
        if (!(key instanceof EdECPrivateKey edwards)
                || !edwards.getParams().getName().equals(ALGORITHM)) {
            return Optional.empty();
        }
        // The JDK derives a public key only when it generates a pair.
        return edwards.getBytes()
                .map(seed -> generate(new SecureRandom() {
                    private static final long serialVersionUID = 1;

                    @Override
                    public void nextBytes(byte[] bytes) {
                        System.arraycopy(seed, 0, bytes, 0, bytes.length);
                    }
                }));
    }

    /// Reads a private key as PKCS #8 without a passphrase, in PEM or bare Base64. Empty if the file has no such key.
    public static Optional<KeyPair> read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            // Without zeros, UTF-16 and UTF-32 are ASCII here.
            String encoded = new String(in.readNBytes(FILE_BYTES_MAX), ISO_8859_1)
                    .replace("\0", "")
                    .replaceFirst("(?s)^.*?" + BEGIN + "(.*?)" + END + ".*", "$1")
                    .replaceAll("-----[A-Z ]+-----", "");
            return pairOf(KeyFactory.getInstance(ALGORITHM, "SunEC")
                    .generatePrivate(
                            new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(encoded))));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return Optional.empty(); // the cause could quote the key
        }
    }

    /// Writes a private key as PEM to a new file that only its owner can read.
    public static void write(Path file, PrivateKey key) throws IOException {
        AtomicFiles.createSecret(file, BEGIN + "\n" + base64(key.getEncoded()) + "\n" + END + "\n");
    }

    /// The text of a public key.
    public static String text(PublicKey key) {
        return base64(key.getEncoded());
    }

    /// Reads a public key. It accepts only what [#text] gives, so that one key has one text.
    public static Optional<PublicKey> parse(String text) {
        try {
            PublicKey key = KeyFactory.getInstance(ALGORITHM)
                    .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(text)));
            Signature.getInstance(ALGORITHM).initVerify(key); // only this looks for the point on the curve
            return Optional.of(key).filter(_ -> text(key).equals(text));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// Returns the signature of some bytes.
    public static String sign(PrivateKey key, byte[] content) {
        try {
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initSign(key);
            signature.update(content);
            return base64(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK cannot sign with Ed25519", e);
        }
    }

    /// Whether a text is the key's signature of some bytes.
    public static boolean verify(PublicKey key, byte[] content, String signed) {
        try {
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initVerify(key);
            signature.update(content);
            return signature.verify(Base64.getDecoder().decode(signed));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return false;
        }
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
