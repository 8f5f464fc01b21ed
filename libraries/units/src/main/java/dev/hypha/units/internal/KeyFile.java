package dev.hypha.units.internal;

import dev.hypha.security.internal.Ed25519;
import dev.hypha.spi.FileTrouble;
import dev.hypha.units.UnitException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;

/// The file of a key for deploying.
public final class KeyFile {
    private KeyFile() {}

    /// Reads it, or throws a [UnitException].
    public static KeyPair read(Path file) {
        try {
            return Ed25519.read(file)
                    .orElseThrow(
                            () -> new UnitException(
                                    "HYP-UNIT-009 " + file
                                            + " is no private key of Ed25519 in PEM without a passphrase; 'hypha unit keygen' makes one"));
        } catch (IOException e) {
            throw new UnitException("HYP-UNIT-009 the key " + file + " cannot be read: " + FileTrouble.of(e)
                    + "; 'hypha unit keygen' makes one");
        }
    }
}
