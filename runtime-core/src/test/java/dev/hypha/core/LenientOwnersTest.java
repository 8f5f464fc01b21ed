package dev.hypha.core;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.CallFailedException;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.codec.ForyCodec;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.frames.Callers;
import dev.hypha.core.internal.frames.CallersTable;
import dev.hypha.security.Identity;
import dev.hypha.security.internal.rights.Owner;
import dev.hypha.security.policy.Policy;
import dev.hypha.security.policy.PolicyAuthorizer;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.transport.Endpoint;
import dev.hypha.transport.Features;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Under a policy without a version, what a step calls in turn is refused only if a rule denies it to the owner.
@Timeout(120)
class LenientOwnersTest {
    private static final CatalogueSet CATALOGUES = CatalogueSet.find(LenientOwnersTest.class.getClassLoader());
    private static final ForyCodec CODEC = new ForyCodec(CATALOGUES);
    private static final Identity ORDERS = new Identity("spiffe://shop/client/orders");
    private static final long RELEASE = Features.ALL & ~Features.LENIENT_OWNERS;

    /// The caller `x:a`, and the lenient owner `x:b`.
    private static final String WIRE_FORM = "1604783a611268797068613a6c656e69656e742f783a62";

    private final FakeTransport.Network network = new FakeTransport.Network();
    private final PolicyAuthorizer authorizer = new PolicyAuthorizer(Policy.NOTHING, PolicyAuthorizer.Mode.ENFORCE);
    private final List<Node> nodes = new ArrayList<>();

    private void start(long features) throws InterruptedException {
        network.features = features;
        for (String name : List.of("a", "b")) {
            nodes.add(Node.start(new NodeSpec(
                    new NodeSpec.NodeIdentity("test", new NodeId(name), true, Map.of(), List.of()),
                    CATALOGUES,
                    CODEC,
                    Map.of(),
                    new FakeTransport(network),
                    authorizer,
                    LabelProof.ONE_PROGRAM,
                    Observation.NONE,
                    NodeOptions.DEFAULT)));
        }
        nodes.getFirst().peers().add(nodes.getLast().listen(Endpoint.parse("memory:b")));
        assertTrue(nodes.getFirst().peers().awaitConnected(ChannelFixture.WAIT));
    }

    @AfterEach
    void stop() {
        nodes.forEach(Node::close);
    }

    /// The owner may call the step, and has no rule that allows the function at the end.
    private void deny(String function) {
        authorizer.replace(Policy.builder()
                .allow("nodes", rule -> rule.principals("hypha:*").functions("*"))
                .allow("step", rule -> rule.principals(ORDERS.uri()).functions(TestFunctionsCalls.CALLERS_VIA.name()))
                .deny("no", rule -> rule.principals(ORDERS.uri()).functions(function))
                .build());
    }

    /// Runs a step on a node, whose call goes on over further nodes.
    private List<String> step(String node, String... further) throws InterruptedException {
        return NodeBridge.of(nodes.getFirst())
                .spawnAs(
                        new Owner(List.of(ORDERS)),
                        TestFunctionsCalls.callersVia(List.of(further)).on(Placement.onNode(new NodeId(node))))
                .join();
    }

    private void assertDenied(String node, String... further) {
        assertHas(
                assertThrows(CallFailedException.class, () -> step(node, further))
                        .getMessage(),
                ORDERS + " may not call",
                "the rule 'no' applies");
    }

    @ParameterizedTest
    @ValueSource(longs = {Features.ALL, RELEASE})
    void theLackOfARuleRefusesNothing(long features) throws InterruptedException {
        start(features);
        deny("shop.Payroll.*");

        assertEquals(List.of(), step("a", "a"));
        assertFalse(step("a", "b").contains(ORDERS.uri()));
        assertFalse(step("b", "b", "b").contains(ORDERS.uri()));
    }

    @Test
    void aRuleDeniesAtAnyDepth() throws InterruptedException {
        start(Features.ALL);
        deny(TestFunctionsCalls.CALLERS.name());

        assertDenied("a", "a");
        assertDenied("a", "b");
        assertDenied("b", "b", "b");
    }

    @Test
    void aReleaseLearnsOfTheOwnerOnlyWithACallThatIsDenied() throws InterruptedException {
        start(RELEASE);
        deny(TestFunctionsCalls.CALLERS.name());

        assertDenied("a", "b");
        assertFalse(step("b", "b").contains(ORDERS.uri()));
    }

    @Test
    void theWireFormStays() {
        Callers callers = Callers.of(List.of(), new Identity("x:a")).behind(List.of(), List.of(new Identity("x:b")));
        WireWriter out = new WireWriter(CODEC, ByteBuffer.allocate(100));
        CallersTable.write(callers, out);

        assertEquals(
                WIRE_FORM,
                HexFormat.of().formatHex(out.buffer().array(), 0, out.buffer().position()));
        assertEquals(
                callers.and(Identity.LOCAL),
                new CallersTable(Identity.LOCAL)
                        .read(new WireReader(
                                CODEC, ByteBuffer.wrap(HexFormat.of().parseHex(WIRE_FORM)))));
    }
}
