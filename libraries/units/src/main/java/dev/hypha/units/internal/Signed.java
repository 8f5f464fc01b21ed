package dev.hypha.units.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.security.internal.Ed25519;
import dev.hypha.spi.UnitNames;
import dev.hypha.units.UnitException;
import java.util.Set;
import java.util.function.Function;

/// A [UnitState] as it is sent and stored.
///
/// @param state its JSON, which is read only after the signature is checked
/// @param key the public key of the signer
/// @param signature in Base64
public record Signed(String state, String key, String signature) {
    /// A signature for another purpose never fits.
    private static final String PURPOSE = "hypha unit state\n";

    /// Signs the JSON of a state.
    public static Signed of(String state, String key, Function<byte[], String> signing) {
        return new Signed(state, key, signing.apply((PURPOSE + state).getBytes(UTF_8)));
    }

    /// @throws UnitException unless one of the keys has signed it for this cluster
    UnitState verify(Set<String> trusted, String cluster) {
        if (key == null || !key.matches(UnitsLibrary.PUBLIC_KEY) || state == null || signature == null) {
            throw new UnitException("HYP-UNIT-004 the change is not signed; make it with 'hypha unit'");
        } else if (!trusted.contains(key)) {
            throw new UnitException("HYP-UNIT-004 the key " + key + " is not trusted; sign with another key, or add"
                    + " this one to units.trusted-keys and restart the worker");
        } else if (!isIntact()) {
            throw new UnitException("HYP-UNIT-004 the change differs from what was signed; make it again");
        }
        UnitState read = Json.read(state, UnitState.class);
        if (!read.cluster().equals(cluster)) {
            throw new UnitException("HYP-UNIT-004 " + read.name() + " was signed for the cluster " + read.cluster()
                    + ", not " + cluster + "; deploy it here");
        }
        // The name becomes that of a file, and the versions go into frames.
        if (!UnitNames.isValid(read.name())
                || UnitNames.isPinned(read.name())
                || !read.versions().stream()
                        .map(UnitState.Version::version)
                        .allMatch(each -> UnitNames.isValid(each) && each.startsWith(read.name() + ":"))) {
            throw new UnitException("HYP-UNIT-009 the change has an invalid name; make it with 'hypha unit'");
        }
        return read;
    }

    private boolean isIntact() {
        return Ed25519.parse(key)
                .filter(signer -> Ed25519.verify(signer, (PURPOSE + state).getBytes(UTF_8), signature))
                .isPresent();
    }
}
