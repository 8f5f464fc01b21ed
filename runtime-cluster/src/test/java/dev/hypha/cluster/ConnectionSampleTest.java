package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.NodeId;
import dev.hypha.cluster.ConnectionSample.ConnectionRow;
import dev.hypha.core.ConnectionInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConnectionSampleTest {
    private static final NodeId A = new NodeId("a");

    private static ConnectionInfo connection(long id, boolean interrupted, long sent) {
        return new ConnectionInfo(new NodeId("peer"), id, true, interrupted, Optional.empty(), sent, 3 * sent, 0);
    }

    @Test
    void ratesCompareEachConnectionWithItselfAndInterruptedOnesComeFirst() {
        ConnectionSample before = new ConnectionSample(Map.of(A, List.of(connection(1, false, 1_000))), 0);
        ConnectionSample now = new ConnectionSample(
                Map.of(
                        A,
                        List.of(connection(1, false, 1_200), connection(2, true, 50)),
                        new NodeId("was-silent"),
                        List.of(connection(1, false, 9_000))),
                2_000_000_000);

        List<ConnectionRow> rows = now.since(before);

        assertEquals(
                List.of(25.0, 100.0, 0.0),
                rows.stream().map(ConnectionRow::bytesSentPerSecond).toList());
        assertEquals(300, rows.get(1).bytesReceivedPerSecond());
    }
}
