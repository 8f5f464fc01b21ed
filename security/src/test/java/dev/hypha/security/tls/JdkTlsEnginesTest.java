package dev.hypha.security.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class JdkTlsEnginesTest {
    @Test
    void onlyAJvmWithoutItsSecondCompilerPrefersChaCha() {
        List<String> usual = JdkTlsEngines.suitesFor("mixed mode, sharing");
        List<String> quick = JdkTlsEngines.suitesFor("mixed mode, emulated-client, sharing");
        assertEquals("TLS_AES_128_GCM_SHA256", usual.getFirst());
        assertEquals("TLS_CHACHA20_POLY1305_SHA256", quick.getFirst());
        assertEquals(Set.copyOf(usual), Set.copyOf(quick));
    }
}
