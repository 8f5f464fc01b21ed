package dev.hypha.core;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.codec.ForyCodec;
import dev.hypha.core.internal.support.Quiet;
import dev.hypha.security.Authorizer;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.Features;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Two nodes with one GPU each, and calls that one of them spawns.
class ResourcesElsewhereTest {
    private static final CatalogueSet CATALOGUES = Catalogues.found();

    private static final Placement GPU = Placement.ANY.requiring("gpu", 1);

    private final FakeTransport.Network network = new FakeTransport.Network();

    private Node node(String name) {
        return Node.start(new NodeSpec(
                new NodeSpec.NodeIdentity("test", new NodeId(name), true, Map.of(), List.of(), Map.of("gpu", 1L)),
                CATALOGUES,
                new ForyCodec(CATALOGUES),
                Map.of(),
                new FakeTransport(network),
                Authorizer.ALLOW_ALL,
                LabelProof.NONE,
                Observation.NONE,
                NodeOptions.DEFAULT));
    }

    @Test
    void aCallThatWaitsForAGpuGetsTheFirstThatIsFree() throws InterruptedException {
        network.features = Features.ALL;
        try (Node here = node("here");
                Node there = node("there")) {
            Endpoint endpoint = Endpoint.parse("memory:there");
            var _ = there.listen(endpoint);
            here.peers().add(endpoint);
            assertTrue(here.peers().awaitConnected(ChannelFixture.WAIT));
            JoinHandle<Void> stays = held(here, "gpu here");
            JoinHandle<Void> ends = held(here, "gpu there");
            List<JoinHandle<Void>> waiting = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                HeldFunctions.gate("gpu " + i).countDown();
                waiting.add(here.spawn(HeldFunctionsCalls.hold("gpu " + i).on(GPU)));
            }
            HeldFunctions.gate("gpu there").countDown();
            assertTrue(ends.outcome(ChannelFixture.WAIT).isPresent());
            for (JoinHandle<Void> each : waiting) {
                assertTrue(each.outcome(ChannelFixture.WAIT).isPresent(), each::toString);
            }
            assertFalse(stays.isDone());
            HeldFunctions.gate("gpu here").countDown();
            assertTrue(stays.outcome(ChannelFixture.WAIT).isPresent());
        }
    }

    /// @param name ends with the name of the node on which the call must run
    private static JoinHandle<Void> held(Node caller, String name) throws InterruptedException {
        NodeId where = new NodeId(name.substring("gpu ".length()));
        JoinHandle<Void> handle = caller.spawn(HeldFunctionsCalls.hold(name).on(GPU.pinnedTo(where)));
        assertTrue(Quiet.await(ChannelFixture.WAIT, () -> HeldFunctions.RUNS.containsKey(name)));
        return handle;
    }
}
