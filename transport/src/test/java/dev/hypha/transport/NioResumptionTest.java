package dev.hypha.transport;

import org.junit.jupiter.api.Tag;

@Tag("large")
class NioResumptionTest extends ResumptionContract {
    @Override
    TransportOptions.Builder options() {
        return super.options().io(TransportOptions.Io.NIO);
    }
}
