package dev.hypha.transport;

import dev.hypha.security.SecurityProvider;
import org.junit.jupiter.api.Tag;

@Tag("large")
class TlsResumptionTest extends ResumptionContract {
    private final BoringSslTest tls = new BoringSslTest();

    @Override
    SecurityProvider security(TestPeer peer) {
        return tls.security(peer);
    }

    @Override
    TransportException.Code wrongCluster() {
        return tls.wrongCluster();
    }
}
