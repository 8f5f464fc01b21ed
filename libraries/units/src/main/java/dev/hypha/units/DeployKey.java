package dev.hypha.units;

import dev.hypha.security.internal.Ed25519;
import dev.hypha.spi.FileTrouble;
import dev.hypha.units.internal.KeyFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PrivateKey;

/// An Ed25519 key that signs changes to units. Whoever has it can run any code on the nodes that trust it.
public final class DeployKey {

    private final KeyPair pair;

    private DeployKey(KeyPair pair) {
        this.pair = pair;
    }

    /// Makes a new key.
    ///
    /// @return a key that is only in memory
    public static DeployKey generate() {
        return new DeployKey(Ed25519.generate());
    }

    /// Uses an existing key.
    ///
    /// @param key a private key of Ed25519
    /// @return the key for deployments
    public static DeployKey of(PrivateKey key) {
        return new DeployKey(Ed25519.pairOf(key)
                .orElseThrow(() -> new UnitException(
                        "HYP-UNIT-009 a key for deploying is of Ed25519, was " + key.getAlgorithm())));
    }

    /// Reads a file of [#write], or of `openssl genpkey -algorithm ed25519`.
    ///
    /// @param file PKCS #8 in PEM, without a passphrase
    /// @return the key
    /// @throws UnitException if the file cannot be read, or has no such key
    public static DeployKey read(Path file) {
        return new DeployKey(KeyFile.read(file));
    }

    /// Writes the key to a new file that only its owner can read.
    ///
    /// @param file must not exist
    /// @throws UnitException if it exists, or cannot be written
    public void write(Path file) {
        try {
            Ed25519.write(file, pair.getPrivate());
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
        return Ed25519.text(pair.getPublic());
    }

    String sign(byte[] content) {
        return Ed25519.sign(pair.getPrivate(), content);
    }

    @Override
    public String toString() {
        return "the key " + publicKey();
    }
}
