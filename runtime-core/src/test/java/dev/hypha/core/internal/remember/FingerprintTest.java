package dev.hypha.core.internal.remember;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;

class FingerprintTest {
    @Test
    void theChangesSinceAStoredOneAreNamed() {
        Fingerprint stored =
                Fingerprint.read(Fingerprint.of(Map.of("Shop.bill", 1L, "Shop.old", 2L, "setting tax", -3L))
                        .write());
        assertEquals(
                "setting tax, Shop.added (new), Shop.old (gone)",
                Fingerprint.of(Map.of("Shop.bill", 1L, "Shop.added", 2L, "setting tax", 4L))
                        .changesSince(stored));
    }
}
