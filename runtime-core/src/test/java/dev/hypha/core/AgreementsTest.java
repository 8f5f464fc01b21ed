package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.codec.CodecLimits;
import dev.hypha.security.PlaintextSecurity;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.TransportOptions;
import dev.hypha.transport.Transports;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Calls between nodes of which only some have agreed on fixed forms.
@Timeout(60)
final class AgreementsTest {
    private static final AtomicInteger READ_FIXED = new AtomicInteger();

    record Basket(List<String> items) {
        Basket {
            if (StackWalker.getInstance()
                    .walk(all -> all.anyMatch(it -> it.getClassName().endsWith(".FixedRecord")))) {
                READ_FIXED.incrementAndGet();
            }
        }
    }

    @DistributedFunction(idempotent = true)
    static Basket onlyOn(String node, Basket basket) {
        if (!TaskContext.current().node().name().equals(node)) {
            throw new IllegalStateException("the wrong node");
        }
        return basket;
    }

    private static Node node(String name, CodecLimits limits) {
        return TestNodes.node(
                name, Transports.open(TransportOptions.DEFAULTS, PlaintextSecurity.loopbackOnly()), limits);
    }

    @Test
    void aRetryIsEncodedAgainForANodeWithoutTheForm() throws IOException, InterruptedException {
        try (Node client = node(TestNodes.CLIENT, CodecLimits.DEFAULTS);
                Node same = node("same", CodecLimits.DEFAULTS);
                Node other = node("other", new CodecLimits(8, 1 << 20, 1 << 20, 100, 2))) {
            client.peers().add(same.listen(Endpoint.parse("tcp://127.0.0.1:0")));
            client.peers().add(other.listen(Endpoint.parse("tcp://127.0.0.1:0")));
            assertTrue(client.peers().awaitConnected(Duration.ofSeconds(10)));
            // Until a first attempt has gone to the node with the form.
            while (READ_FIXED.get() == 0) {
                List<String> items = new ArrayList<>(List.of("tea"));
                JoinHandle<Basket> call = client.spawn(
                        AgreementsTestCalls.onlyOn("other", new Basket(items)).retrying(RetryPolicy.upTo(2)));
                items.clear();
                assertEquals(List.of("tea"), call.join().items());
            }
            READ_FIXED.set(0);
            Basket basket = new Basket(List.of("milk"));
            assertEquals(
                    basket,
                    client.spawn(AgreementsTestCalls.onlyOn("same", basket).on(Placement.onNode(new NodeId("same"))))
                            .join());
            assertEquals(2, READ_FIXED.get(), "the argument and the result");
        }
    }
}
