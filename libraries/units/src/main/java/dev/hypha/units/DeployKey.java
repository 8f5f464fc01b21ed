package dev.hypha.units;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hypha.spi.FileTrouble;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;

/// An Ed25519 key that signs changes to units. Whoever has it can run any code on the nodes that trust it.
public final class DeployKey {
    private static final String ALGORITHM = "Ed25519";
    private static final String BEGIN = "-----BEGIN PRIVATE KEY-----";
    private static final String END = "-----END PRIVATE KEY-----";
    private static final int FILE_BYTES_MAX = 1 << 14;

    private final KeyPair pair;

    private DeployKey(KeyPair pair) {
        this.pair = pair;
    }

    /// Makes a new key.
    ///
    /// @return a key that is only in memory
    public static DeployKey generate() {
        return from(new SecureRandom());
    }

    private static DeployKey from(SecureRandom seeds) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM, "SunEC");
            generator.initialize(NamedParameterSpec.ED25519, seeds);
            return new DeployKey(generator.generateKeyPair());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK has no Ed25519", e);
        }
    }

    /// Uses an existing key.
    ///
    /// @param key a private key of Ed25519
    /// @return the key for deployments
    public static DeployKey of(PrivateKey key) {
        if (!(key instanceof EdECPrivateKey edwards)
                || !edwards.getParams().getName().equals(ALGORITHM)) {
            throw new UnitException("HYP-UNIT-009 a key for deploying is of Ed25519, was " + key.getAlgorithm());
        }
        byte[] seed = edwards.getBytes().orElseThrow();
        // The JDK derives a public key only when it generates a pair.
        return from(new SecureRandom() {
            private static final long serialVersionUID = 1;

            @Override
            public void nextBytes(byte[] bytes) {
                System.arraycopy(seed, 0, bytes, 0, bytes.length);
            }
        });
    }

    /// Reads a file of [#write], or of `openssl genpkey -algorithm ed25519`.
    ///
    /// @param file PKCS #8 in PEM, without a passphrase
    /// @return the key
    /// @throws UnitException if the file cannot be read, or has no such key
    public static DeployKey read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            // Without zeros, UTF-16 and UTF-32 are ASCII here.
            String text = new String(in.readNBytes(FILE_BYTES_MAX), ISO_8859_1).replace("\0", "");
            int begin = text.indexOf(BEGIN);
            int end = text.indexOf(END);
            if (begin >= 0 && end > begin) {
                byte[] encoded = Base64.getMimeDecoder().decode(text.substring(begin + BEGIN.length(), end));
                return of(KeyFactory.getInstance(ALGORITHM).generatePrivate(new PKCS8EncodedKeySpec(encoded)));
            }
        } catch (IOException e) {
            throw new UnitException("HYP-UNIT-009 the key " + file + " cannot be read: " + FileTrouble.of(e)
                    + "; 'hypha unit keygen' makes one");
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            // It is a key of another kind, or damaged.
        }
        throw new UnitException("HYP-UNIT-009 " + file + " is no private key of Ed25519 in PEM without a passphrase;"
                + " 'hypha unit keygen' makes one");
    }

    /// Writes the key to a new file that only its owner can read.
    ///
    /// @param file must not exist
    /// @throws UnitException if it exists, or cannot be written
    public void write(Path file) {
        try {
            if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.createFile(
                        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            } else {
                Files.createFile(file);
            }
            String encoded =
                    Base64.getEncoder().encodeToString(pair.getPrivate().getEncoded());
            Files.writeString(file, BEGIN + "\n" + encoded + "\n" + END + "\n");
        } catch (FileAlreadyExistsException e) {
            throw new UnitException("HYP-UNIT-009 " + file + " exists, and a key is never replaced; name another file");
        } catch (IOException e) {
            throw new UnitException("HYP-UNIT-009 " + file + " cannot be written: " + FileTrouble.of(e));
        }
    }

    /// The public key, for `units.trusted-keys`.
    ///
    /// @return one line, which is no secret
    public String publicKey() {
        return Base64.getEncoder().encodeToString(pair.getPublic().getEncoded());
    }

    byte[] sign(byte[] content) {
        try {
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initSign(pair.getPrivate());
            signature.update(content);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK cannot sign with Ed25519", e);
        }
    }

    @Override
    public String toString() {
        return "the key " + publicKey();
    }
}
