package dev.hypha.cli.internal.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hypha.NodeId;
import dev.hypha.cli.LiveCluster;
import dev.hypha.cluster.ConnectionSample;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class TopConnectionsTest {
    private static final String POLICY = """
            rules:
              - {name: read, effect: allow, principals: ["*"], permissions: [read-state]}
            """;

    private static String top(LiveCluster cluster, String option) {
        LiveCluster.Said said = cluster.as("reader", "top", "--once", "--every", "1ms", option);
        assertEquals(0, said.code(), said::toString);
        return said.out();
    }

    @Test
    void aReaderSeesAllConnectionsOnRequest(@TempDir Path folder) throws Exception {
        try (LiveCluster cluster = new LiveCluster(folder, POLICY)) {
            cluster.node("a");
            cluster.issueClient("reader");

            List<?> json =
                    (List<?>) JSON.std.mapFrom(top(cluster, "--output=json")).get("connections");
            String table = top(cluster, "--connections");

            assertTrue(((Number) ((Map<?, ?>) json.getFirst()).get("bytesSentPerSecond")).doubleValue() > 0);
            assertTrue(table.matches("(?s).*\\na +reader\\S* +accepted +connected .*"), table);
            assertFalse(top(cluster, "--strict").contains("PEER"));
        }
    }

    private static ConnectionSample.ConnectionRow row(String peer, boolean interrupted, int resumptions) {
        return new ConnectionSample.ConnectionRow(
                new NodeId("a"),
                new NodeId(peer),
                true,
                interrupted,
                Optional.of(0.0004),
                3 << 20,
                512,
                0,
                0,
                resumptions);
    }

    @Test
    void connectionsWithABreakAreAlwaysShown() {
        StringWriter text = new StringWriter();
        new ConnectionTable(List.of(row("b", true, 0), row("c", false, 2), row("d", false, 0)))
                .print(new PrintWriter(text), false);

        assertEquals(
                List.of(
                        "a b dialled interrupted 0.4ms 3.0 MiB/s 0.5 KiB/s 0",
                        "a c dialled connected 0.4ms 3.0 MiB/s 0.5 KiB/s 2",
                        "and 1 more; --connections shows all"),
                text.toString().replaceAll(" +", " ").lines().skip(2).toList());
    }
}
