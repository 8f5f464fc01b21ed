package dev.hypha.core.internal.inspection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.NodeId;
import dev.hypha.spi.NodeReadings.PeerReadings;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Hello;
import dev.hypha.transport.PeerInfo;
import dev.hypha.transport.internal.ManagedConnection;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PeerTotalsTest {
    private final PeerTotals totals = new PeerTotals();

    /// A connection to a worker that has sent 10 bytes.
    private static Connection to(String worker) {
        Hello hello = new Hello("test", new NodeId(worker), 1, 1, true, Map.of(), List.of(), 0);
        return (Connection) Proxy.newProxyInstance(
                Connection.class.getClassLoader(),
                new Class<?>[] {Connection.class, ManagedConnection.class},
                (self, method, _) -> switch (method.getName()) {
                    case "peer" -> new PeerInfo(hello, null, Map.of(), 1, 0, "");
                    case "counts" -> new ManagedConnection.Counts(0, 10, 0, 0, false);
                    case "hashCode" -> System.identityHashCode(self);
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private Map<String, Long> sent(long minute, Connection... open) {
        return totals.read(List.of(open), TimeUnit.MINUTES.toNanos(minute)).stream()
                .collect(Collectors.toMap(PeerReadings::peer, PeerReadings::bytesSent));
    }

    @Test
    void aConnectionThatClosesDuringAReadingCountsOnce() {
        Connection first = to("a");
        totals.closed(first, 0);
        assertEquals(Map.of("a", 10L), sent(0, first));
        assertEquals(Map.of("a", 20L), sent(1, to("a")));
    }

    @Test
    void workersBeyondTheLimitShareASumUntilOthersAreForgotten() {
        for (int i = 0; i < 103; i++) {
            totals.closed(to("w" + i), 0);
        }
        assertEquals(101, sent(9).size());
        assertEquals(Map.of("w0", 20L, "_other", 30L), sent(11, to("w0")));
        assertEquals(10, sent(12, to("new")).get("new"));
    }
}
