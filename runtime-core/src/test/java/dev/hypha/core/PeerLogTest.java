package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.core.internal.support.Quiet;
import dev.hypha.security.PlaintextSecurity;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.TransportOptions;
import dev.hypha.transport.Transports;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What a node logs about peers that it cannot reach.
@Timeout(120)
class PeerLogTest {
    private static final Duration WAIT = Duration.ofSeconds(60);

    private static Node node(String name) {
        return TestNodes.node(
                name,
                Transports.open(TransportOptions.DEFAULTS, PlaintextSecurity.loopbackOnly()),
                NodeOptions.DEFAULT);
    }

    private static String awaitLine(LogLines log, String text) throws InterruptedException {
        assertTrue(Quiet.await(WAIT, () -> !log.with(text).isEmpty()), text);
        return log.with(text).getFirst();
    }

    @Test
    void aNameThatAnotherNodeHasIsAWarning() throws InterruptedException {
        try (LogLines log = new LogLines();
                Node first = node("twin");
                Node second = node("twin")) {
            Endpoint there = first.listen(new Endpoint.Memory("twin"));
            second.peers().add(there);
            String line = awaitLine(log, "node twin cannot reach " + there);
            assertTrue(line.startsWith("WARNING "), line);
            assertTrue(line.contains("both nodes are named twin"), line);
        }
    }

    @Test
    void aNodeThatIsNotThereYetIsNoWarning() throws InterruptedException {
        try (LogLines log = new LogLines();
                Node early = node("early")) {
            early.peers().add(new Endpoint.Memory("late"));
            String line = awaitLine(log, "node early cannot reach ");
            assertTrue(line.startsWith("INFO "), line);
        }
    }

    @Test
    void aNodeThatListsItselfSkipsItselfSilently() throws InterruptedException {
        try (LogLines log = new LogLines();
                Node node = node("narcissus")) {
            Endpoint own = node.listen(new Endpoint.Memory("pond"));
            node.peers().add(own);
            assertTrue(Quiet.await(WAIT, () -> node.peers().disconnected().isEmpty()));
            assertEquals(List.of(), log.with("narcissus"));
        }
    }
}
